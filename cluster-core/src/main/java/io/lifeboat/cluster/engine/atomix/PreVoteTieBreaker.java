package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.protocol.PollRequest;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Prevents followers that lose their leader at almost the same time from becoming candidates
 * together. They would split the votes and wait for another election timeout (Raft §5.2, split
 * vote). Pre-votes reveal this early. Of the nodes that request pre-votes at the same time, the one
 * with the most complete log continues, and among equal logs the one with the lowest name. A node
 * that received a request but has not sent its own yields for the moment.
 *
 * <p>This affects only which node asks for votes, never a vote itself. A node yields to the same
 * node only once until it hears from a leader again, so a node that can never win does not block
 * it.
 */
final class PreVoteTieBreaker {
  private final NodeId self;
  private final LongSupplier nanoTime;
  private final long windowNanos;
  private final Set<NodeId> gaveWayTo = new HashSet<>();
  private @Nullable PollRequest rival;
  private long rivalAt;
  private @Nullable NodeId candidate;
  private long candidateAt;
  private boolean givesWay;
  private long givesWaySince;
  private boolean hasAsked;
  private long askedSince;

  /**
   * @param window how long the request of another node counts: half an election timeout
   */
  PreVoteTieBreaker(NodeId self, LongSupplier nanoTime, Duration window) {
    this.self = self;
    this.nanoTime = nanoTime;
    this.windowNanos = window.toNanos();
  }

  /** Another node asks for a pre-vote. Callable from any thread. */
  synchronized void onPreVoteRequest(PollRequest request) {
    NodeId node = new NodeId(request.candidate().id());
    if (node.equals(self) || gaveWayTo.contains(node)) {
      return;
    }
    PollRequest known = rival;
    if (known == null || !isRecent(rivalAt) || isBefore(request, known)) {
      rival = request;
      rivalAt = nanoTime.getAsLong();
    }
  }

  /** Another node asks for a vote. It has won its pre-votes and will probably lead soon. */
  synchronized void onVoteRequest(NodeId node) {
    if (!node.equals(self) && !gaveWayTo.contains(node)) {
      candidate = node;
      candidateAt = nanoTime.getAsLong();
    }
  }

  /**
   * Whether this node yields to another one. Called before each request for a pre-vote, and again
   * when it is granted. Callable from any thread.
   */
  synchronized boolean shouldYield(PollRequest own) {
    if (givesWay && isCurrentRound(givesWaySince)) {
      return true; // all requests of a round have the same result
    }
    NodeId first = preferredCandidate(own);
    if (first != null) {
      givesWay = true;
      givesWaySince = nanoTime.getAsLong();
      gaveWayTo.add(first);
      rival = null;
      candidate = null;
      return true;
    }
    if (!hasAsked || !isCurrentRound(askedSince)) {
      hasAsked = true;
      askedSince = nanoTime.getAsLong();
    }
    givesWay = false;
    return false;
  }

  private @Nullable NodeId preferredCandidate(PollRequest own) {
    if (candidate != null && isRecent(candidateAt)) {
      return candidate;
    }
    PollRequest other = rival;
    return other != null
            && isRecent(rivalAt)
            && other.term() >= own.term()
            && hasPrecedence(other, own)
        ? new NodeId(other.candidate().id())
        : null;
  }

  /**
   * Whether the other node takes precedence. The name decides only when both nodes have requested
   * pre-votes; a node that has not done so yields.
   */
  private boolean hasPrecedence(PollRequest other, PollRequest own) {
    boolean bothAsked = hasAsked && isCurrentRound(askedSince);
    return isBefore(other, own) || (!bothAsked && compareLogs(other, own) == 0);
  }

  /** Records that a leader was heard from. Callable from any thread. */
  synchronized void onLeaderMessage() {
    gaveWayTo.clear();
    rival = null;
    candidate = null;
    givesWay = false;
    hasAsked = false;
  }

  private static boolean isBefore(PollRequest first, PollRequest second) {
    int logs = compareLogs(first, second);
    return logs > 0 || (logs == 0 && first.candidate().id().compareTo(second.candidate().id()) < 0);
  }

  /**
   * A late response still belongs to this round, because the next one starts at least an election
   * timeout later.
   */
  private boolean isCurrentRound(long since) {
    return nanoTime.getAsLong() - since < 2 * windowNanos;
  }

  private boolean isRecent(long since) {
    return nanoTime.getAsLong() - since < windowNanos;
  }

  /** Positive if the first log is more complete (Raft §5.4.1). */
  private static int compareLogs(PollRequest first, PollRequest second) {
    return first.lastLogTerm() == second.lastLogTerm()
        ? Long.compare(first.lastLogIndex(), second.lastLogIndex())
        : Long.compare(first.lastLogTerm(), second.lastLogTerm());
  }
}
