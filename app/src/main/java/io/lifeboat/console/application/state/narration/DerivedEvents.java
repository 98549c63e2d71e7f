package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ElectionsState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Events that follow only from several facts together, reported as soon as they are certain. */
final class DerivedEvents {
  private DerivedEvents() {}

  static List<EventText> of(NarrationContext context) {
    if (isMetricsOnly(context)) {
      return List.of();
    }
    List<EventText> events = new ArrayList<>();
    if (context.record().fact() instanceof Fact.LeaderElected f) {
      addTwoLeaders(context, f, events);
    }
    addStaleLeaders(context, events);
    addSplitVote(context, events);
    VoteEvents.describeFailedPreVote(context).ifPresent(events::add);
    SnapshotEvents.of(context).ifPresent(events::add);
    return List.copyOf(events);
  }

  /** A node that leads a lower term than the highest one with a winner. */
  private static void addStaleLeaders(NarrationContext context, List<EventText> events) {
    NodeId leader = context.after().service().leader();
    for (ObservedNode node : context.after().nodes()) {
      if (!node.staleLeader() || leader == null) {
        continue;
      }
      boolean known =
          context.before().node(node.node()).map(ObservedNode::staleLeader).orElse(false);
      if (!known) {
        events.add(staleLeader(context, node, leader, context.after().service().term()));
      }
    }
  }

  private static EventText staleLeader(
      NarrationContext context, ObservedNode stale, NodeId leader, long term) {
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withLast(Fact.LeaderElected.class, f -> f.node().equals(stale.node()))
            .withLeaderLoss(stale.node())
            .withElection(term)
            .withCommand();
    return EventText.election(
            Severity.ABNORMAL,
            Text.of(FactsMsg.STALE_LEADER, stale.node(), stale.term(), leader, term),
            Text.of(FactsMsg.STALE_LEADER_WHY),
            stale.node(),
            leader)
        .withCauses(causeFinder);
  }

  private static void addSplitVote(NarrationContext context, List<EventText> events) {
    ElectionsState.SplitVote split = context.after().elections().splitVote();
    ElectionsState.SplitVote known = context.before().elections().splitVote();
    if (split == null || (known != null && known.term() >= split.term())) {
      return;
    }
    Map<NodeId, VoteRound> rounds = rounds(context.after(), split.term());
    List<Text> votes =
        rounds.values().stream()
            .map(r -> Text.of(FactsMsg.CANDIDATE_VOTES, r.candidate(), r.granted().size()))
            .toList();
    int needed = rounds.values().stream().mapToInt(VoteRound::votesNeeded).max().orElse(0);
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withAll(
                Fact.RoleChanged.class, f -> f.role() == Role.CANDIDATE && f.term() == split.term())
            .withAll(
                Fact.MessageAnswered.class,
                f -> f.message() == MessageKind.VOTE && f.term() == split.term())
            .withCommand();
    events.add(
        EventText.of(
                ClusterEvent.Category.ELECTION,
                Severity.ABNORMAL,
                Text.of(FactsMsg.SPLIT_VOTE, split.term(), votes, needed),
                Text.of(FactsMsg.SPLIT_VOTE_WHY),
                split.candidates())
            .withCauses(causeFinder));
  }

  /** The latest round of votes for each candidate in a term. */
  private static Map<NodeId, VoteRound> rounds(ConsoleState state, long term) {
    Map<NodeId, VoteRound> rounds = new TreeMap<>();
    for (VoteRound round : state.elections().rounds()) {
      if (round.kind() == MessageKind.VOTE && round.term() == term) {
        rounds.put(round.candidate(), round);
      }
    }
    return rounds;
  }

  private static void addTwoLeaders(
      NarrationContext context, Fact.LeaderElected f, List<EventText> events) {
    Set<NodeId> leaders = new TreeSet<>(Set.of(f.node()));
    context
        .history()
        .all(Fact.LeaderElected.class, e -> e.term() == f.term())
        .forEach(reported -> leaders.add(((Fact.LeaderElected) reported.fact()).node()));
    if (leaders.size() < 2) {
      return;
    }
    Set<NodeId> twice = new HashSet<>(context.after().members().voters());
    Map<NodeId, VoteRound> rounds = rounds(context.after(), f.term());
    for (NodeId leader : leaders) {
      VoteRound round = rounds.get(leader);
      twice.retainAll(round == null ? Set.of() : round.granted());
    }
    Object voted = twice.isEmpty() ? "" : Text.of(FactsMsg.VOTED_TWICE, Wording.of(twice));
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withElection(f.term())
            .withAll(
                Fact.MessageAnswered.class,
                vote -> leaders.stream().anyMatch(l -> ElectionEvents.isVoteFor(vote, l, f.term())))
            .withLast(Fact.SwitchChanged.class);
    events.add(
        EventText.of(
                ClusterEvent.Category.ELECTION,
                Severity.ABNORMAL,
                Text.of(FactsMsg.TWO_LEADERS, f.term(), Wording.of(leaders)),
                Text.of(FactsMsg.TWO_LEADERS_WHY, voted),
                leaders)
            .withCauses(causeFinder));
  }

  /** Whether the fact is a level that left everything unchanged which the events here depend on. */
  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  private static boolean isMetricsOnly(NarrationContext context) {
    ConsoleState before = context.before();
    ConsoleState after = context.after();
    return context.record().fact() instanceof Fact.Level
        && before.service() == after.service()
        && before.elections().splitVote() == after.elections().splitVote()
        && before.logs().transfers().isEmpty();
  }
}
