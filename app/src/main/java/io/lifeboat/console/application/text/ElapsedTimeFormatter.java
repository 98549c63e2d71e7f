package io.lifeboat.console.application.text;

import java.util.Locale;

/** Formats times of a run. */
public final class ElapsedTimeFormatter {
  private ElapsedTimeFormatter() {}

  /** Minutes and seconds: "1:04". */
  public static String minutes(long micros) {
    long seconds = micros / 1_000_000;
    return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
  }

  /** Hours, minutes and seconds: "0:01:04". */
  public static String hours(long micros) {
    long seconds = micros / 1_000_000;
    return String.format(
        Locale.ROOT, "%d:%02d:%02d", seconds / 3_600, seconds / 60 % 60, seconds % 60);
  }

  /** Hours, minutes, seconds and milliseconds since the run started: "0:01:04.080". */
  public static String sinceStart(long micros) {
    return String.format(Locale.ROOT, "%s.%03d", hours(micros), micros / 1_000 % 1_000);
  }
}
