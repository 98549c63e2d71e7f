package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes roles, terms and leadership. */
final class ElectionEvents {
  private ElectionEvents() {}

  // Roles

  static EventText roleChanged(NarrationContext context, Fact.RoleChanged f) {
    return switch (f.role()) {
      case CANDIDATE -> becameCandidate(context, f.node(), f.term());
      case FOLLOWER -> becameFollower(context, f.node(), f.term());
      case LEADER ->
          roleEvent(f, Severity.NORMAL, FactsMsg.BECAME_LEADER, FactsMsg.BECAME_LEADER_WHY);
      case PROMOTABLE ->
          roleEvent(f, Severity.NORMAL, FactsMsg.BECAME_PROMOTABLE, FactsMsg.BECAME_PROMOTABLE_WHY);
      case PASSIVE ->
          roleEvent(f, Severity.NORMAL, FactsMsg.BECAME_PASSIVE, FactsMsg.BECAME_PASSIVE_WHY);
      case INACTIVE ->
          roleEvent(f, Severity.NORMAL, FactsMsg.BECAME_INACTIVE, FactsMsg.BECAME_INACTIVE_WHY);
    };
  }

  private static EventText roleEvent(
      Fact.RoleChanged f, Severity severity, FactsMsg title, FactsMsg why) {
    return EventText.election(severity, Text.of(title, f.node(), f.term()), Text.of(why), f.node());
  }

  private static EventText becameCandidate(NarrationContext context, NodeId node, long term) {
    Set<NodeId> rivals = rivals(context, node, term);
    Text title =
        rivals.isEmpty()
            ? Text.of(FactsMsg.BECAME_CANDIDATE, node, term)
            : Text.of(FactsMsg.BECAME_CANDIDATE_TOO, node, term, Wording.of(rivals));
    CauseFinder causeFinder =
        context
            .commandAsCause()
            .withAll(Fact.RoleChanged.class, r -> r.term() == term && isRivalCandidacy(r, rivals));
    Text reason = Text.of(FactsMsg.BECAME_CANDIDATE_WHY);
    VoteRound poll = wonPreVoteRound(context, node);
    if (poll != null) {
      reason = joinSentences(describePreVote(poll), reason);
      causeFinder.withLastHeartbeat(node).withPreVotes(poll);
    } else if (context.record().cause() != null) {
      reason = joinSentences(Text.of(FactsMsg.CANDIDATE_TOLD), reason);
    }
    if (!rivals.isEmpty()) {
      int voters = context.before().members().voters().size();
      reason = joinSentences(reason, Text.of(FactsMsg.CANDIDATE_RIVALS, Quorum.of(voters), voters));
    }
    return EventText.election(Severity.NOTICE, title, reason, node).withCauses(causeFinder);
  }

  private static boolean isRivalCandidacy(Fact.RoleChanged f, Set<NodeId> rivals) {
    return f.role() == Role.CANDIDATE && rivals.contains(f.node());
  }

  /** The round of pre-votes that this node has just won. */
  private static @Nullable VoteRound wonPreVoteRound(NarrationContext context, NodeId node) {
    VoteRound round = context.before().elections().roundOf(node);
    if (round == null || round.kind() != MessageKind.POLL) {
      round = context.before().elections().lastRoundOf(node);
    }
    return round != null && round.kind() == MessageKind.POLL && round.hasMajority() ? round : null;
  }

  /** The other candidates in this term that have not lost yet, as far as is known. */
  private static Set<NodeId> rivals(NarrationContext context, NodeId node, long term) {
    Set<NodeId> rivals = new TreeSet<>();
    for (ObservedNode other : context.before().nodes()) {
      if (other.role() == Role.CANDIDATE && other.term() == term && other.canParticipate()) {
        rivals.add(other.node());
      }
    }
    rivals.remove(node);
    return rivals;
  }

  private static EventText becameFollower(NarrationContext context, NodeId node, long term) {
    ObservedNode was = context.before().node(node).orElse(null);
    Text reason = Text.of(FactsMsg.BECAME_FOLLOWER_WHY);
    Role role = was == null ? Role.INACTIVE : was.role();
    Text title =
        switch (role) {
          case LEADER ->
              was != null && was.term() < term
                  ? Text.of(
                      FactsMsg.STALE_LEADER_OVER, node, lastTermAsLeader(context, node, was), term)
                  : Text.of(FactsMsg.LEADER_TO_FOLLOWER, node, term);
          case CANDIDATE -> Text.of(FactsMsg.CANDIDATE_TO_FOLLOWER, node, term);
          case PROMOTABLE, PASSIVE -> Text.of(FactsMsg.LEARNER_TO_FOLLOWER, node, term);
          case FOLLOWER, INACTIVE -> Text.of(FactsMsg.BECAME_FOLLOWER, node, term);
        };
    CauseFinder causeFinder = context.commandAsCause();
    if (role == Role.LEADER || role == Role.CANDIDATE) {
      causeFinder.withElection(term);
    }
    return EventText.election(Severity.NORMAL, title, reason, node).withCauses(causeFinder);
  }

