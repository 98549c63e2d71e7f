package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DegradationState.GatewaySample;
import io.lifeboat.console.application.state.DegradationState.LastPolicyFault;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.DegradationState.PolicyState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lines about the service level, the policy, the gateway and the tolerance level. */
final class DegradationTexts {
  private static final long MICROS_PER_MS = 1_000;

  private DegradationTexts() {}

  /** The level with its age and cause, and who chose it. */
  static List<Text> level(ConsoleState state) {
    LevelState level = state.degradation().level();
    if (level == null) {
      return List.of(Text.of(DegradationPanelMsg.LEVEL_UNKNOWN));
    }
    Text name = DegradationFormatter.of(level.level());
    Text age = age(level.sinceMicros(), state);
    TreatmentCause cause = level.cause();
    List<Text> parts = new ArrayList<>();
    parts.add(
        cause == null
            ? Text.of(UiMsg.LEVEL_SINCE, name, age)
            : Text.of(UiMsg.LEVEL_SINCE_BECAUSE, name, age, DegradationFormatter.of(cause)));
    ServiceLevel chosen = level.chosen();
    if (chosen != null) {
      parts.add(
          Text.of(
              DegradationPanelMsg.CHOSEN, DegradationFormatter.of(chosen), operator(level.by())));
      parts.addAll(terms(level.reason(), level.untilMicros(), level.local(), state));
    }
    return List.copyOf(parts);
  }

  private static Text age(long sinceMicros, ConsoleState state) {
    return DegradationFormatter.formatDuration((state.nowMicros() - sinceMicros) / MICROS_PER_MS);
  }

  /** The reason, the remaining time and the scope of what an operator has set. */
  static List<Text> terms(
      @Nullable String reason, @Nullable Long untilMicros, boolean local, ConsoleState state) {
    List<Text> parts = new ArrayList<>();
    if (reason != null && !reason.isBlank()) {
      parts.add(Text.of(DegradationPanelMsg.REASON_GIVEN, reason));
    }
    if (untilMicros != null) {
      long leftMs = Math.ceilDiv(untilMicros - state.nowMicros(), MICROS_PER_MS);
      parts.add(
          Text.of(DegradationPanelMsg.TIME_LEFT, DegradationFormatter.formatDuration(leftMs)));
    }
    if (local) {
      parts.add(Text.of(DegradationPanelMsg.HERE_ONLY));
    }
    return parts;
  }

  static Object operator(@Nullable String by) {
    if (by == null || by.isBlank()) {
      return Text.of(DegradationPanelMsg.SOMEBODY);
    }
    return by.equals(OperatorName.current()) ? Text.of(DegradationPanelMsg.YOU) : by;
  }

  static Text policy(DegradationState degradation) {
    ToleranceLevel tolerance = degradation.tolerance();
    if (tolerance != null && !tolerance.degrades()) {
      return Text.of(DegradationPanelMsg.NOTHING_DECIDES, DegradationFormatter.of(tolerance));
    }
    PolicyState policy = degradation.policy();
    PolicySource source = policy.source();
    if (source == null) {
      return Text.of(DegradationPanelMsg.POLICY_UNKNOWN);
    }
    Text name = DegradationFormatter.of(source);
    String hash = DegradationFormatter.shortHash(source);
    return policy.by() == null
        ? Text.of(DegradationPanelMsg.POLICY, name, hash)
        : Text.of(DegradationPanelMsg.POLICY_BY, name, hash, policy.by());
  }

  static Optional<Text> policyFault(ConsoleState state) {
    LastPolicyFault trouble = state.degradation().policy().trouble();
    if (trouble == null) {
      return Optional.empty();
    }
    PolicyFault fault = trouble.fault();
    Text span = age(trouble.atMicros(), state);
    return Optional.of(
        fault.line() > 0
            ? Text.of(DegradationPanelMsg.FAULT_AT, span, fault.message(), fault.place())
            : Text.of(DegradationPanelMsg.FAULT, span, fault.message()));
  }

  /** The gateway's queue by priority, and how much of each limit is used. */
  static List<Text> gateway(ConsoleState state) {
    TrafficSummary traffic = TrafficSummary.of(state).orElse(null);
    GatewaySample latest = state.degradation().gateway().latest().orElse(null);
    if (traffic == null || latest == null) {
      return List.of(Text.of(DegradationPanelMsg.NOTE_NO_FIGURES));
    }
    if (!traffic.hasLimits()) {
      return List.of(Text.of(DegradationPanelMsg.NOTE_NO_LIMITS));
    }
    Fact.GatewayFigures figures = latest.figures();
    List<Text> lines = new ArrayList<>();
    for (PriorityFigures queue : figures.priorities()) {
      Text name = DegradationFormatter.of(queue.priority()).capitalised();
      Double p99Ms = traffic.p99Ms().get(queue.priority());
      lines.add(
          p99Ms == null
              ? Text.of(DegradationPanelMsg.GATEWAY_UNANSWERED, name, queue.waiting())
              : Text.of(
                  DegradationPanelMsg.GATEWAY_ANSWERED, name, queue.waiting(), Math.ceil(p99Ms)));
    }
    lines.add(
        Text.of(
            DegradationPanelMsg.GATEWAY_LIMITS,
            figures.inFlight(),
            figures.inFlightLimit(),
            figures.retryBudget()));
    lines.add(
        DegradationFormatter.withOpenBreaker(
            figures.breaker(), DegradationFormatter.describeBreakerRules(figures.breaker())));
    return List.copyOf(lines);
  }

  /** Says so if fewer nodes are running than the tolerance level requires. */
  static Optional<Text> toleranceNote(ConsoleState state) {
    long running = state.nodes().stream().filter(ObservedNode::canParticipate).count();
    return Optional.ofNullable(state.degradation().tolerance())
        .filter(level -> running < level.nodes())
        .map(level ->
            Text.of(
                DegradationPanelMsg.NODES_DIFFER,
                running,
                DegradationFormatter.of(level),
                level.nodes()));
  }
}
