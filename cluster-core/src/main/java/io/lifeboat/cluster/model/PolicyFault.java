package io.lifeboat.cluster.model;

/**
 * A fault in a policy, and its location.
 *
 * @param policy the name of the policy
 * @param line counted from 1; 0 when no single line is at fault
 * @param message one line from the language or its sandbox
 * @param text the source of that line; empty without a line
 */
public record PolicyFault(String policy, int line, Kind kind, String message, String text) {
  private static final int MAX_MESSAGE = 300;
  private static final int MAX_TEXT = 200;

  /** The kinds of faults. */
  public enum Kind {
    /** A syntax error. */
    SYNTAX,
    /** Valid in the language, but not allowed in a policy. */
    REJECTED,
    /** An error at run time. */
    RUNTIME,
    /** The policy ran too long or exceeded a work limit. */
    TIME,
    /** The policy used too much memory. */
    MEMORY,
    /** The result is not a valid treatment. */
    BAD_VERDICT,
    /** The language is not available, or the policy is blocked because it could not be stopped. */
    ENGINE;

    /** Whether the policy was stopped before it ended. */
    public boolean isBudget() {
      return this == TIME || this == MEMORY;
    }
  }

  public PolicyFault {
    message = toSingleLine(message, MAX_MESSAGE);
    text = toSingleLine(text, MAX_TEXT);
  }

  /** A fault at a line of this source; line 0 means no line. */
  public static PolicyFault of(PolicySource source, int line, Kind kind, String message) {
    return new PolicyFault(source.name(), line, kind, message, source.line(line));
  }

  /** {@code name:line}, or only the name. */
  public String place() {
    return line > 0 ? policy + ":" + line : policy;
  }

  private static String toSingleLine(String text, int most) {
    String line = text.replaceAll("\\p{Cntrl}+", " ").strip();
    return line.length() <= most ? line : line.substring(0, most) + "…";
  }
}
