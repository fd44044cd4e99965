package org.highwater.junit;

/** The program is missing, did not start, has ended or hangs. */
public class HighwaterException extends RuntimeException {
  private static final long serialVersionUID = 1;

  HighwaterException(String message) {
    super(message.strip());
  }

  /** The cluster did not carry out a line. It runs on. */
  public static final class Refused extends HighwaterException {
    private static final long serialVersionUID = 1;

    Refused(String message) {
      super(message);
    }
  }
}
