package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.LeaderContact;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes requests for pre-votes and votes, and their responses. */
final class VoteEvents {
  private VoteEvents() {}

  // Requests

  /** All requests of a candidate belong together, even after several failed rounds. */
  static EventText describePreVoteRequest(NarrationContext context, Fact.MessageSent f) {
    LeaderContact heard = context.before().elections().heard().get(f.from());
    long since = heard == null ? 0 : heard.heardAtMicros();
    FactGroup group =
        context.group(
            FactGroup.Key.of(FactGroup.Kind.ASKED, f.message(), f.from(), f.term(), since));
    if (group.count() == 1) {
      group = group.opening(heard == null ? 0 : context.msSince(since));
    }
    group = group.nodes().contains(f.to()) ? group.newRound(f.to()) : group.with(f.to());
    Set<NodeId> others = otherVoters(context, f.from());
    Set<NodeId> asked = group.rounds() > 1 ? others : group.nodes();
    Object whom = describeRecipients(asked, others);
    Text title =
        heard == null
            ? Text.of(FactsMsg.POLL_SENT_LEADERLESS, f.from(), whom, asked.size())
            : Text.of(
                FactsMsg.POLL_SENT,
                f.from(),
                heard.leader(),
                Duration.ofMillis(group.opening()),
                whom,
                asked.size());
    if (group.rounds() > 1) {
      title = Text.of(FactsMsg.POLL_ROUNDS, title, group.rounds());
    }
    int voters = context.before().members().voters().size();
    int timeout = context.before().electionTimeoutMs();
    Text reason =
        Text.of(
            FactsMsg.POLL_SENT_WHY,
            f.from(),
            Quorum.of(voters),
            voters,
            Duration.ofMillis(timeout),
            Duration.ofMillis(2L * timeout));
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withLastHeartbeat(f.from())
            .withLeaderLoss(heard == null ? null : heard.leader());
    if (context.before().node(f.from()).map(ObservedNode::cutOff).orElse(false)) {
      causeFinder.withLast(
          reported -> reported.links().stream().anyMatch(link -> link.to().equals(f.from())));
    }
    return createRequestEvent(f.from(), group, title, reason).withCauses(causeFinder);
  }

  static EventText describeVoteRequest(NarrationContext context, Fact.MessageSent f) {
    FactGroup group =
        context
            .group(FactGroup.Key.of(FactGroup.Kind.ASKED, f.message(), f.from(), f.term(), 0L))
            .with(f.to());
    Object whom = describeRecipients(group.nodes(), otherVoters(context, f.from()));
    int voters = context.before().members().voters().size();
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withLast(
                Fact.RoleChanged.class,
                r -> r.role() == Role.CANDIDATE && r.node().equals(f.from()));
    return createRequestEvent(
            f.from(),
            group,
            Text.of(FactsMsg.VOTE_SENT, f.from(), whom, f.term()),
            Text.of(FactsMsg.VOTE_SENT_WHY, Quorum.of(voters), voters))
        .withCauses(causeFinder);
  }

  private static EventText createRequestEvent(
      NodeId from, FactGroup group, Text title, Text reason) {
    Set<NodeId> nodes = NodeSet.copyOf(group.nodes()).plus(from);
    return EventText.of(Category.ELECTION, Severity.NORMAL, title, reason, nodes).withGroup(group);
  }

  private static Set<NodeId> otherVoters(NarrationContext context, NodeId node) {
    return NodeSet.copyOf(context.before().members().voters()).minus(node);
  }

  private static Object describeRecipients(Set<NodeId> asked, Set<NodeId> others) {
    return others.size() > 1 && NodeSet.copyOf(asked).includes(NodeSet.copyOf(others))
        ? Text.of(FactsMsg.OTHERS)
        : Wording.of(asked);
  }

  /**
   * A node that cannot hear the current leader keeps failing to get pre-votes. This is reported on
   * one line, not for each round.
   */
  static Optional<EventText> describeFailedPreVote(NarrationContext context) {
    NodeId asks =
        switch (context.record().fact()) {
          case Fact.MessageSent f -> f.from();
          case Fact.MessageAnswered f -> f.from();
          case Fact.MessageUnanswered f -> f.from();
          default -> null;
        };
    VoteRound before = asks == null ? null : context.before().elections().roundOf(asks);
    boolean led = context.after().service().leader() != null;
    if (asks == null
        || before == null
        || before.kind() != MessageKind.POLL
        || !before.canWin()
        || !led) {
      return Optional.empty();
    }
    VoteRound running = context.after().elections().roundOf(asks);
    VoteRound round =
        running != null && running.sinceMicros() == before.sinceMicros()
            ? running
            : context.after().elections().lastRoundOf(asks);
    VoteRound earlier = context.before().elections().lastRoundOf(asks);
    boolean known =
        earlier != null
            && earlier.kind() == MessageKind.POLL
            && earlier.term() == before.term()
            && !earlier.won()
            && !earlier.refused().isEmpty();
    return round == null || round.canWin() || round.refused().isEmpty() || known
        ? Optional.empty()
        : Optional.of(describeFailedPreVote(context, round));
  }

