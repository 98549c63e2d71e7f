package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.DegradationState.TraceEntry;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DecisionCause;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The line below a switch: who turned it on and why, or what it would do. */
final class SwitchLine {
  private SwitchLine() {}

  static List<Text> of(
      DegradeSwitch degradeSwitch, ConsoleState state, @Nullable TrafficSummary traffic) {
    SwitchState now = state.degradation().switches().get(degradeSwitch);
    if (now == null) {
      return List.of(Text.of(DegradationPanelMsg.LINE_UNKNOWN));
    }
    if (now.isForced()) {
      return describeOverride(degradeSwitch, now, state);
    }
    return List.of(
        now.on()
            ? describeCause(degradeSwitch, state.degradation())
            : forecast(degradeSwitch, state.degradation(), traffic));
  }

  private static List<Text> describeOverride(
      DegradeSwitch degradeSwitch, SwitchState now, ConsoleState state) {
    boolean isForcedOn = now.position() == SwitchPosition.FORCED_ON;
    List<Text> parts = new ArrayList<>();
    parts.add(
        Text.of(
            isForcedOn ? DegradationPanelMsg.LINE_ON_BY : DegradationPanelMsg.LINE_OFF_BY,
            DegradationTexts.operator(now.by())));
    Long since = now.sinceMillis();
    Long epoch = state.degradation().epochMicros();
    if (since != null && epoch != null) {
      long agoMs = (epoch + state.nowMicros()) / 1_000 - since;
      parts.add(Text.of(DegradationPanelMsg.SINCE, DegradationFormatter.formatDuration(agoMs)));
    }
    parts.addAll(DegradationTexts.terms(now.reason(), now.untilMicros(), now.local(), state));
    if (!isForcedOn && now.on()) {
      parts.add(Text.of(DegradationPanelMsg.LINE_STAYS_ON));
    } else if (!isForcedOn && now.computedOn()) {
      parts.add(Text.of(DegradationPanelMsg.LINE_POLICY_WANTS_ON));
    } else if (isForcedOn && !now.on()) {
      parts.add(
          Text.of(
              degradeSwitch == DegradeSwitch.STALE_READS
                  ? DegradationPanelMsg.LINE_READS_REFUSED
                  : DegradationPanelMsg.LINE_NO_EFFECT));
    }
    return parts;
  }

  private static Text describeCause(DegradeSwitch degradeSwitch, DegradationState degradation) {
    TreatmentCause cause =
        degradation.treatments().stream()
            .filter(
                each ->
                    SwitchForecast.explains(
                        degradeSwitch,
                        new RequestClass(each.kind(), each.priority()),
                        each.treatment()))
            .map(ClassTreatment::cause)
            .max(Comparator.naturalOrder())
            .orElse(null);
    return switch (cause) {
      case POLICY ->
          findBasis(degradeSwitch, degradation)
              .map(
                  basis ->
                      Text.of(
                          DegradationPanelMsg.LINE_POLICY_BECAUSE,
                          DecisionCause.describeInputs(basis)))
              .orElse(Text.of(DegradationPanelMsg.LINE_POLICY));
      case LEVEL -> Text.of(DegradationPanelMsg.LINE_LEVEL);
      case NO_QUORUM -> Text.of(DegradationPanelMsg.LINE_NO_QUORUM);
      case SWITCH -> Text.of(DegradationPanelMsg.LINE_OTHER_SWITCH);
      case null, default -> Text.of(DegradationPanelMsg.LINE_IMPLIED);
    };
  }

  /** The inputs of the last decision that turned this switch on, if the policy's answer changed. */
  private static Optional<DecisionBasis> findBasis(
      DegradeSwitch degradeSwitch, DegradationState degradation) {
    List<DegradationState.TraceEntry> trace = degradation.trace();
    return trace.reversed().stream()
        .filter(
            entry ->
                entry.changes().stream()
                    .filter(
                        each ->
                            degradation
                                .treatment(each.kind(), each.priority())
                                .filter(now -> now.treatment() == each.to())
                                .isPresent())
                    .anyMatch(
                        each ->
                            SwitchForecast.explains(
                                degradeSwitch,
                                new RequestClass(each.kind(), each.priority()),
                                each.to())))
        .findFirst()
        .map(TraceEntry::basis);
  }

  private static Text forecast(
      DegradeSwitch degradeSwitch, DegradationState degradation, @Nullable TrafficSummary traffic) {
    long perSecond =
        traffic == null ? 0 : Math.round(affectedRate(degradeSwitch, degradation, traffic));
    return perSecond == 0
        ? Text.of(
            degradeSwitch == DegradeSwitch.QUEUE_WRITES
                ? DegradationPanelMsg.WOULD_QUEUE_NOTHING
                : DegradationPanelMsg.WOULD_CHANGE_NOTHING)
        : Text.of(
            switch (degradeSwitch) {
              case STALE_READS -> DegradationPanelMsg.WOULD_READ_STALE;
              case QUEUE_WRITES -> DegradationPanelMsg.WOULD_QUEUE;
              case READ_ONLY -> DegradationPanelMsg.WOULD_REFUSE_WRITES;
              case PAUSE_SCANS -> DegradationPanelMsg.WOULD_REFUSE_SCANS;
              case SHED_BATCH, SHED_NORMAL -> DegradationPanelMsg.WOULD_REFUSE;
            },
            perSecond);
  }

  /** A switch that refuses adds only the requests that are not refused yet. */
  private static double affectedRate(
      DegradeSwitch degradeSwitch, DegradationState degradation, TrafficSummary traffic) {
    if (degradeSwitch == DegradeSwitch.STALE_READS || degradeSwitch == DegradeSwitch.QUEUE_WRITES) {
      return traffic
          .sum(SwitchForecast.afterToggle(degradeSwitch, degradation)::containsKey)
          .offered();
    }
    Treatment refusal =
        degradeSwitch == DegradeSwitch.READ_ONLY ? Treatment.READ_ONLY : Treatment.SHED;
    RequestRates rates = traffic.sum(each -> SwitchForecast.explains(degradeSwitch, each, refusal));
    return rates.refused() == 0
        ? rates.offered()
        : Math.min(rates.offered(), rates.ended() - rates.refused());
  }
}
