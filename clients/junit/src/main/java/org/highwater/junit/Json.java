package org.highwater.junit;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** As much JSON as the program's lines need, so that no library is forced on the tests' class path. */
final class Json {
  private Json() {}

  /** The text of the string, whole number or boolean at the first such key; otherwise null. */
  static String field(String line, String key) {
    // Quotes within strings are escaped, so this finds keys only.
    Matcher found = Pattern.compile("[{,]\\s*\"" + key + "\":\\s*(\"|\\d+|true|false)").matcher(line);
    if (!found.find()) return null;
    return found.group(1).equals("\"") ? string(line, found.end()) : found.group(1);
  }

  private static String string(String line, int from) {
    StringBuilder text = new StringBuilder();
    for (int at = from; line.charAt(at) != '"'; at++) {
      if (line.charAt(at) != '\\') {
        text.append(line.charAt(at));
      } else if (line.charAt(++at) == 'u') {
        text.append((char) Integer.parseInt(line, at + 1, at + 5, 16));
        at += 4;
      } else {
        text.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(line.charAt(at))));
      }
    }
    return text.toString();
  }
}
