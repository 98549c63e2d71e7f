package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Says which requests are given up and which still work, from what has happened to them. */
final class TrafficHeadline {
  /** A smaller share is a straggler, and not worth a sentence. */
  private static final double MIN_SHARE = 0.03;

  private static final int MAX_NAMED_SWITCHES = 2;

  private TrafficHeadline() {}

  /** The headline of an overload, while one is injected. */
  static Optional<Headline> ofOverload(ConsoleState state) {
    return state
        .ledger()
        .overload()
        .map(fault -> {
          Text cause =
              state
                  .overload()
                  .map(load -> describeLoad(load.factor(), state))
                  .orElse(Text.of(HeadlineMsg.OVERLOAD_LIMITED));
          return new Headline(cause, fault.sinceMicros(), true, null, cause);
        });
  }

  private static Text describeLoad(double factor, ConsoleState state) {
    return TrafficSummary.of(state)
        .filter(TrafficSummary::hasRetries)
        .map(traffic ->
            Text.of(HeadlineMsg.OVERLOAD_RETRIES, factor, factor * traffic.retryFactor()))
        .orElse(Text.of(HeadlineMsg.OVERLOAD, factor));
  }

  /** The switches or the level by which the service does less than usual. */
  static Optional<Headline> ofDegradation(ConsoleState state) {
    DegradationState degradation = state.degradation();
    if (!degradation.isDegraded()) {
      return Optional.empty();
    }
    DegradationState.LevelState level = degradation.level();
    Long since = level == null || level.level() == ServiceLevel.NORMAL ? null : level.sinceMicros();
    List<Text> switchesOn =
        Stream.of(DegradeSwitch.values())
            .filter(degradation::isOn)
            .filter(each ->
                each != DegradeSwitch.QUEUE_WRITES || !CustomerExperience.queuesNoCheckouts(state))
            .map(DegradationFormatter::of)
            .toList();
    Text how =
        level != null && (switchesOn.isEmpty() || switchesOn.size() > MAX_NAMED_SWITCHES)
            ? Text.of(HeadlineMsg.SERVICE_LEVEL, DegradationFormatter.of(level.level()))
            : Text.of(HeadlineMsg.SWITCHED_ON, switchesOn);
    return Optional.of(new Headline(how, since, true, null));
  }

  static boolean isStrained(ConsoleState state) {
    return state.ledger().overload().isPresent() || state.isDegraded();
  }

  /**
   * Who is affected under strain. These are the requests that have just ended, because those that
   * are due now may wait for seconds before they time out.
   */
  static Optional<Text> describeLosses(ConsoleState state, RecentService recent) {
    TrafficSummary traffic = isStrained(state) ? TrafficSummary.of(state).orElse(null) : null;
    if (traffic == null || traffic.total().ended() == 0) {
      return Optional.empty();
    }
    RequestRates all = traffic.total();
    List<Text> losses = new ArrayList<>();
    if (all.refused() > 0 && traffic.sum(each -> each.kind() != RequestKind.SCAN).refused() == 0) {
      losses.add(Text.of(HeadlineMsg.TRAFFIC_SCANS_REFUSED));
    } else {
      describeLoss(traffic, RequestRates::refused, HeadlineMsg.TRAFFIC_REFUSED)
          .ifPresent(losses::add);
    }
    describeLoss(traffic, RequestRates::timedOut, HeadlineMsg.TRAFFIC_TIMED_OUT)
        .ifPresent(losses::add);
    if (losses.isEmpty()) {
      return all.offered() > 1.2 * all.ended() || traffic.isCongested()
          ? Optional.of(Text.of(HeadlineMsg.TRAFFIC_QUEUED))
          : Optional.empty();
    }
    if (all.stale() >= MIN_SHARE * all.ended()) {
      losses.add(Text.of(HeadlineMsg.TRAFFIC_STALE));
    }
    RequestRates critical = traffic.of(RequestPriority.CRITICAL);
    boolean hasRoom = losses.size() == 1;
    if (hasRoom
        && critical.ended() > 0
        && critical.refused() + critical.timedOut() == 0
        && recent.only(RequestPriority.CRITICAL).missed() == 0) {
      losses.add(Text.of(HeadlineMsg.TRAFFIC_CRITICAL_ANSWERED));
    }
    return losses.stream().reduce(Wording::joinSentences);
  }

  /** "Refused: all batch and some normal requests." */
  private static Optional<Text> describeLoss(
      TrafficSummary traffic, ToDoubleFunction<RequestRates> lost, HeadlineMsg sentence) {
    List<Text> parts = new ArrayList<>();
    for (RequestPriority priority : List.of(RequestPriority.values()).reversed()) {
      double share = lost.applyAsDouble(traffic.of(priority)) / traffic.of(priority).ended();
      if (share > MIN_SHARE) {
        HeadlineMsg amount =
            share == 1
                ? HeadlineMsg.AMOUNT_ALL
                : share > 0.67 ? HeadlineMsg.AMOUNT_MOST : HeadlineMsg.AMOUNT_SOME;
        parts.add(Text.of(amount, DegradationFormatter.of(priority)));
      }
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(Text.of(sentence, parts));
  }
}
