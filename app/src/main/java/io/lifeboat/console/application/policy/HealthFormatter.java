package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.Health;
import java.util.Locale;

/** A measurement with the field names of scripts, which are the same in every language. */
public final class HealthFormatter {
  private HealthFormatter() {}

  /** All fields that a script can read, with their values. */
  public static String of(Health h) {
    return String.join(
        "   ",
        "hasQuorum " + h.hasQuorum(),
        "leaderKnown " + h.leaderKnown(),
        "quorumMargin " + h.quorumMargin(),
        "commitLag " + h.commitLag(),
        "applyLag " + h.applyLag(),
        "queueDepth " + h.queueDepth(),
        "checksumOk " + h.checksumOk(),
        "p99Millis " + formatNumber(h.p99Millis()),
        "errorRate " + formatNumber(h.errorRate()),
        "samples " + h.samples(),
        "staleMillis " + h.staleMillis(),
        "diskFreeRatio " + formatNumber(h.diskFreeRatio()),
        "level " + h.level(),
        "levelAgeMillis " + h.levelAgeMillis());
  }

  /** Formats a number as a script would write it: with a decimal point and no redundant digits. */
  private static String formatNumber(double value) {
    String all = String.format(Locale.ROOT, "%.3f", value);
    return all.replaceAll("\\.?0+$", "");
  }
}