  private static EventText describeFailedPreVote(NarrationContext context, VoteRound round) {
    NodeId asks = round.candidate();
    Set<NodeId> silent = new TreeSet<>(round.nodesWithoutResponse());
    silent.addAll(round.pendingNodes());
    Text title =
        silent.isEmpty()
            ? Text.of(FactsMsg.POLL_LOST, asks, Wording.of(round.refused()))
            : Text.of(
                FactsMsg.POLL_LOST_SILENT, asks, Wording.of(round.refused()), Wording.of(silent));
    NodeId refused = round.refused().iterator().next();
    Text reason =
        termOrLogReason(
            context,
            new Fact.MessageAnswered(asks, refused, MessageKind.POLL, round.term(), false));
    Set<NodeId> nodes = new HashSet<>(round.refused());
    nodes.add(asks);
    return EventText.of(
            Category.ELECTION,
            Severity.NOTICE,
            reason == null ? title : joinSentences(title, reason),
            Text.of(FactsMsg.POLL_LOST_WHY, asks),
            nodes)
        .withCauses(
            context
                .causeFinder()
                .withLast(
                    Fact.MessageAnswered.class,
                    a -> a.message() == MessageKind.POLL && a.from().equals(asks)));
  }

  // Responses

  static EventText describePreVoteResponse(NarrationContext context, Fact.MessageAnswered f) {
    Text title;
    Text explanation;
    if (f.granted()) {
      VoteRound round = context.after().elections().roundOf(f.from());
      boolean counts = round != null && round.kind() == MessageKind.POLL;
      title =
          counts && round != null
              ? Text.of(
                  FactsMsg.POLL_GRANTED_TALLY,
                  f.from(),
                  f.to(),
                  round.granted().size(),
                  round.votesNeeded())
              : Text.of(FactsMsg.POLL_GRANTED, f.from(), f.to());
      explanation = Text.of(FactsMsg.POLL_GRANTED_WHY, f.from(), f.to());
    } else {
      title = Text.of(FactsMsg.POLL_REFUSED, f.from(), f.to());
      ObservedNode voter = context.before().node(f.to()).orElse(null);
      Text reason =
          voter != null && voter.role() == Role.LEADER && voter.canParticipate()
              ? Text.of(FactsMsg.REFUSED_LEADS, f.from(), f.to(), voter.term())
              : termOrLogReason(context, f);
      explanation =
          Text.of(
              FactsMsg.POLL_REFUSED_WHY,
              f.from(),
              reason == null ? Text.of(FactsMsg.REFUSED_POLL_UNKNOWN, f.from(), f.to()) : reason);
    }
    return createResponseEvent(context, f, title, explanation, context.causeFinder());
  }

  static EventText describeVoteResponse(NarrationContext context, Fact.MessageAnswered f) {
    if (f.granted()) {
      VoteRound round = context.after().elections().roundOf(f.from());
      boolean counts =
          round != null && round.kind() == MessageKind.VOTE && round.term() == f.term();
      Text title =
          counts && round != null
              ? Text.of(
                  FactsMsg.VOTE_GRANTED_TALLY,
                  f.from(),
                  f.to(),
                  f.term(),
                  round.granted().size(),
                  round.votesNeeded())
              : Text.of(FactsMsg.VOTE_GRANTED, f.from(), f.to(), f.term());
      return createResponseEvent(
          context, f, title, Text.of(FactsMsg.VOTE_GRANTED_WHY), context.causeFinder());
    }
    CauseFinder causeFinder = context.causeFinder();
    Text reason = refusalReason(context, f, causeFinder);
    return createResponseEvent(
        context,
        f,
        Text.of(FactsMsg.VOTE_REFUSED, f.from(), f.to(), f.term()),
        Text.of(FactsMsg.VOTE_REFUSED_WHY, reason),
        causeFinder);
  }

