package io.lifeboat.console.ui.dock.events;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.failover.FailoverRow;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.application.state.failover.Milestone;
import io.lifeboat.console.application.state.failover.Reading.Known;
import io.lifeboat.console.application.state.failover.Reading.Pending;
import io.lifeboat.console.application.state.failover.Reading.Unknown;
import io.lifeboat.console.application.state.failover.Reading.UnknownReason;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.DurationFormatter;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a failover as one event. */
final class FailoverSentences {
  private static final KeysByName<Milestone> STEPS =
      KeysByName.of(Milestone.class, FailoverMsg.class, "step-*");
  private static final KeysByName<UnknownReason> UNKNOWN_REASONS =
      KeysByName.of(UnknownReason.class, FailoverMsg.class, "why-*");

  private FailoverSentences() {}

  /**
   * The event lasts as long as the failover. No fact has its sequence number, which is negative.
   */
  static ClusterEvent eventOf(FailoverRow row) {
    Failover failover = row.failover();
    long from = failover.startedAtMicros();
    return new ClusterEvent(
        -failover.number(),
        from,
        from + (long) (row.durationMs() * 1_000),
        1,
        ClusterEvent.Category.ELECTION,
        row.running() ? ClusterEvent.Severity.ABNORMAL : ClusterEvent.Severity.NORMAL,
        title(row),
        explanation(row),
        Stream.of(failover.lost(), failover.leader())
            .filter(Objects::nonNull)
            .collect(Collectors.toSet()),
        null,
        List.of());
  }

  static boolean isFailover(ClusterEvent event) {
    return event.sequence() < 0;
  }

  private static Text title(FailoverRow row) {
    Failover failover = row.failover();
    NodeId leader = failover.leader();
    Text lost = Text.of(FailoverMsg.LOST, failover.lost(), Wording.of(failover.cause()));
    if (leader == null) {
      return Text.of(row.running() ? FailoverMsg.NO_LEADER_YET : FailoverMsg.NO_LEADER, lost);
    }
    if (row.reading(Milestone.FIRST_CLIENT) instanceof Known(double ms)) {
      return Text.of(FailoverMsg.SERVED, lost, leader, duration(ms));
    }
    return row.reading(Milestone.ELECTED) instanceof Known(double ms)
        ? Text.of(FailoverMsg.ELECTED, lost, leader, duration(ms))
        : Text.of(FailoverMsg.TOOK_OVER, lost, leader);
  }

  private static Text explanation(FailoverRow row) {
    Failover.Gap gap = row.failover().gap();
    Text clients =
        gap == null
            ? Text.of(FailoverMsg.NO_TALLY)
            : Text.of(
                FailoverMsg.TALLY, gap.acknowledged(), gap.refused(), gap.failed(), gap.notKnown());
    return Text.of(
        FailoverMsg.EXPLANATION,
        step(row, Milestone.DETECTED),
        step(row, Milestone.ELECTED),
        step(row, Milestone.FIRST_COMMIT),
        step(row, Milestone.FIRST_CLIENT),
        clients);
  }

  private static Text step(FailoverRow row, Milestone milestone) {
    return STEPS.text(
        milestone,
        switch (row.reading(milestone)) {
          case Known(double ms) -> duration(ms);
          case Pending _ -> Text.of(FailoverMsg.NOT_YET);
          case Unknown(UnknownReason reason) -> Text.of(UNKNOWN_REASONS.key(reason));
        });
  }

  /** The usual and the worst time until a client was served; empty with too few failovers. */
  static Optional<Text> summary(FailoverTable table) {
    return Stream.of(Milestone.FIRST_CLIENT, Milestone.ELECTED)
        .map(milestone -> table.spreads().get(milestone.ordinal()))
        .flatMap(spread ->
            Stream.ofNullable(spread.figures())
                .map(figures ->
                    Text.of(
                        spread.milestone() == Milestone.ELECTED
                            ? FailoverMsg.SUMMARY_ELECTED
                            : FailoverMsg.SUMMARY_SERVED,
                        spread.count(),
                        duration(figures.medianMs()),
                        duration(figures.maxMs()))))
        .findFirst();
  }

  private static Text duration(double ms) {
    return DurationFormatter.ofMillis(Math.round(ms));
  }
}
