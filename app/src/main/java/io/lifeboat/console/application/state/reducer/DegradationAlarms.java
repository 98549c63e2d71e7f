package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DegradationState.GatewaySample;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.alarm.DegradationConditions;
import io.lifeboat.console.application.state.alarm.DegradationConditions.OverrideExpiry;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.DegradationMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Extracts the data about degradation for alarms. */
final class DegradationAlarms {
  /** The time window for refusals, and how much of it the statistics must cover. */
  private static final long WINDOW_MICROS = 5_000_000;

  private static final long COVERED_MS = 4_500;
  private static final int HIGH_PERCENT = 20;

  /** With fewer requests a share is meaningless. */
  private static final long FEWEST = 20;

  private DegradationAlarms() {}

  static DegradationConditions extract(DegradationState degradation) {
    LevelState level = degradation.level();
    boolean low = level != null && level.level() != ServiceLevel.NORMAL;
    boolean emergency =
        level != null
            && level.chosen() == null
            && (level.level() == ServiceLevel.EMERGENCY
                || level.level() == ServiceLevel.MAINTENANCE)
            && !servesMoreThanCritical(degradation.gateway());
    return new DegradationConditions(
        low && !emergency,
        emergency,
        degradation.policy().trouble() != null,
        expirations(degradation),
        refusedUntil(degradation),
        degradation.gateway().isBreakerOpen());
  }

  /** A class that the policy sheds still gets the capacity that is left. */
  private static boolean servesMoreThanCritical(DegradationState.GatewayState gateway) {
    return gateway
        .latest()
        .flatMap(last -> TrafficSummary.of(gateway, last.atMicros()))
        .filter(traffic ->
            traffic.sum(each -> each.priority() != RequestPriority.CRITICAL).served() > 0)
        .isPresent();
  }

  private static List<OverrideExpiry> expirations(DegradationState degradation) {
    List<OverrideExpiry> ends = new ArrayList<>();
    degradation
        .switches()
        .forEach((degradeSwitch, turned) -> {
          Long until = turned.untilMicros();
          if (turned.isForced() && until != null) {
            String id = EnumNames.kebabCase(degradeSwitch);
            ends.add(new OverrideExpiry(id, DegradationFormatter.of(degradeSwitch), until));
          }
        });
    LevelState level = degradation.level();
    if (level != null) {
      ServiceLevel chosen = level.chosen();
      Long until = level.untilMicros();
      if (chosen != null && until != null) {
        Text label = Text.of(DegradationMsg.CHOSEN_LEVEL, DegradationFormatter.of(chosen));
        ends.add(new OverrideExpiry("level", label, until));
      }
    }
    return ends;
  }

  private static @Nullable Long refusedUntil(DegradationState degradation) {
    List<GatewaySample> recent = degradation.gateway().recent();
    if (recent.isEmpty()) {
      return null;
    }
    long last = recent.getLast().atMicros();
    long covered = 0;
    long ended = 0;
    long refused = 0;
    for (GatewaySample period : degradation.gateway().since(last - WINDOW_MICROS)) {
      if (period.figures().hasLimits()) {
        covered += period.figures().periodMs();
        for (ClassFigures of : period.figures().classes()) {
          refused += of.refused();
          ended += of.ended();
        }
      }
    }
    boolean high = ended >= FEWEST && refused * 100 > ended * HIGH_PERCENT;
    return high && covered >= COVERED_MS ? (Long) (last + WINDOW_MICROS) : null;
  }
}
