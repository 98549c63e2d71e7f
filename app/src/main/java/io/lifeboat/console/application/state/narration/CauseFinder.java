package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.Evidence;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.state.narration.NarrationHistory.ReportedEvent;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the earlier facts that explain an event. It never guesses. */
final class CauseFinder {
  /** The kinds of facts in {@link #isLossOf}. */
  private static final List<Class<? extends Fact>> LOSSES =
      List.of(
          Fact.NodeKilled.class,
          Fact.NodeStopped.class,
          Fact.NodeFrozen.class,
          Fact.SteppedDown.class,
          Fact.LinkCut.class,
          Fact.LinkDisturbed.class);

  private final NarrationContext context;
  private final List<Evidence> found = new ArrayList<>();

  CauseFinder(NarrationContext context) {
    this.context = context;
  }

  private CauseFinder with(List<ReportedEvent> events) {
    for (ReportedEvent reported : events) {
      with(reported);
    }
    return this;
  }

  /** Each fact is listed once, in the order of the sequence numbers. */
  private void add(Evidence evidence) {
    int place = 0;
    while (place < found.size() && found.get(place).sequence() < evidence.sequence()) {
      place++;
    }
    if (place == found.size() || found.get(place).sequence() != evidence.sequence()) {
      found.add(place, evidence);
    }
  }

  /** The command that caused the event. */
  CauseFinder withCommand() {
    return withCommand(context.record().cause());
  }

  CauseFinder withCommand(@Nullable CommandId id) {
    return id == null ? this : withLast(Fact.CommandRequested.class, f -> f.id().equals(id));
  }

  /** The latest matching fact. */
  CauseFinder withLast(Predicate<ReportedEvent> fits) {
    return with(context.history().last(fits));
  }

  CauseFinder withLast(Class<? extends Fact> kind) {
    return with(context.history().last(kind));
  }

  <F extends Fact> CauseFinder withLast(Class<F> kind, Predicate<F> fits) {
    return with(context.history().last(kind, fits));
  }

  /** Adds this event, if there is one. */
  CauseFinder with(@Nullable ReportedEvent reported) {
    if (reported != null) {
      add(
          new Evidence(
              reported.record().sequence(), reported.record().atMicros(), reported.title()));
    }
    return this;
  }

  /** The latest matching facts. */
  <F extends Fact> CauseFinder withAll(Class<F> kind, Predicate<F> fits) {
    return with(context.history().all(kind, fits));
  }

  /** The pre-votes that were granted in this round. */
  CauseFinder withPreVotes(VoteRound poll) {
    return with(
        reportedEvents()
            .last(
                ClusterEvent.EVIDENCE,
                Fact.MessageAnswered.class,
                reported -> isGrantedPreVote(reported, poll)));
  }

  private EventLog reportedEvents() {
    return context.history().log();
  }

  private static boolean isGrantedPreVote(ReportedEvent reported, VoteRound poll) {
    return reported.fact() instanceof Fact.MessageAnswered f
        && f.message() == MessageKind.POLL
        && f.from().equals(poll.candidate())
        && f.term() == poll.term()
        && f.granted()
        && reported.record().atMicros() >= poll.sinceMicros();
  }

  /** The last time that links of this node were cut. */
  CauseFinder withLinkCut(NodeId node) {
    return with(
        reportedEvents()
            .last(
                1,
                Fact.LinkCut.class,
                reported ->
                    reported.links().stream()
                        .anyMatch(link -> link.from().equals(node) || link.to().equals(node))));
  }

  /** The facts that this command certainly caused. */
  CauseFinder withConsequencesOf(@Nullable CommandId id) {
    if (id == null) {
      return this;
    }
    ReportedEvent request =
        context.history().last(Fact.CommandRequested.class, f -> f.id().equals(id));
    long from = request == null ? 0 : request.position();
    return with(
        reportedEvents()
            .last(ClusterEvent.EVIDENCE, from, reported -> id.equals(reported.record().cause())));
  }

  /** When this node last heard from a leader. */
  CauseFinder withLastHeartbeat(NodeId node) {
    FactRecord record = context.history().heard().get(node);
    if (record != null && record.fact() instanceof Fact.LeaderHeard f) {
      Text text = Text.of(FactsMsg.EVIDENCE_HEARD, f.node(), f.leader(), f.term());
      add(new Evidence(record.sequence(), f.heardAtMicros(), text));
    }
    return this;
  }

  /** Why this leader was lost: its process ended, it stepped down, or its links were cut. */
  CauseFinder withLeaderLoss(@Nullable NodeId leader) {
    if (leader == null) {
      return this;
    }
    ReportedEvent latest = null;
    Predicate<ReportedEvent> isLoss = reported -> isLossOf(reported, leader);
    for (Class<? extends Fact> kind : LOSSES) {
      for (ReportedEvent loss : reportedEvents().last(1, kind, isLoss)) {
        latest = latest == null || loss.position() > latest.position() ? loss : latest;
      }
    }
    return with(latest);
  }

  private static boolean isLossOf(ReportedEvent reported, NodeId leader) {
    return switch (reported.fact()) {
      case Fact.NodeKilled f -> f.node().equals(leader);
      case Fact.NodeStopped f -> f.node().equals(leader);
      case Fact.NodeFrozen f -> f.node().equals(leader);
      case Fact.SteppedDown f -> f.node().equals(leader);
      case Fact.LinkCut _ -> reported.links().stream().anyMatch(link -> link.from().equals(leader));
      case Fact.LinkDisturbed f -> !f.disturbances().isEmpty() && f.from().equals(leader);
      default -> false;
    };
  }

  /** The winner of this term. */
  CauseFinder withElection(long term) {
    return withAll(Fact.LeaderElected.class, f -> f.term() == term);
  }

  /** The oldest first. If there are too many, only the latest are kept. */
  List<Evidence> evidence() {
    int tooMany = found.size() - ClusterEvent.EVIDENCE;
    return List.copyOf(tooMany > 0 ? found.subList(tooMany, found.size()) : found);
  }
}
