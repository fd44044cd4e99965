package org.highwater.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The process of {@code highwater serve}: a line goes in, a line of JSON comes out. */
final class Server implements AutoCloseable {
  private static final int SECONDS_TO_END = 5;

  // One thread does all the talking, so that answers stay in step even if a caller is interrupted.
  private final ExecutorService talker = Executors.newSingleThreadExecutor(Server::daemon);
  private final Object turn = new Object();
  private final Process process;
  private final CompletableFuture<String> stderr;
  private final int timeoutSeconds;
  private final String ready;
  private String gone; // why no more can be asked

  static String findProgram(Map<String, String> environment) {
    String named = environment.getOrDefault("HIGHWATER_BIN", "");
    String path = environment.getOrDefault("PATH", "");
    if (!named.isEmpty()) {
      return which(named, path).orElseThrow(() -> new HighwaterException("HIGHWATER_BIN is " + named + ", which is not a program"));
    }
    return which("highwater-cli", path).or(() -> which("highwater", path)).orElseThrow(
        () -> new HighwaterException("neither highwater-cli nor highwater is on PATH: put one there, or set HIGHWATER_BIN"));
  }

  private static Optional<String> which(String name, String path) {
    Stream<File> places = name.contains(File.separator)
        ? Stream.of(new File(name))
        : Stream.of(path.split(File.pathSeparator)).map(folder -> new File(folder, name));
    return places.filter(file -> file.isFile() && file.canExecute()).map(File::getPath).findFirst();
  }

  Server(String program, List<String> args, int timeoutSeconds) {
    this.timeoutSeconds = timeoutSeconds;
    List<String> words = new ArrayList<>(List.of(program, "serve", "--port", "0", "--json", "--end-with-stdin"));
    words.addAll(args);
    try {
      process = new ProcessBuilder(words).start();
    } catch (IOException error) {
      throw new HighwaterException(program + " cannot be started: " + error.getMessage());
    }
    stderr = CompletableFuture.supplyAsync(this::readStderr, work -> daemon(work).start());
    try {
      ready = exchange("", "bootstrap_servers", "at its start");
    } catch (HighwaterException error) {
      end("did not start", 0);
      throw error;
    }
  }

  String ready(String key) {
    return Json.field(ready, key);
  }

  String ask(String line) {
    return Json.field(request(line), "output");
  }

  /** Returns the whole line of JSON. */
  String request(String line) {
    // Anything else gets no answer, or several.
    if (line.isBlank() || line.strip().startsWith("#") || line.contains("\n") || line.contains("\r")) {
      throw new IllegalArgumentException("'" + line + "' is not one command on one line");
    }
    String answer;
    synchronized (turn) {
      answer = exchange(line + "\n", "ok", "at '" + line + "'");
    }
    if (Json.field(answer, "ok").equals("true")) return answer;
    throw new HighwaterException.Refused("highwater refused '" + line + "': " + Json.field(answer, "error"));
  }

  /** Not by {@code settle}, which would hold up the lines of other threads. */
  void waitWhile(String line, String says) {
    long until = System.nanoTime() + SECONDS.toNanos(timeoutSeconds);
    while (true) {
      String answer;
      try {
        answer = ask(line);
      } catch (HighwaterException.Refused refusal) {
        answer = refusal.getMessage();
      }
      if (!answer.contains(says)) return;
      if (System.nanoTime() - until > 0) throw new HighwaterException("still so after " + timeoutSeconds + " s: " + answer);
      LockSupport.parkNanos(MILLISECONDS.toNanos(20));
    }
  }

  /** Throws if the program has died and nobody was told yet. */
  @Override
  public synchronized void close() {
    if (gone != null) return;
    process.toHandle().destroy(); // Process.destroy would close the pipes, with the last words in them
    HighwaterException error = end("has ended", SECONDS_TO_END);
    gone = "the cluster is closed";
    // 2 says that a line was refused, which its caller has heard already.
    if (process.exitValue() != 0 && process.exitValue() != 2) throw error;
  }

  private String exchange(String text, String key, String when) {
    String said;
    try {
      said = send(text).get(timeoutSeconds, SECONDS);
    } catch (ExecutionException brokenPipe) {
      said = null;
    } catch (TimeoutException late) {
      throw end("did not answer within " + timeoutSeconds + " s " + when, 0);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new HighwaterException("interrupted while waiting for highwater " + when);
    }
    if (said == null) throw end("has ended " + when, SECONDS_TO_END);
    if (said.endsWith("}") && Json.field(said, key) != null) return said;
    throw end("said '" + said + "' " + when + ", which is not the JSON expected", 0);
  }

  private synchronized Future<String> send(String text) {
    if (gone != null) throw new HighwaterException(gone);
    return talker.submit(() -> {
      process.outputWriter(UTF_8).append(text).flush();
      return process.inputReader(UTF_8).readLine();
    });
  }

  /** Sees to it that the process is gone, also in an interrupted thread. The first reason stays. */
  private synchronized HighwaterException end(String why, int secondsOfGrace) {
    if (gone == null) {
      process.onExit().completeOnTimeout(process, Math.min(secondsOfGrace, timeoutSeconds), SECONDS).join();
      process.toHandle().destroyForcibly();
      int code = process.onExit().join().exitValue();
      talker.shutdown();
      gone = "highwater " + why + " (exit code " + code + ")\n" + stderr.completeOnTimeout("", SECONDS_TO_END, SECONDS).join();
    }
    return new HighwaterException(gone);
  }

  private String readStderr() {
    try {
      return new String(process.getErrorStream().readAllBytes(), UTF_8);
    } catch (IOException error) {
      return "its standard error cannot be read: " + error.getMessage();
    }
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "highwater");
    thread.setDaemon(true);
    return thread;
  }
}
