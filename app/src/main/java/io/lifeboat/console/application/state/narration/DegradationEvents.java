package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.DegradationState.TraceEntry;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.DegradationMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Describes changes of the service level and of switches, the operators behind them, and the state
 * of the gateway.
 */
final class DegradationEvents {
  private DegradationEvents() {}

  private static EventText event(
      NarrationContext context, Severity severity, Text title, Text reason) {
    return EventText.of(Category.DEGRADATION, severity, title, reason, Set.of())
        .withCauses(context.commandAsCause());
  }

  /** Whether this is an automatic change before the first client was served. */
  static boolean isPartOfStartup(NarrationContext context) {
    return context.after().run().isStarting()
        && context.record().cause() == null
        && switch (context.record().fact()) {
          case Fact.ServiceLevelChanged f -> f.chosen() == null;
          case Fact.DegradeSwitchChanged f -> f.position() == SwitchPosition.AUTO;
          case Fact.TreatmentsChanged _, Fact.BreakerChanged _ -> true;
          default -> false;
        };
  }

  // Switches and levels

  /** The first report of a switch in its normal position is not mentioned. */
  static @Nullable EventText switchChanged(NarrationContext context, Fact.DegradeSwitchChanged f) {
    SwitchState before = context.before().degradation().switches().get(f.name());
    if (before == null && f.position() == SwitchPosition.AUTO && !f.on()) {
      return null;
    }
    Severity severity =
        f.on()
            ? Severity.ABNORMAL
            : f.position() == SwitchPosition.AUTO ? Severity.NORMAL : Severity.NOTICE;
    Text reason = DegradationFormatter.explain(f.name(), f.on());
    if (f.position() != SwitchPosition.AUTO) {
      Long since = f.sinceMillis();
      Long until = f.untilMillis();
      Long lasts = since == null || until == null ? null : (Long) (until - since);
      reason = withDetails(reason, f.reason(), lasts, f.local());
    }
    return event(context, severity, describeSwitchChange(before, f), reason);
  }

  private static Text describeSwitchChange(
      @Nullable SwitchState before, Fact.DegradeSwitchChanged f) {
    Text name = DegradationFormatter.of(f.name());
    SwitchPosition was = before == null ? SwitchPosition.AUTO : before.position();
    if (f.position() != was || isForcedAgain(before, f)) {
      return switch (f.position()) {
        case FORCED_ON -> Text.of(DegradationMsg.FORCED_ON, name, operatorName(f.by()));
        case FORCED_OFF -> Text.of(DegradationMsg.FORCED_OFF, name, operatorName(f.by()));
        case AUTO -> Text.of(DegradationMsg.AUTO_AGAIN, name, DegradationFormatter.onOrOff(f.on()));
      };
    }
    if (before == null) {
      return Text.of(DegradationMsg.STANDS, name, DegradationFormatter.onOrOff(f.on()));
    }
    if (before.on() != f.on()) {
      return Text.of(f.on() ? DegradationMsg.TURNS_ON : DegradationMsg.TURNS_OFF, name);
    }
    if (before.local() && !f.local()) {
      return Text.of(DegradationMsg.REPLICATED, name);
    }
    return before.computedOn() != f.computedOn() && before.isForced()
        ? Text.of(
            DegradationMsg.WANTS_OTHERWISE, name, DegradationFormatter.onOrOff(f.computedOn()))
        : Text.of(DegradationMsg.STANDS, name, DegradationFormatter.onOrOff(f.on()));
  }

  /** Whether an operator forced the switch again with a different reason or duration. */
  private static boolean isForcedAgain(@Nullable SwitchState before, Fact.DegradeSwitchChanged f) {
    Long since = f.sinceMillis();
    return before != null
        && f.position() != SwitchPosition.AUTO
        && since != null
        && !since.equals(before.sinceMillis());
  }

  static EventText levelChanged(NarrationContext context, Fact.ServiceLevelChanged f) {
    LevelState before = context.before().degradation().level();
    ServiceLevel chosen = f.chosen();
    ServiceLevel was = before == null ? null : before.chosen();
    TreatmentCause cause = f.cause();
    Text level = DegradationFormatter.of(f.level());
    Text title;
    if (chosen != null && chosen != was) {
      title =
          Text.of(
              DegradationMsg.LEVEL_CHOSEN, DegradationFormatter.of(chosen), operatorName(f.by()));
    } else if (chosen == null && was != null) {
      title = Text.of(DegradationMsg.LEVEL_RELEASED, level);
    } else if (cause != null) {
      title = Text.of(DegradationMsg.LEVEL_IS_BECAUSE, level, DegradationFormatter.of(cause));
    } else {
      title = Text.of(DegradationMsg.LEVEL_IS, level);
    }
    Text reason = DegradationFormatter.explain(f.level());
    Severity severity =
        f.level() != ServiceLevel.NORMAL
            ? Severity.ABNORMAL
            : before == null || before.level() == ServiceLevel.NORMAL
                ? Severity.NORMAL
                : Severity.NOTICE;
    return event(
        context,
        severity,
        title,
        chosen == null ? reason : withDetails(reason, f.reason(), null, f.local()));
  }

