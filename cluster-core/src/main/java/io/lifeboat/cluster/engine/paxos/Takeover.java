package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The proposer's side of phase 1 (PMS §2.2 and §3). Collects promises and derives the required
 * proposals from a majority.
 */
class Takeover {
  private final Map<NodeId, PaxosMessage.Promise> promises = new HashMap<>();

  void add(NodeId from, PaxosMessage.Promise promise) {
    promises.put(from, promise);
  }

  int count() {
    return promises.size();
  }

  boolean hasPromised(NodeId node) {
    return promises.containsKey(node);
  }

  /**
   * The slot up to which everything is decided, according to the acceptors and the proposer.
   *
   * @param own the proposer's current decided slot. It may have advanced since the first request,
   *     and acceptors that were asked again omit votes for the slots that the proposer knew by then
   */
  long decidedSlot(long own) {
    return Math.max(own, highestReportedSlot());
  }

  private long highestReportedSlot() {
    return promises.values().stream().mapToLong(PaxosMessage.Promise::decided).max().orElse(0);
  }

  /** The acceptor that knows the most decrees. */
  @Nullable NodeId mostUpToDateAcceptor() {
    long most = highestReportedSlot();
    return promises.entrySet().stream()
        .filter(each -> each.getValue().decided() == most)
        .map(Map.Entry::getKey)
        .min(NodeId::compareTo)
        .orElse(null);
  }

  /**
   * The proposals for the open slots. Each is the accepted decree with the highest ballot, because
   * it may be decided. Gaps get a no-op (PMS §3).
   */
  NavigableMap<Long, Decree> proposals(long decided) {
    long first = decided + 1;
    NavigableMap<Long, Vote> highest = new TreeMap<>();
    for (PaxosMessage.Promise promise : promises.values()) {
      promise
          .votes()
          .tailMap(first, true)
          .forEach((slot, vote) -> highest.merge(slot, vote, this::selectVote));
    }
    NavigableMap<Long, Decree> proposals = new TreeMap<>();
    if (!highest.isEmpty()) {
      for (long slot = first; slot <= highest.lastKey(); slot++) {
        Vote vote = highest.get(slot);
        if (vote != null) {
          proposals.put(slot, vote.decree());
        } else {
          fillWithNoOp(slot, proposals);
        }
      }
    }
    return proposals;
  }

  /** The promises so far, by acceptor. */
  Map<NodeId, PaxosMessage.Promise> promises() {
    return new TreeMap<>(promises);
  }

  Vote selectVote(Vote one, Vote other) {
    return Vote.higher(one, other);
  }

  void fillWithNoOp(long hole, NavigableMap<Long, Decree> proposals) {
    proposals.put(hole, Decree.NOTHING);
  }
}
