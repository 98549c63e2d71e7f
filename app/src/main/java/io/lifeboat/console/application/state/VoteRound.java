package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Quorum;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One round in which a node asks the others for pre-votes or votes. Another request to the same
 * node, or one of another kind or term, starts the next round.
 *
 * @param kind {@link MessageKind#POLL} or {@link MessageKind#VOTE}
 * @param voters the number of voters, including the candidate
 * @param asked the nodes that it asked, except itself
 * @param granted the nodes that agreed, including itself
 * @param refused the nodes that refused
 * @param unanswered the nodes without a response in time
 * @param late responses after the end of the round, which have no effect
 * @param endedAtMicros when the round ended, or null while it is in progress
 * @param won whether it got enough pre-votes or votes
 */
public record VoteRound(
    NodeId candidate,
    MessageKind kind,
    long term,
    int voters,
    long sinceMicros,
    Set<NodeId> asked,
    Set<NodeId> granted,
    Set<NodeId> refused,
    Set<NodeId> unanswered,
    Map<NodeId, Boolean> late,
    @Nullable Long endedAtMicros,
    boolean won) {

  public VoteRound {
    asked = NodeSet.copyOf(asked);
    granted = NodeSet.copyOf(granted);
    refused = NodeSet.copyOf(refused);
    unanswered = NodeSet.copyOf(unanswered);
    late = NodeMap.copyOf(late);
  }

  public static VoteRound start(
      NodeId candidate, MessageKind kind, long term, int voters, NodeId asked, long atMicros) {
    return new VoteRound(
        candidate,
        kind,
        term,
        voters,
        atMicros,
        Set.of(asked),
        Set.of(candidate),
        Set.of(),
        Set.of(),
        Map.of(),
        null,
        false);
  }

  public boolean continuesWith(MessageKind nextKind, long nextTerm, NodeId nextAsked) {
    return matches(nextKind, nextTerm) && !asked.contains(nextAsked);
  }

  private boolean matches(MessageKind someKind, long someTerm) {
    return kind == someKind && term == someTerm;
  }

  /** Whether it sent this request to this node. */
  public boolean hasRequested(MessageKind someKind, long someTerm, NodeId node) {
    return matches(someKind, someTerm) && asked.contains(node);
  }

  public VoteRound withRequest(NodeId node) {
    return with(draft -> draft.asked = plus(asked, node));
  }

  /** Adds a response, if it belongs to this round. */
  public VoteRound withResponse(MessageKind ofKind, long ofTerm, NodeId node, boolean yes) {
    if (!hasRequested(ofKind, ofTerm, node)) {
      return this;
    }
    return yes
        ? with(draft -> draft.granted = plus(granted, node))
        : with(draft -> draft.refused = plus(refused, node));
  }

  public VoteRound withUnanswered(MessageKind ofKind, long ofTerm, NodeId node) {
    return hasRequested(ofKind, ofTerm, node)
        ? with(draft -> draft.unanswered = plus(unanswered, node))
        : this;
  }

  public VoteRound withResult(long atMicros, boolean asWon) {
    return with(draft -> {
      draft.endedAtMicros = atMicros;
      draft.won = asWon;
    });
  }

  /** Adds a response after the end of the round. Only the first one of a node counts. */
  public VoteRound withLateResponse(NodeId node, boolean yes) {
    if (granted.contains(node) || refused.contains(node) || late.containsKey(node)) {
      return this;
    }
    return with(draft -> draft.late = NodeMap.copyOf(late).with(node, yes));
  }

  private VoteRound with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return new VoteRound(
        candidate,
        kind,
        term,
        voters,
        sinceMicros,
        draft.asked,
        draft.granted,
        draft.refused,
        draft.unanswered,
        draft.late,
        draft.endedAtMicros,
        draft.won);
  }

  /** The mutable part of a round. */
  private static final class Draft {
    private Set<NodeId> asked;
    private Set<NodeId> granted;
    private Set<NodeId> refused;
    private Set<NodeId> unanswered;
    private Map<NodeId, Boolean> late;
    private @Nullable Long endedAtMicros;
    private boolean won;

    Draft(VoteRound round) {
      asked = round.asked;
      granted = round.granted;
      refused = round.refused;
      unanswered = round.unanswered;
      late = round.late;
      endedAtMicros = round.endedAtMicros;
      won = round.won;
    }
  }

  private static Set<NodeId> plus(Set<NodeId> set, NodeId node) {
    return NodeSet.copyOf(set).plus(node);
  }

  /** The nodes that gave this response after the end of the round. */
  public Set<NodeId> late(boolean yes) {
    Set<NodeId> nodes = new TreeSet<>(late.keySet());
    nodes.removeIf(node -> Boolean.TRUE.equals(late.get(node)) != yes);
    return nodes;
  }

  /** The nodes without any response, as far as is known. */
  public Set<NodeId> nodesWithoutResponse() {
    Set<NodeId> nodes = new TreeSet<>(unanswered);
    nodes.removeAll(late.keySet());
    return nodes;
  }

  public boolean isRunning() {
    return endedAtMicros == null;
  }

  public boolean endedSince(long micros) {
    return endedAtMicros != null && endedAtMicros >= micros;
  }

  /** How many votes it needs, including its own. */
  public int votesNeeded() {
    return Quorum.of(voters);
  }

  public boolean hasMajority() {
    return granted.size() >= votesNeeded();
  }

  /** The nodes that were asked and may still respond in time. */
  public Set<NodeId> pendingNodes() {
    Set<NodeId> open = new TreeSet<>(asked);
    open.removeAll(granted);
    open.removeAll(refused);
    open.removeAll(unanswered);
    return open;
  }

  /** Whether it has won, or can still win with the missing responses. */
  public boolean canWin() {
    boolean stillOpen = isRunning() && voters - refused.size() - unanswered.size() >= votesNeeded();
    return won || hasMajority() || stillOpen;
  }
}
