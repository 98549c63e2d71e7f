package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;

/** Formats the large figures of the service. NaN stands for a figure that is not known. */
public final class ServiceFormatter {
  public static final double SLOW_MS = 1_000;

  private static final String NONE = "–";

  private ServiceFormatter() {}

  /** Rounded down, so that 100 % means all. */
  public static String percent(double percent, I18n i18n) {
    return Double.isNaN(percent)
        ? NONE
        : i18n.text(DegradationPanelMsg.PERCENT, Math.floor(percent));
  }

  /** Rounded up. */
  public static String latency(double ms, I18n i18n) {
    if (Double.isNaN(ms)) {
      return NONE;
    }
    return ms < SLOW_MS
        ? i18n.text(DegradationPanelMsg.MS, Math.ceil(ms))
        : i18n.text(DegradationPanelMsg.SECONDS, Math.ceil(ms / 100) / 10);
  }
}
