package org.highwater.junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.regex.Pattern;
import org.junit.jupiter.api.function.Executable;

final class Expect {
  private Expect() {}

  static void text(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), "no " + pattern + " in:\n" + text);
  }

  static void error(String pattern, Executable act) {
    text(pattern, assertThrows(HighwaterException.class, act).getMessage());
  }

  static void failure(String pattern, Executable assertion) {
    text(pattern, assertThrows(AssertionError.class, assertion).getMessage());
  }

  static void gone(long pid) {
    assertTrue(ProcessHandle.of(pid).isEmpty(), "the process is left behind");
  }
}
