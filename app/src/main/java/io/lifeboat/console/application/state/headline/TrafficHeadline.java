package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationView;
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

  private TrafficHeadline() {}

  /** The headline of an overload, while one is injected and a leader serves. */
  static Optional<Headline> ofOverload(ConsoleState state) {
    return state
        .ledger()
        .overload()
        .filter(fault -> isServing(state))
        .map(
            fault -> {
              Text cause =
                  state
                      .overloadFactor()
                      .map(factor -> Text.of(HeadlineMsg.OVERLOAD, factor))
                      .orElse(Text.of(HeadlineMsg.OVERLOAD_LIMITED));
              Text sentence = Wording.joinSentences(cause, describe(state));
              return new Headline(
                  sentence,
                  fault.sinceMicros(),
                  true,
                  new NemesisCommand.RevertFault(fault.id()),
                  sentence);
            });
  }

  /** The headline of a service that does less than usual, for whatever reason. */
  static Optional<Headline> ofDegradation(ConsoleState state) {
    if (!isServing(state) || !state.isDegraded()) {
      return Optional.empty();
    }
    DegradationView.LevelView level = state.degradation().level();
    Long since = level == null || level.level() == ServiceLevel.NORMAL ? null : level.sinceMicros();
    Text sentence = describe(state);
    return Optional.of(new Headline(sentence, since, true, null, sentence));
  }

  private static boolean isServing(ConsoleState state) {
    return state.service().leaderReady() && state.service().margin() >= 0;
  }

  static Text describe(ConsoleState state) {
    Optional<WriteRefusal> refusal = WriteRefusal.of(state);
    if (refusal.isPresent()) {
      return refusal.get().sentence();
    }
    TrafficSummary traffic = TrafficSummary.of(state).orElse(null);
    if (traffic == null || traffic.total().ended() == 0) {
      return Text.of(HeadlineMsg.TRAFFIC_NONE);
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
    if (all.stale() >= MIN_SHARE * all.ended()) {
      losses.add(Text.of(HeadlineMsg.TRAFFIC_STALE));
    }
    if (losses.isEmpty()) {
      if (all.offered() > 1.2 * all.ended() || traffic.isCongested()) {
        return Text.of(HeadlineMsg.TRAFFIC_QUEUED);
      }
      return all.served() == all.ended()
          ? describeServed(state.degradation())
          : Text.of(HeadlineMsg.TRAFFIC_NEARLY_SERVED);
    }
    RequestRates critical = traffic.of(RequestPriority.CRITICAL);
    boolean hasRoom = losses.size() == 1;
    if (hasRoom && critical.ended() > 0 && critical.refused() + critical.timedOut() == 0) {
      losses.add(Text.of(HeadlineMsg.TRAFFIC_CRITICAL_ANSWERED));
    }
    return losses.stream().reduce(Wording::joinSentences).orElseThrow();
  }

  /** A switch that affects no current request still explains why the service is degraded. */
  private static Text describeServed(DegradationView degradation) {
    List<Text> switchesOn =
        Stream.of(DegradeSwitch.values())
            .filter(degradation::isOn)
            .map(DegradationFormatter::of)
            .toList();
    return switchesOn.isEmpty()
        ? Text.of(HeadlineMsg.TRAFFIC_SERVED)
        : Text.of(HeadlineMsg.TRAFFIC_SERVED_DESPITE, switchesOn);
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
