package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.SnapshotTransfer;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/**
 * Describes slow snapshot transfers. A transfer is reported after ten seconds, each time its
 * duration doubles, and when it completes or the run ends.
 */
final class SnapshotEvents {
  private static final long LONG_MICROS = 10_000_000;
  private static final long WORTH_A_LINE_MICROS = 2_000_000;
  private static final long MICROS_PER_SECOND = 1_000_000;

  private SnapshotEvents() {}

  static Optional<EventText> of(NarrationContext context) {
    return switch (context.record().fact()) {
      case Fact.MessageSent f when f.message() == MessageKind.INSTALL ->
          describeProgress(context, f.to());
      case Fact.NodeLevels f -> describeArrival(context, f.node());
      case Fact.ClusterStopped _ -> describeUnfinished(context);
      default -> Optional.empty();
    };
  }

  private static Optional<EventText> describeProgress(NarrationContext context, NodeId to) {
    SnapshotTransfer before = context.before().logs().transfers().get(to);
    SnapshotTransfer now = context.after().logs().transfers().get(to);
    if (before == null
        || now == null
        || before.sinceMicros() != now.sinceMicros()
        || doublings(before.lastMicros() - before.sinceMicros())
            == doublings(now.lastMicros() - now.sinceMicros())) {
      return Optional.empty();
    }
    Text title =
        Text.of(
            FactsMsg.SNAPSHOT_UNDER_WAY,
            now.from(),
            to,
            (now.lastMicros() - now.sinceMicros()) / MICROS_PER_SECOND,
            now.parts());
    Text reason =
        context.after().links().link(now.from(), to).disturbances().stream()
            .filter(disturbance -> disturbance.touches(MessageKind.INSTALL))
            .findFirst()
            .map(SnapshotEvents::describeSlowdown)
            .orElse(null);
    return Optional.of(createEvent(now, reason == null ? title : joinSentences(title, reason)));
  }

  private static Text describeSlowdown(LinkDisturbance disturbance) {
    return Text.of(FactsMsg.SNAPSHOT_SLOWED, LinkFormatter.of(disturbance));
  }

  /** 0 below ten seconds, 1 below twenty, 2 below forty, and so on. */
  private static int doublings(long micros) {
    return Long.SIZE - Long.numberOfLeadingZeros(micros / LONG_MICROS);
  }

  private static Optional<EventText> describeArrival(NarrationContext context, NodeId to) {
    SnapshotTransfer was = context.before().logs().transfers().get(to);
    if (was == null || context.after().logs().transfers().containsKey(to)) {
      return Optional.empty();
    }
    long took = context.record().atMicros() - was.sinceMicros();
    return took < WORTH_A_LINE_MICROS
        ? Optional.empty()
        : Optional.of(
            createEvent(
                was,
                Text.of(
                    FactsMsg.SNAPSHOT_ARRIVED, was.from(), was.to(), took / MICROS_PER_SECOND)));
  }

  /** If several were in progress when the run ended, only the longest is reported. */
  private static Optional<EventText> describeUnfinished(NarrationContext context) {
    long now = context.record().atMicros();
    return context.before().logs().transfers().values().stream()
        .filter(each -> now - each.sinceMicros() >= LONG_MICROS)
        .min(java.util.Comparator.comparingLong(SnapshotTransfer::sinceMicros))
        .map(each ->
            createEvent(
                each,
                Text.of(
                    FactsMsg.SNAPSHOT_UNFINISHED,
                    each.from(),
                    each.to(),
                    (now - each.sinceMicros()) / MICROS_PER_SECOND)));
  }

  private static EventText createEvent(SnapshotTransfer transfer, Text title) {
    return EventText.of(
        Category.STATE,
        Severity.NOTICE,
        title,
        Text.of(FactsMsg.SNAPSHOT_WHY, transfer.from(), transfer.to()),
        ImmutableSet.of(transfer.from(), transfer.to()));
  }
}
