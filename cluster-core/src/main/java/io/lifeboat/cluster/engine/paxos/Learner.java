package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The learner (PMS §2.3). It tracks the decided slots and fetches missed decrees from other nodes.
 */
final class Learner {
  private static final int BATCH = 256;
  private static final int BATCH_BYTES = 256 * 1024;

  private final PaxosDurableState durableState;
  private final Outbox outbox;
  private long targetSlot;
  private @Nullable NodeId source;
  private boolean asked;

  Learner(PaxosDurableState durableState, Outbox outbox) {
    this.durableState = durableState;
    this.outbox = outbox;
  }

  /** The last slot up to which all decrees are known. */
  long decidedSlot() {
    return durableState.decidedSlot();
  }

  /** Records the decided decree of a slot. Earlier slots may still be missing. */
  void learn(long slot, Decree decree) {
    if (slot <= durableState.decidedSlot()) {
      return;
    }
    Vote vote = durableState.votes().get(slot);
    boolean isNext = slot == durableState.decidedSlot() + 1;
    if (!isNext || vote == null || !vote.decree().equals(decree)) {
      outbox.write(new DiskRecord.Learned(slot, decree));
    }
    if (isNext) {
      decideFrom(slot);
    }
  }

  /** Marks this slot as decided, together with the known slots that directly follow it. */
  private void decideFrom(long slot) {
    long last = slot;
    while (durableState.decree(last + 1) != null) {
      last++;
    }
    outbox.write(new DiskRecord.DecidedUpTo(last));
  }

  /**
   * Handles a leader's decided slot. A vote in that leader's ballot identifies the decree, because
   * a ballot has one proposal per slot, and a leader announces only those that a majority has
   * accepted. Other decrees are fetched.
   */
  void onLeaderProgress(NodeId leader, Ballot ballot, long leaderDecided) {
    while (durableState.decidedSlot() < leaderDecided) {
      long next = durableState.decidedSlot() + 1;
      Vote vote = durableState.votes().get(next);
      if (vote == null || !vote.ballot().equals(ballot)) {
        catchUp(leader, leaderDecided);
        return;
      }
      learn(next, vote.decree());
    }
  }

  /** Fetches decrees from a node that knows more of them. */
  void catchUp(NodeId from, long upTo) {
    if (upTo > durableState.decidedSlot()) {
      targetSlot = Math.max(targetSlot, upTo);
      source = from;
      fetch();
    }
  }

  private void fetch() {
    NodeId from = source;
    if (from != null && !asked && durableState.decidedSlot() < targetSlot) {
      asked = true;
      outbox.send(from, new PaxosMessage.Fetch(durableState.decidedSlot()));
    }
  }

  /** Retries, because the request or its response may be lost. */
  void retryFetch() {
    asked = false;
    fetch();
  }

  void onFetchResponse(PaxosMessage.Decided answer) {
    long slot = answer.first();
    for (Decree decree : answer.decrees()) {
      learn(slot++, decree);
    }
    retryFetch();
  }

  void onFetchResponse(PaxosMessage.State answer) {
    if (answer.slot() > durableState.decidedSlot()) {
      outbox.write(new DiskRecord.Checkpoint(answer.slot(), answer.content()));
      decideFrom(answer.slot());
    }
    retryFetch();
  }

  /** Answers another learner. */
  void onFetchRequest(NodeId node, long after) {
    if (after >= durableState.decidedSlot()) {
      return;
    }
    List<Decree> decrees = new ArrayList<>();
    int bytes = 0;
    for (long slot = after + 1; slot <= durableState.decidedSlot(); slot++) {
      Decree decree = durableState.decree(slot);
      if (decree == null) {
        outbox.sendState(node);
        return;
      }
      decrees.add(decree);
      bytes += decree.size();
      if (decrees.size() == BATCH || bytes >= BATCH_BYTES) {
        break;
      }
    }
    outbox.send(node, new PaxosMessage.Decided(after + 1, decrees));
  }
}
