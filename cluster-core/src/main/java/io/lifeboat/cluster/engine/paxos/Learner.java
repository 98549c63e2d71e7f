package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The learner (PMS §2.3). It tracks the decided slots and fetches missed decrees from other nodes.
 */
final class Learner {
  private static final int BATCH = 256;

  /** Heartbeats wait behind a batch on the same link. */
  private static final int BATCH_BYTES = 32 * 1024;

  private final PaxosDurableState durableState;
  private final Outbox outbox;
  private long targetSlot;
  private @Nullable NodeId source;

  /** At most one for each node. */
  private final Map<NodeId, OpenRequest> fetches = new HashMap<>();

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
    if (durableState.decidedSlot() >= targetSlot) {
      fetches.clear();
    } else if (from != null && fetches.putIfAbsent(from, new OpenRequest()) == null) {
      outbox.send(from, new PaxosMessage.Fetch(durableState.decidedSlot()));
    }
  }

  void onPeerHeard(NodeId peer) {
    OpenRequest open = fetches.get(peer);
    if (open != null) {
      open.onPeerHeard();
    }
  }

  /** Call this once for each heartbeat interval, because a request or its response may be lost. */
  void retryFetch() {
    fetches.values().removeIf(OpenRequest::tick);
    fetch();
  }

  /**
   * A response without news may be a repetition, which must not start a second series of them. It
   * also explains why the open request has no response yet.
   */
  private void continueAfter(long decidedBefore, NodeId from) {
    if (durableState.decidedSlot() > decidedBefore) {
      fetches.remove(from);
      fetch();
    } else {
      fetches.replace(from, new OpenRequest());
    }
  }

  void onFetchResponse(NodeId from, PaxosMessage.Decided answer) {
    long before = durableState.decidedSlot();
    long slot = answer.first();
    for (Decree decree : answer.decrees()) {
      learn(slot++, decree);
    }
    continueAfter(before, from);
  }

  void onFetchResponse(NodeId from, PaxosMessage.State answer) {
    long before = durableState.decidedSlot();
    if (answer.slot() > before) {
      outbox.write(new DiskRecord.Checkpoint(answer.slot(), answer.content()));
      decideFrom(answer.slot());
    }
    continueAfter(before, from);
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