  private static Object operatorName(@Nullable String by) {
    return by == null || by.isBlank() ? Text.of(DegradationMsg.SOMEBODY) : by;
  }

  private static Text withDetails(
      Text explanation, @Nullable String reason, @Nullable Long lastsMs, boolean local) {
    Text all = explanation;
    if (reason != null && !reason.isBlank()) {
      all = joinSentences(all, Text.of(DegradationMsg.REASON, reason));
    }
    if (lastsMs != null) {
      all =
          joinSentences(
              all, Text.of(CommandMsg.PREVIEW_FOR, DegradationFormatter.formatDuration(lastsMs)));
    }
    return local ? joinSentences(all, Text.of(CommandMsg.PREVIEW_LOCAL)) : all;
  }

  // Request handling

  static EventText handlingChanged(NarrationContext context) {
    TraceEntry entry = context.after().degradation().trace().getLast();
    boolean first = entry.isFirst();
    boolean gives = entry.changes().stream().allMatch(change -> change.to() == Treatment.FULL);
    Text title =
        entry.changes().isEmpty()
            ? Text.of(DegradationMsg.TREATED_SAME)
            : Text.of(
                first ? DegradationMsg.TREATED_FIRST : DegradationMsg.TREATED,
                DegradationFormatter.changes(entry.changes()));
    if (mayUseSpareCapacity(entry, context)) {
      title = joinSentences(title, Text.of(DegradationMsg.TREATED_SPARE));
    }
    return event(
        context, gives ? Severity.NORMAL : Severity.NOTICE, title, DecisionCause.of(entry));
  }

  /** The gateway still serves a class that the policy degrades for load, as far as it can. */
  private static boolean mayUseSpareCapacity(TraceEntry entry, NarrationContext context) {
    return context.record().fact() instanceof Fact.TreatmentsChanged f
        && f.health().hasQuorum()
        && f.health().leaderKnown()
        && f.health().queueDepth() > 0
        && entry.changes().stream()
            .filter(change -> change.cause() == TreatmentCause.POLICY)
            .anyMatch(
                change -> change.to() == Treatment.SHED || change.to() == Treatment.STALE_READ);
  }

  // Breaker

  static EventText breakerChanged(NarrationContext context, BreakerView breaker) {
    Text title =
        Text.of(
            switch (breaker.state()) {
              case CLOSED -> DegradationMsg.BREAKER_CLOSES;
              case OPEN -> DegradationMsg.BREAKER_OPENS;
              case HALF_OPEN -> DegradationMsg.BREAKER_PROBES;
            });
    Severity severity =
        breaker.state() == BreakerState.CLOSED ? Severity.NOTICE : Severity.ABNORMAL;
    return event(context, severity, title, DegradationFormatter.describeBreakerRules(breaker));
  }

  // Policies

  static EventText policyActivated(NarrationContext context, Fact.PolicyActivated f) {
    Text policy = DegradationFormatter.of(f.policy());
    Text title =
        f.by() == null
            ? Text.of(DegradationMsg.POLICY_DECIDES, policy)
            : Text.of(DegradationMsg.POLICY_ACTIVATED, policy, operatorName(f.by()));
    return event(
        context,
        f.by() == null ? Severity.NORMAL : Severity.NOTICE,
        title,
        Text.of(DegradationMsg.POLICY_WHY, DegradationFormatter.shortHash(f.policy())));
  }

  static EventText policyFaulted(NarrationContext context, Fact.PolicyFaulted f) {
    PolicyFault fault = f.fault();
    Text meanwhile = DegradationFormatter.of(f.consequence());
    return event(
        context,
        Severity.ABNORMAL,
        Text.of(DegradationMsg.POLICY_FAULTED, fault.policy(), fault.message()),
        fault.line() > 0
            ? joinSentences(
                Text.of(DegradationMsg.POLICY_LINE, fault.place(), fault.text()), meanwhile)
            : meanwhile);
  }

  static EventText policyRecovered(NarrationContext context, String policy) {
    return event(
            context,
            Severity.NOTICE,
            Text.of(DegradationMsg.POLICY_RECOVERED, policy),
            Text.of(DegradationMsg.POLICY_RECOVERED_WHY))
        .withCauses(
            context
                .causeFinder()
                .withLast(Fact.PolicyFaulted.class, f -> f.fault().policy().equals(policy)));
  }

  static EventText toleranceChanged(NarrationContext context, ToleranceLevel level) {
    return event(
        context,
        Severity.NORMAL,
        Text.of(DegradationMsg.TOLERANCE_IS, DegradationFormatter.of(level)),
        DegradationFormatter.explain(level));
  }
}