  /**
   * Why a vote was refused, judging by the voter's state, or a statement that the reason is
   * unknown.
   */
  private static Text refusalReason(
      NarrationContext context, Fact.MessageAnswered f, CauseFinder causeFinder) {
    NarrationHistory narration = context.history();
    NarrationHistory.ReportedEvent guarded =
        narration.last(Fact.VoteRefused.class, v -> isRejectedByGuard(v, f));
    if (guarded != null && guarded.fact() instanceof Fact.VoteRefused v) {
      return describeEarlierVote(v.grantedTo(), f, guarded, causeFinder);
    }
    NarrationHistory.ReportedEvent given =
        narration.last(Fact.MessageAnswered.class, a -> hasVotedForOther(a, f));
    if (given != null && given.fact() instanceof Fact.MessageAnswered a) {
      return describeEarlierVote(a.from(), f, given, causeFinder);
    }
    NarrationHistory.ReportedEvent stands =
        narration.last(Fact.RoleChanged.class, r -> isVoterCandidate(r, f));
    if (stands != null) {
      causeFinder.with(stands);
      return Text.of(FactsMsg.REFUSED_STANDS, f.from(), f.to());
    }
    Text reason = termOrLogReason(context, f);
    return reason == null ? Text.of(FactsMsg.REFUSED_VOTE_UNKNOWN, f.from(), f.to()) : reason;
  }

  private static Text describeEarlierVote(
      NodeId other,
      Fact.MessageAnswered f,
      NarrationHistory.ReportedEvent because,
      CauseFinder causeFinder) {
    causeFinder.with(because);
    return Text.of(FactsMsg.REFUSED_VOTED, f.from(), f.to(), other);
  }

  /** Whether this fact shows that the vote guard rejected the vote. */
  private static boolean isRejectedByGuard(Fact.VoteRefused v, Fact.MessageAnswered f) {
    return v.node().equals(f.to()) && v.candidate().equals(f.from()) && v.term() == f.term();
  }

  /** Whether this fact shows that the voter voted for another candidate in this term. */
  private static boolean hasVotedForOther(Fact.MessageAnswered a, Fact.MessageAnswered f) {
    return a.message() == MessageKind.VOTE
        && a.to().equals(f.to())
        && a.term() == f.term()
        && a.granted();
  }

  /** Whether this fact shows that the voter is itself a candidate in this term. */
  private static boolean isVoterCandidate(Fact.RoleChanged r, Fact.MessageAnswered f) {
    return r.node().equals(f.to()) && r.role() == Role.CANDIDATE && r.term() == f.term();
  }

  /** Explains a refusal by the voter's later term or longer log; null if it reported neither. */
  private static @Nullable Text termOrLogReason(NarrationContext context, Fact.MessageAnswered f) {
    ObservedNode asks = context.before().node(f.from()).orElse(null);
    ObservedNode voter = context.before().node(f.to()).orElse(null);
    if (asks == null || voter == null) {
      return null;
    }
    if (voter.term() > f.term()) {
      return Text.of(FactsMsg.REFUSED_TERM, f.from(), f.to(), voter.term(), f.term());
    }
    return voter.lastLogIndex() > asks.lastLogIndex()
        ? Text.of(FactsMsg.REFUSED_LOG, f.from(), f.to(), voter.lastLogIndex(), asks.lastLogIndex())
        : null;
  }

  private static EventText createResponseEvent(
      NarrationContext context,
      Fact.MessageAnswered f,
      Text title,
      Text reason,
      CauseFinder causeFinder) {
    // A merged event has the time of its first fact, so only equal tallies may be merged.
    FactGroup group = context.group(FactGroup.Key.of(FactGroup.Kind.REPEATED, title, f.term()));
    EventText event =
        EventText.election(
            Severity.NORMAL, MessageEvents.withRepeatCount(title, group), reason, f.from(), f.to());
    return event
        .withCauses(
            causeFinder.withLast(
                Fact.MessageSent.class,
                s ->
                    s.message() == f.message()
                        && s.from().equals(f.from())
                        && s.term() == f.term()))
        .withGroup(group);
  }

  // The guard

  static EventText describeGuardRejection(NarrationContext context, Fact.VoteRefused f) {
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withLast(
                Fact.MessageAnswered.class,
                vote ->
                    ElectionEvents.isVoteFor(vote, f.grantedTo(), f.term())
                        && vote.to().equals(f.node()))
            .withLast(
                Fact.MessageSent.class,
                s ->
                    s.message() == MessageKind.VOTE
                        && s.from().equals(f.candidate())
                        && s.term() == f.term());
    return EventText.election(
            Severity.NOTICE,
            Text.of(FactsMsg.GUARD_REFUSED, f.node(), f.candidate(), f.term(), f.grantedTo()),
            Text.of(FactsMsg.GUARD_REFUSED_WHY, f.node(), f.candidate(), f.term(), f.grantedTo()),
            f.node(),
            f.candidate())
        .withCauses(causeFinder);
  }
}
