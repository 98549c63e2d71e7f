package io.lifeboat.console.ui.kit.display;

import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import org.jspecify.annotations.Nullable;

/**
 * Formats times: relative to the last fault ("+4.08 s"), or since the run started ("0:01:04.080").
 */
public final class Clock {
  private Clock() {}

  /** When the last fault was injected, or null when none was. */
  public static @Nullable Long lastFaultMicros(ConsoleState state) {
    Long last = null;
    for (ClusterEvent event : state.events()) {
      if (event.title().key() == FactsMsg.FAULT_INJECTING) {
        last = event.atMicros();
      }
    }
    return last;
  }

  /** Relative to the origin, or since the run started if there is none. */
  public static String format(long atMicros, @Nullable Long originMicros, I18n i18n) {
    return originMicros == null
        ? formatAbsolute(atMicros)
        : formatRelative(atMicros, originMicros, i18n);
  }

  /** "+4.08 s", "−0.25 s"; beyond a minute without decimals. */
  public static String formatRelative(long atMicros, long originMicros, I18n i18n) {
    double seconds = (atMicros - originMicros) / 1e6;
    String sign = seconds < 0 ? "−" : "+";
    double size = Math.abs(seconds);
    return sign + i18n.number(size, size < 100 ? 2 : 0) + " s";
  }

  /** Hours, minutes, seconds and milliseconds since the run started. */
  public static String formatAbsolute(long atMicros) {
    return ElapsedTimeFormatter.sinceStart(atMicros);
  }
}
