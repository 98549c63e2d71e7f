package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.sentences;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Weight;
import io.lifeboat.console.application.state.LeaderHeardView;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.VoteRoundView;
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
  static EventText polled(NarrationContext context, Fact.MessageSent f) {
    LeaderHeardView heard = context.before().elections().heard().get(f.from());
    long since = heard == null ? 0 : heard.heardAtMicros();
    Group group =
        context.group(Group.Key.of(Group.Kind.ASKED, f.message(), f.from(), f.term(), since));
    if (group.count() == 1) {
      group = group.opening(heard == null ? 0 : context.msSince(since));
    }
    group = group.nodes().contains(f.to()) ? group.newRound(f.to()) : group.with(f.to());
    Set<NodeId> others = others(context, f.from());
    Set<NodeId> asked = group.rounds() > 1 ? others : group.nodes();
    Object whom = asked(asked, others);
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
    Text why =
        Text.of(
            FactsMsg.POLL_SENT_WHY,
            f.from(),
            Quorum.of(voters),
            voters,
            Duration.ofMillis(timeout),
            Duration.ofMillis(2L * timeout));
    CauseFinder grounds =
        context.grounds().lastHeartbeat(f.from()).lossOf(heard == null ? null : heard.leader());
    if (context.before().node(f.from()).map(NodeView::cutOff).orElse(false)) {
      grounds.last(told -> told.links().stream().anyMatch(link -> link.to().equals(f.from())));
    }
    return question(f.from(), group, title, why).because(grounds);
  }

  static EventText askedForVote(NarrationContext context, Fact.MessageSent f) {
    Group group =
        context
            .group(Group.Key.of(Group.Kind.ASKED, f.message(), f.from(), f.term(), 0L))
            .with(f.to());
    Object whom = asked(group.nodes(), others(context, f.from()));
    int voters = context.before().members().voters().size();
    CauseFinder grounds =
        context
            .grounds()
            .last(
                Fact.RoleChanged.class,
                r -> r.role() == Role.CANDIDATE && r.node().equals(f.from()));
    return question(
            f.from(),
            group,
            Text.of(FactsMsg.VOTE_SENT, f.from(), whom, f.term()),
            Text.of(FactsMsg.VOTE_SENT_WHY, Quorum.of(voters), voters))
        .because(grounds);
  }

  private static EventText question(NodeId from, Group group, Text title, Text why) {
    Set<NodeId> nodes = NodeSet.copyOf(group.nodes()).plus(from);
    return EventText.of(Category.ELECTION, Weight.NORMAL, title, why, nodes).in(group);
  }

  private static Set<NodeId> others(NarrationContext context, NodeId node) {
    return NodeSet.copyOf(context.before().members().voters()).minus(node);
  }

  private static Object asked(Set<NodeId> asked, Set<NodeId> others) {
    return others.size() > 1 && NodeSet.copyOf(asked).includes(NodeSet.copyOf(others))
        ? Text.of(FactsMsg.OTHERS)
        : Wording.of(asked);
  }

  /**
   * A node that cannot hear the current leader keeps failing to get pre-votes. This is reported on
   * one line, not for each round.
   */
  static Optional<EventText> lostPoll(NarrationContext context) {
    NodeId asks =
        switch (context.record().fact()) {
          case Fact.MessageSent f -> f.from();
          case Fact.MessageAnswered f -> f.from();
          case Fact.MessageUnanswered f -> f.from();
          default -> null;
        };
    VoteRoundView before = asks == null ? null : context.before().elections().roundOf(asks);
    boolean led = context.after().service().leader() != null;
    if (asks == null
        || before == null
        || before.kind() != MessageKind.POLL
        || !before.canWin()
        || !led) {
      return Optional.empty();
    }
    VoteRoundView running = context.after().elections().roundOf(asks);
    VoteRoundView round =
        running != null && running.sinceMicros() == before.sinceMicros()
            ? running
            : context.after().elections().lastRoundOf(asks);
    VoteRoundView earlier = context.before().elections().lastRoundOf(asks);
    boolean known =
        earlier != null
            && earlier.kind() == MessageKind.POLL
            && earlier.term() == before.term()
            && !earlier.won()
            && !earlier.refused().isEmpty();
    return round == null || round.canWin() || round.refused().isEmpty() || known
        ? Optional.empty()
        : Optional.of(lostPoll(context, round));
  }

  private static EventText lostPoll(NarrationContext context, VoteRoundView round) {
    NodeId asks = round.candidate();
    Set<NodeId> silent = new TreeSet<>(round.silent());
    silent.addAll(round.awaited());
    Text title =
        silent.isEmpty()
            ? Text.of(FactsMsg.POLL_LOST, asks, Wording.of(round.refused()))
            : Text.of(
                FactsMsg.POLL_LOST_SILENT, asks, Wording.of(round.refused()), Wording.of(silent));
    NodeId refused = round.refused().iterator().next();
    Text reason =
        termOrLog(
            context,
            new Fact.MessageAnswered(asks, refused, MessageKind.POLL, round.term(), false));
    Set<NodeId> nodes = new HashSet<>(round.refused());
    nodes.add(asks);
    return EventText.of(
            Category.ELECTION,
            Weight.NOTICE,
            reason == null ? title : sentences(title, reason),
            Text.of(FactsMsg.POLL_LOST_WHY, asks),
            nodes)
        .because(
            context
                .grounds()
                .last(
                    Fact.MessageAnswered.class,
                    a -> a.message() == MessageKind.POLL && a.from().equals(asks)));
  }

  // Responses

  static EventText poll(NarrationContext context, Fact.MessageAnswered f) {
    Text title;
    Text why;
    if (f.granted()) {
      VoteRoundView round = context.after().elections().roundOf(f.from());
      boolean counts = round != null && round.kind() == MessageKind.POLL;
      title =
          counts && round != null
              ? Text.of(
                  FactsMsg.POLL_GRANTED_TALLY,
                  f.from(),
                  f.to(),
                  round.granted().size(),
                  round.needed())
              : Text.of(FactsMsg.POLL_GRANTED, f.from(), f.to());
      why = Text.of(FactsMsg.POLL_GRANTED_WHY, f.from(), f.to());
    } else {
      title = Text.of(FactsMsg.POLL_REFUSED, f.from(), f.to());
      NodeView voter = context.before().node(f.to()).orElse(null);
      Text reason =
          voter != null && voter.role() == Role.LEADER && voter.takesPart()
              ? Text.of(FactsMsg.REFUSED_LEADS, f.from(), f.to(), voter.term())
              : termOrLog(context, f);
      why =
          Text.of(
              FactsMsg.POLL_REFUSED_WHY,
              f.from(),
              reason == null ? Text.of(FactsMsg.REFUSED_POLL_UNKNOWN, f.from(), f.to()) : reason);
    }
    return answer(context, f, title, why, context.grounds());
  }

  static EventText vote(NarrationContext context, Fact.MessageAnswered f) {
    if (f.granted()) {
      VoteRoundView round = context.after().elections().roundOf(f.from());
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
                  round.needed())
              : Text.of(FactsMsg.VOTE_GRANTED, f.from(), f.to(), f.term());
      return answer(context, f, title, Text.of(FactsMsg.VOTE_GRANTED_WHY), context.grounds());
    }
    CauseFinder grounds = context.grounds();
    Text reason = voteRefusedFor(context, f, grounds);
    return answer(
        context,
        f,
        Text.of(FactsMsg.VOTE_REFUSED, f.from(), f.to(), f.term()),
        Text.of(FactsMsg.VOTE_REFUSED_WHY, reason),
        grounds);
  }

  /**
   * Why a vote was refused, judging by the voter's state, or a statement that the reason is
   * unknown.
   */
  private static Text voteRefusedFor(
      NarrationContext context, Fact.MessageAnswered f, CauseFinder grounds) {
    NarrationHistory story = context.story();
    NarrationHistory.Told guarded = story.last(Fact.VoteRefused.class, v -> isGuarded(v, f));
    if (guarded != null && guarded.fact() instanceof Fact.VoteRefused v) {
      return votedFor(v.grantedTo(), f, guarded, grounds);
    }
    NarrationHistory.Told given = story.last(Fact.MessageAnswered.class, a -> isGiven(a, f));
    if (given != null && given.fact() instanceof Fact.MessageAnswered a) {
      return votedFor(a.from(), f, given, grounds);
    }
    NarrationHistory.Told stands = story.last(Fact.RoleChanged.class, r -> stands(r, f));
    if (stands != null) {
      grounds.with(stands);
      return Text.of(FactsMsg.REFUSED_STANDS, f.from(), f.to());
    }
    Text reason = termOrLog(context, f);
    return reason == null ? Text.of(FactsMsg.REFUSED_VOTE_UNKNOWN, f.from(), f.to()) : reason;
  }

  private static Text votedFor(
      NodeId other, Fact.MessageAnswered f, NarrationHistory.Told because, CauseFinder grounds) {
    grounds.with(because);
    return Text.of(FactsMsg.REFUSED_VOTED, f.from(), f.to(), other);
  }

  /** Whether this fact shows that the vote guard rejected the vote. */
  private static boolean isGuarded(Fact.VoteRefused v, Fact.MessageAnswered f) {
    return v.node().equals(f.to()) && v.candidate().equals(f.from()) && v.term() == f.term();
  }

  /** Whether this fact shows that the voter voted for another candidate in this term. */
  private static boolean isGiven(Fact.MessageAnswered a, Fact.MessageAnswered f) {
    return a.message() == MessageKind.VOTE
        && a.to().equals(f.to())
        && a.term() == f.term()
        && a.granted();
  }

  /** Whether this fact shows that the voter is itself a candidate in this term. */
  private static boolean stands(Fact.RoleChanged r, Fact.MessageAnswered f) {
    return r.node().equals(f.to()) && r.role() == Role.CANDIDATE && r.term() == f.term();
  }

  /** Explains a refusal by the voter's later term or longer log; null if it reported neither. */
  private static @Nullable Text termOrLog(NarrationContext context, Fact.MessageAnswered f) {
    NodeView asks = context.before().node(f.from()).orElse(null);
    NodeView voter = context.before().node(f.to()).orElse(null);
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

  private static EventText answer(
      NarrationContext context, Fact.MessageAnswered f, Text title, Text why, CauseFinder grounds) {
    Group group =
        context.group(
            Group.Key.of(
                Group.Kind.REPEATED, f.message(), f.from(), f.to(), f.term(), f.granted()));
    EventText event =
        EventText.election(
            Weight.NORMAL, MessageEvents.repeated(title, group), why, f.from(), f.to());
    return event
        .because(
            grounds.last(
                Fact.MessageSent.class,
                s ->
                    s.message() == f.message()
                        && s.from().equals(f.from())
                        && s.term() == f.term()))
        .in(group);
  }

  // The guard

  static EventText guarded(NarrationContext context, Fact.VoteRefused f) {
    CauseFinder grounds =
        context
            .grounds()
            .last(
                Fact.MessageAnswered.class,
                vote ->
                    ElectionEvents.isVoteFor(vote, f.grantedTo(), f.term())
                        && vote.to().equals(f.node()))
            .last(
                Fact.MessageSent.class,
                s ->
                    s.message() == MessageKind.VOTE
                        && s.from().equals(f.candidate())
                        && s.term() == f.term());
    return EventText.election(
            Weight.NOTICE,
            Text.of(FactsMsg.GUARD_REFUSED, f.node(), f.candidate(), f.term(), f.grantedTo()),
            Text.of(FactsMsg.GUARD_REFUSED_WHY, f.node(), f.candidate(), f.term(), f.grantedTo()),
            f.node(),
            f.candidate())
        .because(grounds);
  }
}
