package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.narration.DecisionCause;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.ShopMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lines below a switch: who turned it on and why, what it frees, and what it costs. */
final class SwitchLine {
  private static final KeysByName<DegradeSwitch> SHOP_COSTS =
      KeysByName.of(DegradeSwitch.class, ShopMsg.class, "cost-*");
  private static final KeysByName<DegradeSwitch> COSTS =
      KeysByName.of(DegradeSwitch.class, DegradationPanelMsg.class, "cost-*");

  private SwitchLine() {}

  static List<Text> of(
      DegradeSwitch degradeSwitch, ConsoleState state, @Nullable SwitchForecast forecast) {
    SwitchState now = state.degradation().switches().get(degradeSwitch);
    if (now == null) {
      return List.of(Text.of(DegradationPanelMsg.LINE_UNKNOWN));
    }
    if (now.isForced()) {
      return describeOverride(degradeSwitch, now, state, forecast);
    }
    return List.of(
        SwitchFlip.isOn(degradeSwitch, state)
            ? describeCause(degradeSwitch, state.degradation())
            : describeForecast(degradeSwitch, state, forecast));
  }

  static Text cost(DegradeSwitch degradeSwitch, ConsoleState state) {
    if (degradeSwitch == DegradeSwitch.SHED_NORMAL
        && CustomerExperience.isShop(state)
        && SwitchFlip.isOn(degradeSwitch, state)
        && !SwitchFlip.shedsRecommendations(state)) {
      return Text.of(ShopMsg.PRIORITIES_INVERTED);
    }
    return (CustomerExperience.isShop(state) ? SHOP_COSTS : COSTS).text(degradeSwitch);
  }

  private static List<Text> describeOverride(
      DegradeSwitch degradeSwitch,
      SwitchState now,
      ConsoleState state,
      @Nullable SwitchForecast forecast) {
    boolean isForcedOn = now.position() == SwitchPosition.FORCED_ON;
    Optional<DegradeSwitch> leading = SwitchFlip.takenAlongBy(now);
    if (leading.isPresent() && isForcedOn(leading.get(), state)) {
      return List.of(
          Text.of(
              isForcedOn ? DegradationPanelMsg.LINE_ON_WITH : DegradationPanelMsg.LINE_OFF_FOR,
              DegradationFormatter.of(leading.get()).capitalised()));
    }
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
    } else if (isForcedOn && forecast != null) {
      describeEffect(degradeSwitch, state, forecast).ifPresent(parts::add);
    }
    return List.copyOf(parts);
  }

  private static boolean isForcedOn(DegradeSwitch degradeSwitch, ConsoleState state) {
    return state
        .degradation()
        .switchOf(degradeSwitch)
        .filter(it -> it.position() == SwitchPosition.FORCED_ON)
        .isPresent();
  }

  /** A refusal always frees its share. Stale reads do so only if the replicas answer them. */
  private static Optional<Text> describeEffect(
      DegradeSwitch degradeSwitch, ConsoleState state, SwitchForecast forecast) {
    SwitchForecast.Effect effect =
        degradeSwitch == DegradeSwitch.STALE_READS
            ? forecast.measureStaleReads()
            : forecast.effectOf(degradeSwitch);
    if (degradeSwitch == DegradeSwitch.STALE_READS && effect.fallsShort()) {
      return Optional.of(describeShortfall(DegradationPanelMsg.REPLICAS_SHORT, effect));
    }
    return Optional.of(Text.of(DegradationPanelMsg.FREES, 100 * effect.loadShare()))
        .filter(_ -> freesLoad(degradeSwitch, state));
  }

  private static Text describeShortfall(DegradationPanelMsg key, SwitchForecast.Effect effect) {
    return Text.of(key, (long) effect.answeredPerSecond(), Math.round(effect.perSecond()));
  }

  private static Text describeCause(DegradeSwitch degradeSwitch, DegradationState degradation) {
    TreatmentCause cause =
        degradation.treatments().stream()
            .filter(each ->
                SwitchForecast.explains(
                    degradeSwitch,
                    new RequestClass(each.kind(), each.priority()),
                    each.treatment()))
            .map(ClassTreatment::cause)
            .max(Comparator.naturalOrder())
            .orElse(null);
    return switch (cause) {
      case POLICY -> {
        List<HealthInput> reasons =
            degradation.health().reasons().getOrDefault(degradeSwitch, List.of());
        yield reasons.isEmpty()
            ? Text.of(DegradationPanelMsg.LINE_POLICY)
            : Text.of(
                DegradationPanelMsg.LINE_POLICY_BECAUSE,
                reasons.stream().map(DecisionCause::describeReason).toList());
      }
      case LEVEL -> Text.of(DegradationPanelMsg.LINE_LEVEL);
      case NO_QUORUM -> Text.of(DegradationPanelMsg.LINE_NO_QUORUM);
      case SWITCH -> Text.of(DegradationPanelMsg.LINE_OTHER_SWITCH);
      case null, default -> Text.of(DegradationPanelMsg.LINE_IMPLIED);
    };
  }

  /** Without a quorum, load is not the problem. */
  private static boolean freesLoad(DegradeSwitch degradeSwitch, ConsoleState state) {
    return degradeSwitch != DegradeSwitch.READ_ONLY
        && degradeSwitch != DegradeSwitch.QUEUE_WRITES
        && !SwitchFlip.lacksQuorum(state);
  }

  private static Text describeForecast(
      DegradeSwitch degradeSwitch, ConsoleState state, @Nullable SwitchForecast forecast) {
    if (degradeSwitch == DegradeSwitch.QUEUE_WRITES) {
      return cost(degradeSwitch, state);
    }
    SwitchForecast.Effect effect = forecast == null ? null : forecast.effectOf(degradeSwitch);
    if (effect == null || effect.perSecond() == 0) {
      return Text.of(DegradationPanelMsg.WOULD_CHANGE_NOTHING);
    }
    long perSecond = Math.max(1, Math.round(effect.perSecond()));
    long answered = Math.round(effect.answeredPerSecond());
    boolean isStale = degradeSwitch == DegradeSwitch.STALE_READS;
    if (freesLoad(degradeSwitch, state)) {
      double percent = 100 * effect.loadShare();
      return isStale && effect.fallsShort()
          ? describeShortfall(DegradationPanelMsg.WOULD_OVERLOAD_REPLICAS, effect)
          : Text.of(DegradationPanelMsg.WOULD_FREE, percent);
    }
    if (isStale) {
      return Text.of(
          CustomerExperience.isShop(state)
              ? ShopMsg.WOULD_KEEP_PAGES
              : DegradationPanelMsg.WOULD_READ_STALE,
          answered);
    }
    return Text.of(
        degradeSwitch == DegradeSwitch.READ_ONLY
            ? DegradationPanelMsg.WOULD_STOP_WRITES
            : DegradationPanelMsg.WOULD_REFUSE,
        perSecond);
  }
}