  private static long lastTermAsLeader(NarrationContext context, NodeId node, ObservedNode was) {
    NarrationHistory.ReportedEvent elected =
        context.history().last(Fact.LeaderElected.class, f -> f.node().equals(node));
    return elected != null && elected.fact() instanceof Fact.LeaderElected f
        ? f.term()
        : was.term();
  }

  // Terms

  static EventText termAdvanced(NarrationContext context, Fact.TermAdvanced f) {
    ObservedNode was = context.before().node(f.node()).orElse(null);
    ObservedNode ahead = context.nodeAheadOf(f.node(), f.term());
    VoteRound poll = wonPreVoteRound(context, f.node());
    Text rule = Text.of(FactsMsg.TERM_ADVANCED_WHY);
    CauseFinder causeFinder = context.commandAsCause();
    if (ahead != null && ahead.term() == f.term() && ahead.role() == Role.LEADER) {
      return termAdvanced(
          f,
          joinSentences(Text.of(FactsMsg.TERM_OF_LEADER, ahead.node()), rule),
          causeFinder.withElection(f.term()));
    }
    if (ahead != null && ahead.term() == f.term() && ahead.role() == Role.CANDIDATE) {
      Set<NodeId> candidate = Set.of(ahead.node());
      return termAdvanced(
          f,
          joinSentences(Text.of(FactsMsg.TERM_OF_CANDIDATE, ahead.node()), rule),
          causeFinder.withLast(Fact.RoleChanged.class, r -> isRivalCandidacy(r, candidate)));
    }
    if (ahead == null
        && was != null
        && was.role() == Role.CANDIDATE
        && f.term() == was.term() + 1) {
      return EventText.election(
              Severity.NOTICE,
              Text.of(FactsMsg.TERM_AGAIN, f.node(), f.term(), was.term()),
              Text.of(FactsMsg.TERM_AGAIN_WHY),
              f.node())
          .withCauses(
              causeFinder.withLast(
                  Fact.MessageSent.class, s -> isVoteRequest(s, f.node(), was.term())));
    }
    if (ahead == null && poll != null) {
      return EventText.election(
              Severity.NORMAL,
              Text.of(FactsMsg.TERM_RAISED, f.node(), f.term()),
              joinSentences(describePreVote(poll), Text.of(FactsMsg.BECAME_CANDIDATE_WHY)),
              f.node())
          .withCauses(causeFinder.withLastHeartbeat(f.node()).withPreVotes(poll));
    }
    return termAdvanced(f, rule, causeFinder);
  }

  private static EventText termAdvanced(Fact.TermAdvanced f, Text reason, CauseFinder causeFinder) {
    return EventText.election(
            Severity.NORMAL, Text.of(FactsMsg.TERM_ADVANCED, f.node(), f.term()), reason, f.node())
        .withCauses(causeFinder);
  }

  private static boolean isVoteRequest(Fact.MessageSent s, NodeId candidate, long term) {
    return s.message() == MessageKind.VOTE && s.from().equals(candidate) && s.term() == term;
  }

  private static Text describePreVote(VoteRound poll) {
    return Text.of(
        FactsMsg.CANDIDATE_POLLED, poll.granted().size(), poll.voters(), poll.votesNeeded());
  }

  // Leaders

  static EventText elected(NarrationContext context, Fact.LeaderElected f) {
    int voters = context.before().members().voters().size();
    VoteRound round = context.before().elections().lastRoundOf(f.node());
    boolean known = round != null && round.kind() == MessageKind.VOTE && round.term() == f.term();
    Text title =
        known && round != null
            ? Text.of(FactsMsg.LEADER_ELECTED_WITH, f.node(), f.term(), Wording.of(round.granted()))
            : Text.of(FactsMsg.LEADER_ELECTED, f.node(), f.term());
    Text reason =
        Text.of(FactsMsg.LEADER_ELECTED_WHY, f.node(), f.term(), Quorum.of(voters), voters);
    Failover failover = failover(context, f.node(), f.term());
    Double ms = failover == null ? null : failover.electedMs();
    if (failover != null && ms != null) {
      reason =
          joinSentences(Text.of(FactsMsg.ELECTED_AFTER, toDuration(ms), failover.lost()), reason);
    }
    CauseFinder causeFinder =
        context
            .commandAsCause()
            .withLeaderLoss(failover == null ? null : failover.lost())
            .withAll(Fact.MessageAnswered.class, vote -> isVoteFor(vote, f.node(), f.term()));
    return EventText.election(Severity.NOTICE, title, reason, f.node()).withCauses(causeFinder);
  }

  static boolean isVoteFor(Fact.MessageAnswered f, NodeId candidate, long term) {
    return f.message() == MessageKind.VOTE
        && f.from().equals(candidate)
        && f.term() == term
        && f.granted();
  }

