package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;

/** Formats durations. */
public final class DurationFormatter {
  private static final long SECOND = 1_000_000;

  private DurationFormatter() {}

  /** "0.8 ms", "640 ms", "1.25 s", "74 s". */
  public static String of(long micros, I18n i18n) {
    if (micros < SECOND) {
      int decimals = micros < 10_000 ? 1 : 0;
      return i18n.text(TimelineMsg.MILLISECONDS, i18n.number(micros / 1e3, decimals));
    }
    int decimals = micros < 10 * SECOND ? 2 : 0;
    return i18n.text(TimelineMsg.SECONDS, i18n.number(micros / 1e6, decimals));
  }

  /**
   * "640 ms", "74 s", as part of a sentence. Durations of a second or more are shown in seconds.
   */
  public static Text ofMillis(long millis) {
    return millis < 1_000
        ? Text.of(TimelineMsg.MILLISECONDS, millis)
        : Text.of(TimelineMsg.SECONDS, millis / 1_000);
  }

  /** Appends the duration of a finished period to a sentence. */
  public static String appendDuration(Text what, long micros, I18n i18n) {
    return i18n.text(TimelineMsg.MOMENT_LASTED, what, of(micros, i18n));
  }

  /** Appends the duration so far to a sentence. */
  public static String appendElapsed(Text what, long micros, I18n i18n) {
    return i18n.text(TimelineMsg.MOMENT_SO_FAR, what, of(micros, i18n));
  }
}
