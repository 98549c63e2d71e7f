package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Measures the shares that goals ask for. The debrief shows the same figures. */
public final class Shares {
  private Shares() {}

  /** The last seconds of requests that have had {@code mostMs} for their answer by this time. */
  static Requests recent(ConsoleState state, long atMicros, long mostMs) {
    ServiceAccount account = state.client().account();
    long reported = account.slots().isEmpty() ? 0 : account.slots().getLast().fromMicros();
    long age = mostMs * 1_000 + ServiceAccount.SLOT_MICROS;
    return account.between(
        atMicros - age - RecentService.WINDOW_MICROS, Math.min(atMicros, reported) - age);
  }

  /** A request without an answer counts as slow. Empty without requests. */
  static OptionalLong percentInTime(Requests due, long mostMs, boolean fresh) {
    long all = due.counts().ended() + due.counts().open();
    long fast =
        due.latencies().ms().entrySet().stream()
            .filter(bucket -> bucket.getKey() <= Latencies.bucketMs(mostMs * 1_000))
            .mapToLong(Map.Entry::getValue)
            .sum();
    // Latencies do not say who answered.
    long counted = fresh ? Math.min(fast, due.counts().served()) : fast;
    return all == 0 ? OptionalLong.empty() : OptionalLong.of(100 * counted / all);
  }

  private static OptionalLong percent(Standard.Share share, RequestGroup group, Requests due) {
    return percentInTime(group.of(due), share.mostMs(), share.fresh());
  }

  /** A rare group may have no request for some seconds, so only all of them must not be silent. */
  static Optional<Text> findMissing(Standard.Share share, Requests due) {
    if (share.groups().stream().allMatch(group -> percent(share, group, due).isEmpty())) {
      return Optional.of(Text.of(DrillMsg.MISSING_REQUESTS));
    }
    List<RequestGroup> below =
        share.groups().stream()
            .filter(group -> percent(share, group, due).orElse(100) < share.leastPercent())
            .toList();
    return below.isEmpty()
        ? Optional.empty()
        : Optional.of(Text.of(DrillMsg.SHARES, list(share, below, due), describeAnswer(share)));
  }

  static Requests sinceFirstFault(Standard.Share share, DrillProgress progress) {
    long until = progress.time().nowMicros() - share.mostMs() * 1_000 - ServiceAccount.SLOT_MICROS;
    return progress
        .left()
        .state()
        .client()
        .account()
        .between(TaskEvaluator.firstMalfunctionMicros(progress), until);
  }

  static int percentNeverWrong(DrillProgress progress) {
    List<String> keys = progress.drill().preparedKeys();
    long right =
        keys.stream().filter(key -> !progress.data().badWrites().keys().contains(key)).count();
    return keys.isEmpty() ? 100 : (int) (100 * right / keys.size());
  }

  /** What customers got, as a sentence; empty if the task has no such figure, or is not over. */
  public static Optional<Text> figureOf(TaskState task, DrillProgress progress) {
    return switch (task.task().standard()) {
      case Standard.Answered asks -> describeChange(asks, task, progress);
      case Standard.KeepAnswering(Standard.Share share) ->
          Optional.of(
              Text.of(
                  DrillMsg.FIGURE_THROUGHOUT, describe(share, sinceFirstFault(share, progress))));
      case Standard.KeepValues _ ->
          Optional.of(Text.of(DrillMsg.FIGURE_VALUES, percentNeverWrong(progress)));
      default -> Optional.empty();
    };
  }

  private static Optional<Text> describeChange(
      Standard.Answered asks, TaskState task, DrillProgress progress) {
    Long given = task.givenMicros();
    Long ended = task.endedMicros();
    if (given == null || ended == null) {
      return Optional.empty();
    }
    ConsoleState state = progress.left().state();
    Standard.Share share = asks.share();
    long decided = ended + (task.isCompleted() ? asks.heldMs() * 1_000 : 0);
    return Optional.of(
        Text.of(
            DrillMsg.FIGURE_CHANGE,
            progress.time().clock(decided),
            describe(share, recent(state, decided, share.mostMs())),
            progress.time().clock(given),
            list(share, share.groups(), recent(state, given, share.mostMs()))));
  }

  private static Text describe(Standard.Share share, Requests due) {
    return Text.of(DrillMsg.SHARES_PAST, list(share, share.groups(), due), describeAnswer(share));
  }

  private static List<Text> list(Standard.Share share, List<RequestGroup> groups, Requests due) {
    return groups.stream()
        .map(group -> Text.of(DrillMsg.SHARE, percent(share, group, due).orElse(0), group.label()))
        .toList();
  }

  /** Which answers count, as a part of a sentence. */
  public static Text describeAnswer(Standard.Share share) {
    return Text.of(
        share.fresh() ? DrillMsg.ANSWER_FRESH : DrillMsg.ANSWER_ANY, share.mostMs() / 1e3);
  }
}