  /** The failover that ended with this leader, or null. */
  private static @Nullable Failover failover(NarrationContext context, NodeId leader, long term) {
    List<Failover> all = context.after().failovers();
    Failover last = all.isEmpty() ? null : all.getLast();
    return last != null && leader.equals(last.leader()) && last.term() == term ? last : null;
  }

  private static Duration toDuration(double ms) {
    return Duration.ofMillis(Math.round(ms));
  }

  static EventText leaderReady(NarrationContext context, Fact.LeaderReady f) {
    Text reason = Text.of(FactsMsg.LEADER_READY_WHY);
    Failover failover = failover(context, f.node(), f.term());
    Double ms = failover == null ? null : failover.firstCommitMs();
    if (failover != null && ms != null) {
      reason =
          joinSentences(Text.of(FactsMsg.ELECTED_AFTER, toDuration(ms), failover.lost()), reason);
    }
    Text title = Text.of(FactsMsg.LEADER_READY, f.node(), f.term(), f.index());
    return EventText.election(Severity.NOTICE, title, reason, f.node())
        .withCauses(context.causeFinder().withElection(f.term()));
  }

  static EventText firstWrite(NarrationContext context, Fact.FirstWriteAcknowledged f) {
    Text reason = Text.of(FactsMsg.FIRST_WRITE_WHY);
    Failover failover = failover(context, f.leader(), f.term());
    Double success = failover == null ? null : failover.firstClientSuccessMs();
    if (failover != null && success != null) {
      Double detected = failover.detectedMs();
      Double elected = failover.electedMs();
      Double committed = failover.firstCommitMs();
      Text after =
          detected != null && elected != null && committed != null
              ? Text.of(
                  FactsMsg.FIRST_WRITE_AFTER,
                  toDuration(success),
                  failover.lost(),
                  toDuration(detected),
                  toDuration(elected),
                  toDuration(committed))
              : Text.of(FactsMsg.ELECTED_AFTER, toDuration(success), failover.lost());
      reason = joinSentences(after, reason);
    }
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withLeaderLoss(failover == null ? null : failover.lost())
            .withElection(f.term())
            .withLast(Fact.LeaderReady.class, r -> r.term() == f.term());
    return EventText.of(
            ClusterEvent.Category.CLIENT,
            Severity.NOTICE,
            Text.of(FactsMsg.FIRST_WRITE, f.leader(), f.term()),
            reason,
            ImmutableSet.of(NodeId.CLIENT, f.leader()))
        .withCauses(causeFinder);
  }

  static EventText steppedDown(NarrationContext context, Fact.SteppedDown f) {
    Text explanation = Text.of(FactsMsg.STEPPED_DOWN_WHY);
    Text reason = reasonToStepDown(context, f);
    InjectedFault fault = stepDownFault(context);
    CauseFinder causeFinder =
        context
            .commandAsCause()
            .withCommand(fault == null ? null : fault.cause())
            .withElection(f.term())
            .withLinkCut(f.node())
            .withLast(
                Fact.LeaderElected.class, e -> e.term() > f.term() && !e.node().equals(f.node()));
    return EventText.election(
            Severity.NOTICE,
            Text.of(FactsMsg.STEPPED_DOWN, f.node(), f.term()),
            reason == null ? explanation : joinSentences(reason, explanation),
            f.node())
        .withCauses(causeFinder);
  }

  /** Why it no longer leads, as far as the facts show; or null. */
  private static @Nullable Text reasonToStepDown(NarrationContext context, Fact.SteppedDown f) {
    Command command = context.cause();
    if (command != null) {
      return Text.of(FactsMsg.STEPPED_DOWN_TOLD, CommandText.of(command).request());
    }
    InjectedFault fault = stepDownFault(context);
    if (fault != null) {
      return Text.of(
          FactsMsg.STEPPED_DOWN_FAULT,
          fault.id(),
          FaultKindNames.noun(fault.kind(), fault.targets()));
    }
    ObservedNode ahead = context.nodeAheadOf(f.node(), f.term() + 1);
    if (ahead != null) {
      return Text.of(FactsMsg.STEPPED_DOWN_TERM, ahead.node(), ahead.term());
    }
    Topology topology = context.before().topology();
    return topology.running().contains(f.node()) && !topology.canReachQuorum(f.node())
        ? Text.of(
            FactsMsg.STEPPED_DOWN_QUORUM,
            topology.reachableFrom(f.node()).size(),
            topology.voters().size(),
            topology.quorum())
        : null;
  }

  /** An active fault that makes leaders step down. */
  private static @Nullable InjectedFault stepDownFault(NarrationContext context) {
    for (InjectedFault fault : context.before().faults()) {
      switch (fault.kind()) {
        case STEP_DOWN, SPLIT_VOTE, FLAP_LEADER -> {
          return fault;
        }
        default -> {
          // Other faults do not depose a leader.
        }
      }
    }
    return null;
  }
}
