package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.sentences;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Weight;
import io.lifeboat.console.application.state.FaultView;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.Topology;
import io.lifeboat.console.application.state.VoteRoundView;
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

  static EventText became(NarrationContext context, Fact.RoleChanged f) {
    return switch (f.role()) {
      case CANDIDATE -> candidate(context, f.node(), f.term());
      case FOLLOWER -> follower(context, f.node(), f.term());
      case LEADER -> role(f, Weight.NORMAL, FactsMsg.BECAME_LEADER, FactsMsg.BECAME_LEADER_WHY);
      case PROMOTABLE ->
          role(f, Weight.NORMAL, FactsMsg.BECAME_PROMOTABLE, FactsMsg.BECAME_PROMOTABLE_WHY);
      case PASSIVE -> role(f, Weight.NORMAL, FactsMsg.BECAME_PASSIVE, FactsMsg.BECAME_PASSIVE_WHY);
      case INACTIVE ->
          role(f, Weight.NORMAL, FactsMsg.BECAME_INACTIVE, FactsMsg.BECAME_INACTIVE_WHY);
    };
  }

  private static EventText role(Fact.RoleChanged f, Weight weight, FactsMsg title, FactsMsg why) {
    return EventText.election(weight, Text.of(title, f.node(), f.term()), Text.of(why), f.node());
  }

  private static EventText candidate(NarrationContext context, NodeId node, long term) {
    Set<NodeId> rivals = rivals(context, node, term);
    Text title =
        rivals.isEmpty()
            ? Text.of(FactsMsg.BECAME_CANDIDATE, node, term)
            : Text.of(FactsMsg.BECAME_CANDIDATE_TOO, node, term, Wording.of(rivals));
    CauseFinder grounds =
        context
            .grounds()
            .asked()
            .all(Fact.RoleChanged.class, r -> r.term() == term && stands(r, rivals));
    Text why = Text.of(FactsMsg.BECAME_CANDIDATE_WHY);
    VoteRoundView poll = wonPoll(context, node);
    if (poll != null) {
      why = sentences(polled(poll), why);
      grounds.lastHeartbeat(node).promisesFor(poll);
    } else if (context.record().cause() != null) {
      why = sentences(Text.of(FactsMsg.CANDIDATE_TOLD), why);
    }
    if (!rivals.isEmpty()) {
      int voters = context.before().members().voters().size();
      why = sentences(why, Text.of(FactsMsg.CANDIDATE_RIVALS, Quorum.of(voters), voters));
    }
    return EventText.election(Weight.NOTICE, title, why, node).because(grounds);
  }

  private static boolean stands(Fact.RoleChanged f, Set<NodeId> rivals) {
    return f.role() == Role.CANDIDATE && rivals.contains(f.node());
  }

  /** The round of pre-votes that this node has just won. */
  private static @Nullable VoteRoundView wonPoll(NarrationContext context, NodeId node) {
    VoteRoundView round = context.before().elections().roundOf(node);
    if (round == null || round.kind() != MessageKind.POLL) {
      round = context.before().elections().lastRoundOf(node);
    }
    return round != null && round.kind() == MessageKind.POLL && round.hasMajority() ? round : null;
  }

  /** The other candidates in this term that have not lost yet, as far as is known. */
  private static Set<NodeId> rivals(NarrationContext context, NodeId node, long term) {
    Set<NodeId> rivals = new TreeSet<>();
    for (NodeView other : context.before().nodes()) {
      if (other.role() == Role.CANDIDATE && other.term() == term && other.takesPart()) {
        rivals.add(other.node());
      }
    }
    rivals.remove(node);
    return rivals;
  }

  private static EventText follower(NarrationContext context, NodeId node, long term) {
    NodeView was = context.before().node(node).orElse(null);
    Text why = Text.of(FactsMsg.BECAME_FOLLOWER_WHY);
    Role role = was == null ? Role.INACTIVE : was.role();
    Text title =
        switch (role) {
          case LEADER ->
              was != null && was.term() < term
                  ? Text.of(FactsMsg.STALE_LEADER_OVER, node, ledTerm(context, node, was), term)
                  : Text.of(FactsMsg.LEADER_TO_FOLLOWER, node, term);
          case CANDIDATE -> Text.of(FactsMsg.CANDIDATE_TO_FOLLOWER, node, term);
          case PROMOTABLE, PASSIVE -> Text.of(FactsMsg.LEARNER_TO_FOLLOWER, node, term);
          case FOLLOWER, INACTIVE -> Text.of(FactsMsg.BECAME_FOLLOWER, node, term);
        };
    CauseFinder grounds = context.grounds().asked();
    if (role == Role.LEADER || role == Role.CANDIDATE) {
      grounds.electionOf(term);
    }
    return EventText.election(Weight.NORMAL, title, why, node).because(grounds);
  }

  private static long ledTerm(NarrationContext context, NodeId node, NodeView was) {
    NarrationHistory.Told elected =
        context.story().last(Fact.LeaderElected.class, f -> f.node().equals(node));
    return elected != null && elected.fact() instanceof Fact.LeaderElected f
        ? f.term()
        : was.term();
  }

  // Terms

  static EventText term(NarrationContext context, Fact.TermAdvanced f) {
    NodeView was = context.before().node(f.node()).orElse(null);
    NodeView ahead = context.aheadOf(f.node(), f.term());
    VoteRoundView poll = wonPoll(context, f.node());
    Text rule = Text.of(FactsMsg.TERM_ADVANCED_WHY);
    CauseFinder grounds = context.grounds().asked();
    if (ahead != null && ahead.term() == f.term() && ahead.role() == Role.LEADER) {
      return term(
          f,
          sentences(Text.of(FactsMsg.TERM_OF_LEADER, ahead.node()), rule),
          grounds.electionOf(f.term()));
    }
    if (ahead != null && ahead.term() == f.term() && ahead.role() == Role.CANDIDATE) {
      Set<NodeId> candidate = Set.of(ahead.node());
      return term(
          f,
          sentences(Text.of(FactsMsg.TERM_OF_CANDIDATE, ahead.node()), rule),
          grounds.last(Fact.RoleChanged.class, r -> stands(r, candidate)));
    }
    if (ahead == null
        && was != null
        && was.role() == Role.CANDIDATE
        && f.term() == was.term() + 1) {
      return EventText.election(
              Weight.NOTICE,
              Text.of(FactsMsg.TERM_AGAIN, f.node(), f.term(), was.term()),
              Text.of(FactsMsg.TERM_AGAIN_WHY),
              f.node())
          .because(
              grounds.last(Fact.MessageSent.class, s -> asksForVotes(s, f.node(), was.term())));
    }
    if (ahead == null && poll != null) {
      return EventText.election(
              Weight.NORMAL,
              Text.of(FactsMsg.TERM_RAISED, f.node(), f.term()),
              sentences(polled(poll), Text.of(FactsMsg.BECAME_CANDIDATE_WHY)),
              f.node())
          .because(grounds.lastHeartbeat(f.node()).promisesFor(poll));
    }
    return term(f, rule, grounds);
  }

  private static EventText term(Fact.TermAdvanced f, Text why, CauseFinder grounds) {
    return EventText.election(
            Weight.NORMAL, Text.of(FactsMsg.TERM_ADVANCED, f.node(), f.term()), why, f.node())
        .because(grounds);
  }

  private static boolean asksForVotes(Fact.MessageSent s, NodeId candidate, long term) {
    return s.message() == MessageKind.VOTE && s.from().equals(candidate) && s.term() == term;
  }

  private static Text polled(VoteRoundView poll) {
    return Text.of(FactsMsg.CANDIDATE_POLLED, poll.granted().size(), poll.voters(), poll.needed());
  }

  // Leaders

  static EventText elected(NarrationContext context, Fact.LeaderElected f) {
    int voters = context.before().members().voters().size();
    VoteRoundView round = context.before().elections().lastRoundOf(f.node());
    boolean known = round != null && round.kind() == MessageKind.VOTE && round.term() == f.term();
    Text title =
        known && round != null
            ? Text.of(FactsMsg.LEADER_ELECTED_WITH, f.node(), f.term(), Wording.of(round.granted()))
            : Text.of(FactsMsg.LEADER_ELECTED, f.node(), f.term());
    Text why = Text.of(FactsMsg.LEADER_ELECTED_WHY, f.node(), f.term(), Quorum.of(voters), voters);
    Failover failover = failover(context, f.node(), f.term());
    Double ms = failover == null ? null : failover.electedMs();
    if (failover != null && ms != null) {
      why = sentences(Text.of(FactsMsg.ELECTED_AFTER, length(ms), failover.lost()), why);
    }
    CauseFinder grounds =
        context
            .grounds()
            .asked()
            .lossOf(failover == null ? null : failover.lost())
            .all(Fact.MessageAnswered.class, vote -> isVoteFor(vote, f.node(), f.term()));
    return EventText.election(Weight.NOTICE, title, why, f.node()).because(grounds);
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

  private static Duration length(double ms) {
    return Duration.ofMillis(Math.round(ms));
  }

  static EventText ready(NarrationContext context, Fact.LeaderReady f) {
    Text why = Text.of(FactsMsg.LEADER_READY_WHY);
    Failover failover = failover(context, f.node(), f.term());
    Double ms = failover == null ? null : failover.firstCommitMs();
    if (failover != null && ms != null) {
      why = sentences(Text.of(FactsMsg.ELECTED_AFTER, length(ms), failover.lost()), why);
    }
    Text title = Text.of(FactsMsg.LEADER_READY, f.node(), f.term(), f.index());
    return EventText.election(Weight.NOTICE, title, why, f.node())
        .because(context.grounds().electionOf(f.term()));
  }

  static EventText firstWrite(NarrationContext context, Fact.FirstWriteAcknowledged f) {
    Text why = Text.of(FactsMsg.FIRST_WRITE_WHY);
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
                  length(success),
                  failover.lost(),
                  length(detected),
                  length(elected),
                  length(committed))
              : Text.of(FactsMsg.ELECTED_AFTER, length(success), failover.lost());
      why = sentences(after, why);
    }
    CauseFinder grounds =
        context
            .grounds()
            .lossOf(failover == null ? null : failover.lost())
            .electionOf(f.term())
            .last(Fact.LeaderReady.class, r -> r.term() == f.term());
    return EventText.of(
            ClusterEvent.Category.CLIENT,
            Weight.NOTICE,
            Text.of(FactsMsg.FIRST_WRITE, f.leader(), f.term()),
            why,
            Set.of(NodeId.CLIENT, f.leader()))
        .because(grounds);
  }

  static EventText steppedDown(NarrationContext context, Fact.SteppedDown f) {
    Text why = Text.of(FactsMsg.STEPPED_DOWN_WHY);
    Text reason = reasonToStepDown(context, f);
    FaultView fault = depose(context);
    CauseFinder grounds =
        context
            .grounds()
            .asked()
            .asked(fault == null ? null : fault.cause())
            .electionOf(f.term())
            .cutOf(f.node())
            .last(Fact.LeaderElected.class, e -> e.term() > f.term() && !e.node().equals(f.node()));
    return EventText.election(
            Weight.NOTICE,
            Text.of(FactsMsg.STEPPED_DOWN, f.node(), f.term()),
            reason == null ? why : sentences(reason, why),
            f.node())
        .because(grounds);
  }

  /** Why it no longer leads, as far as the facts show; or null. */
  private static @Nullable Text reasonToStepDown(NarrationContext context, Fact.SteppedDown f) {
    Command command = context.cause();
    if (command != null) {
      return Text.of(FactsMsg.STEPPED_DOWN_TOLD, CommandText.of(command).request());
    }
    FaultView fault = depose(context);
    if (fault != null) {
      return Text.of(
          FactsMsg.STEPPED_DOWN_FAULT,
          fault.id(),
          FaultKindNames.noun(fault.kind(), fault.targets()));
    }
    NodeView ahead = context.aheadOf(f.node(), f.term() + 1);
    if (ahead != null) {
      return Text.of(FactsMsg.STEPPED_DOWN_TERM, ahead.node(), ahead.term());
    }
    Topology topology = context.before().topology();
    return topology.running().contains(f.node()) && !topology.reachesQuorum(f.node())
        ? Text.of(
            FactsMsg.STEPPED_DOWN_QUORUM,
            topology.reach(f.node()).size(),
            topology.members().size(),
            topology.quorum())
        : null;
  }

  /** An active fault that makes leaders step down. */
  private static @Nullable FaultView depose(NarrationContext context) {
    for (FaultView fault : context.before().faults()) {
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
