package io.lifeboat.console.ui.shell.replay;

import java.util.Locale;

/** Formats a time in a run as "+01:04.080", with hours if needed. */
final class ReplayTimeFormatter {
  private ReplayTimeFormatter() {}

  static String format(long micros) {
    long ms = Math.max(0, micros) / 1_000;
    long minutes = ms / 60_000;
    return minutes < 60
        ? String.format(Locale.ROOT, "+%02d:%02d.%03d", minutes, ms / 1_000 % 60, ms % 1_000)
        : String.format(
            Locale.ROOT,
            "+%d:%02d:%02d.%03d",
            minutes / 60,
            minutes % 60,
            ms / 1_000 % 60,
            ms % 1_000);
  }
}
