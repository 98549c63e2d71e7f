package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.checker.Verdict;

/** The exit codes, as documented in {@code --help}. */
public final class ExitCode {
  public static final int HOLDS = 0;
  public static final int BROKEN = 1;
  public static final int USAGE = 2;
  public static final int NOT_KNOWN = 3;
  public static final int NOT_STARTED = 3;
  public static final int UNEXPECTED = 4;
  public static final int NO_SUCH_KEY = 5;

  /** The code that a shell reports after Ctrl+C. */
  public static final int INTERRUPTED = 130;

  private ExitCode() {}

  public static int of(Verdict verdict) {
    return switch (verdict) {
      case HOLDS -> HOLDS;
      case BROKEN -> BROKEN;
      case NOT_KNOWN -> NOT_KNOWN;
    };
  }
}
