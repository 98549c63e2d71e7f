package io.lifeboat.console.ui.pages.data;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;

/** Formats the age of an event coarsely, so that the text does not change ten times a second. */
final class AgeFormatter {
  private static final long MICROS = 1_000_000;
  private static final long SECONDS_SHOWN = 120;

  private AgeFormatter() {}

  static Text format(long atMicros, long nowMicros) {
    long seconds = Math.max(0, nowMicros - atMicros) / MICROS;
    if (seconds == 0) {
      return Text.of(DetectionPanelMsg.AGE_NOW);
    }
    return seconds < SECONDS_SHOWN
        ? Text.of(DetectionPanelMsg.AGE_SECONDS, seconds)
        : Text.of(DetectionPanelMsg.AGE_MINUTES, seconds / 60);
  }
}
