package io.lifeboat.cluster.stepping;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.cluster.network.MessageGate;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Follows the elections in the facts, and collects their events during a pause. Thread-safe. */
final class ElectionWatch {
  private static final int MAX_UNTOLD = 64;

  private final StepWords words;
  private final IntSupplier quorum;
  private final Map<NodeId, Round> rounds = new HashMap<>();
  private final Deque<Untold> untold = new ArrayDeque<>();
  private boolean isCollecting;

  /** A node's open requests for pre-votes or votes, and who has granted them. */
  private record Round(MessageKind kind, long term, Set<NodeId> granted) {}

  private record Untold(NodeId node, Fact.ClockStepped step) {}

  ElectionWatch(StepWords words, IntSupplier quorum) {
    this.words = words;
    this.quorum = quorum;
  }

  synchronized void setCollecting(boolean collecting) {
    isCollecting = collecting;
    untold.clear();
  }

  /** Call this with every fact, on the thread that reports it. */
  void onFact(Fact fact) {
    switch (fact) {
      case Fact.ElectionTimer f when f.ranOut() -> onTimer(f.node());
      case Fact.MessageSent f when isRequestOfElection(f.message()) -> onAsked(f);
      case Fact.MessageAnswered f -> onAnswered(f);
      case Fact.LeaderElected f -> onElected(f);
      case Fact.LeaderReady f -> add(f.node(), StepEvent.READY, words.ready().of(f.node()));
      case Fact.SteppedDown f ->
          add(f.node(), StepEvent.STEPPED_DOWN, Explanation.STEP_STEPPED_DOWN.of(f.node()));
      case Fact.NodeKilled f -> endRound(f.node());
      case Fact.NodeStopped f -> endRound(f.node());
      default -> {
        // No step ends with it.
      }
    }
  }

  private static boolean isRequestOfElection(MessageKind kind) {
    return kind == MessageKind.POLL || kind == MessageKind.VOTE;
  }

  private synchronized void endRound(NodeId node) {
    rounds.remove(node);
  }

  private synchronized void onTimer(NodeId node) {
    endRound(node);
    add(node, StepEvent.TIMER, Explanation.STEP_TIMER.of(node));
  }

  private synchronized void onAsked(Fact.MessageSent request) {
    NodeId node = request.from();
    if (roundOf(node, request.message(), request.term()) != null) {
      return;
    }
    rounds.put(node, new Round(request.message(), request.term(), new HashSet<>(List.of(node))));
    if (request.message() == MessageKind.POLL) {
      forget(node, StepEvent.TIMER);
      add(node, StepEvent.TIMER, words.polls().of(node));
    } else {
      forget(node, StepEvent.PRE_VOTE);
      add(node, StepEvent.CANDIDATE, words.candidate().of(node, request.term()));
    }
  }

  private synchronized void onAnswered(Fact.MessageAnswered answer) {
    Round round = roundOf(answer.from(), answer.message(), answer.term());
    if (round == null || (answer.granted() && !round.granted().add(answer.to()))) {
      return;
    }
    boolean isVote = round.kind() == MessageKind.VOTE;
    Explanation granted = isVote ? words.vote() : words.preVote();
    Explanation refused = isVote ? words.noVote() : words.noPreVote();
    add(
        answer.from(),
        isVote ? StepEvent.VOTE : StepEvent.PRE_VOTE,
        (answer.granted() ? granted : refused)
            .of(answer.to(), answer.from(), round.granted().size(), quorum.getAsInt()));
  }

  private synchronized void onElected(Fact.LeaderElected leader) {
    endRound(leader.node());
    forget(leader.node(), StepEvent.VOTE);
    add(leader.node(), StepEvent.ELECTED, words.elected().of(leader.node(), leader.term()));
  }

  private @Nullable Round roundOf(NodeId node, MessageKind kind, long term) {
    Round round = rounds.get(node);
    return round != null && round.kind() == kind && round.term() == term ? round : null;
  }

  private synchronized void add(NodeId node, StepEvent event, Phrase explanation) {
    if (isCollecting && untold.size() < MAX_UNTOLD) {
      untold.add(new Untold(node, new Fact.ClockStepped(event, explanation)));
    }
  }

  /** An event is not told if the same moment brings the one that it leads to. */
  private void forget(NodeId node, StepEvent event) {
    untold.removeIf(each -> each.node().equals(node) && each.step().event() == event);
  }

  /** Takes the oldest event that has not been told. */
  synchronized Optional<Fact.ClockStepped> next() {
    return Optional.ofNullable(untold.poll()).map(Untold::step);
  }

  /** Whether the message is a request of a round that is still open. */
  synchronized boolean isAbout(MessageGate.Held message) {
    Round round = rounds.get(message.link().from());
    return round != null && round.kind() == message.kind() && !message.isResponse();
  }
}
