package org.highwater.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that is missing, dies or hangs; and that none is left behind. */
class ServerTest {
  private static final String DEAF = "trap '' TERM; echo '{\"bootstrap_servers\":\"\",\"pid\":'$$'}'; exec sleep 600";

  @TempDir Path folder;

  private String script(String name, String body) throws IOException {
    Path path = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + body + "\n");
    assertTrue(path.toFile().setExecutable(true));
    return path.toString();
  }

  private static Server real(String... args) {
    return new Server(Server.findProgram(System.getenv()), List.of(args), 60);
  }

  private static Server killed() {
    Server server = real();
    ProcessHandle.of(new Cluster(server).pid()).orElseThrow().destroyForcibly();
    return server;
  }

  @Test
  void whereTheProgramIsLookedFor() throws IOException {
    var path = Map.of("PATH", folder.toString());
    Expect.error("PATH.*HIGHWATER_BIN", () -> Server.findProgram(path));
    for (String better : List.of("highwater", "highwater-cli")) assertEquals(script(better, ""), Server.findProgram(path));
    var named = Map.of("PATH", folder.toString(), "HIGHWATER_BIN", folder + "/named");
    Expect.error("named, which is not a program", () -> Server.findProgram(named));
    assertEquals(script("named", ""), Server.findProgram(named));
  }

  @Test
  void refusedOptions() {
    Expect.error("(?s)at its start \\(exit code 2\\).*nonsense", () -> real("--nonsense"));
  }

  @Test
  void aProgramThatNeverGetsReady() {
    Expect.error("did not answer within 1 s at its start", () -> new Server(script("silent", "exec sleep 600"), List.of(), 1));
    Expect.error("said 'hi'", () -> new Server(script("other", "echo hi; exec sleep 600"), List.of(), 60));
  }

  @Test
  void aDeathIsToldToAllWhoAsk() {
    try (Server server = killed()) {
      for (String line : List.of("topics", "brokers")) Expect.error("has ended at 'topics'.*137", () -> server.ask(line));
    }
  }

  @Test
  void aDeathThatNobodyNoticedIsToldAtTheEnd() {
    Expect.error("exit code 137", killed()::close);
  }

  @Test
  void aProgramThatHangsIsKilled() throws IOException {
    Cluster cluster = new Cluster(new Server(script("deaf", DEAF), List.of(), 1));
    Expect.error("did not answer within 1 s at 'settle'", cluster::settle);
    Expect.gone(cluster.pid());
  }

  @Test
  void aProgramThatWillNotEndIsKilled() throws IOException {
    Server server = new Server(script("deaf", DEAF), List.of(), 1);
    Expect.error("exit code 137", server::close);
    Expect.gone(new Cluster(server).pid());
  }

  @Test
  void jsonWithEveryEscape() {
    String line = "{\"output\":\",\\\"error\\\":1 \\\\\\/\\b\\f\\n\\r\\t\\u00e9\\ud83d\\ude00\",\"error\":\"\",\"control\":null}";
    assertEquals(",\"error\":1 \\/\b\f\n\r\t\u00e9\ud83d\ude00", Json.field(line, "output"));
    assertEquals("", Json.field(line, "error"));
    assertNull(Json.field(line, "control"));
  }
}
