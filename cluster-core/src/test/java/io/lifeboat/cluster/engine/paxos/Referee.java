package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Watches what acceptors write, so a slot that is decided twice is seen even if nobody learns of
 * it, and what replicas apply.
 */
final class Referee {
  private final int majority;
  private final Map<Proposal, Decree> proposals = new HashMap<>();
  private final Map<Proposal, Set<NodeId>> votes = new HashMap<>();
  private final Map<Long, Decree> decided = new HashMap<>();
  private final Map<Long, Ballot> decidedIn = new HashMap<>();
  private final Map<NodeId, Ballot> lastVotes = new HashMap<>();
  private final Map<Ballot, Long> announced = new HashMap<>();

  private final Set<NodeId> rejoining = new HashSet<>();

  /** The votes that are still on a disk. */
  private final Map<Proposal, Set<NodeId>> keptVotes = new HashMap<>();

  /**
   * Decrees with a majority only if wiped votes count. They are decided once a node says so, and
   * may be replaced until then.
   */
  private final Map<Long, Set<Decree>> possible = new HashMap<>();

  private final Set<Promised> promises = new HashSet<>();

  private record Promised(NodeId acceptor, Ballot ballot, long incarnation) {}

  private record Proposal(long slot, Ballot ballot) {}

  Referee(int members) {
    this.majority = members / 2 + 1;
  }

  int decided() {
    return decided.size();
  }

  void wiped(NodeId node, boolean rejoins) {
    keptVotes.values().forEach(voters -> voters.remove(node));
    if (rejoins) {
      rejoining.add(node);
    }
  }

  boolean isRejoining(NodeId node) {
    return rejoining.contains(node);
  }

  void wrote(NodeId node, DiskRecord written) {
    if (written instanceof DiskRecord.Rejoined) {
      rejoining.remove(node);
    } else if (written instanceof DiskRecord.Voted(long slot, Ballot ballot, Decree decree)
        && !isRejoining(node)) {
      // Two decrees follow from this only in very rare schedules, so the cause itself is refused.
      if (ballot.isBelow(lastVotes.merge(node, ballot, Ballot::max))) {
        throw new BrokenRuleException(node + " accepted ballot " + ballot + " after a higher one");
      }
      Proposal proposal = new Proposal(slot, ballot);
      Decree before = proposals.putIfAbsent(proposal, decree);
      if (before != null && !before.equals(decree)) {
        throw new BrokenRuleException("ballot " + ballot + " has two decrees for slot " + slot);
      }
      if (count(votes, proposal, node) >= majority) {
        possible.computeIfAbsent(slot, each -> new HashSet<>()).add(decree);
      }
      if (count(keptVotes, proposal, node) >= majority) {
        decide(slot, decree);
        decidedIn.putIfAbsent(slot, ballot);
      }
    }
  }

  private static int count(Map<Proposal, Set<NodeId>> votes, Proposal proposal, NodeId voter) {
    Set<NodeId> voters = votes.computeIfAbsent(proposal, each -> new HashSet<>());
    voters.add(voter);
    return voters.size();
  }

  /** Whether a node is right to call this decree decided. */
  private boolean confirm(long slot, Decree decree) {
    if (possible.getOrDefault(slot, Set.of()).contains(decree)) {
      decide(slot, decree);
    }
    return decree.equals(decided.get(slot));
  }

  /** Judges a message when it is sent, because few wrong ones arrive where they do harm. */
  void sent(NodeId from, PaxosMessage message) {
    if (message instanceof PaxosMessage.Promise promise) {
      promises.add(new Promised(from, promise.ballot(), promise.incarnation()));
    } else if (message instanceof PaxosMessage.Heartbeat heartbeat) {
      announces(heartbeat.ballot(), heartbeat.decided());
    } else if (message instanceof PaxosMessage.Accept accept) {
      announces(accept.ballot(), accept.decided());
      proposes(accept);
    }
  }

  /** A node that has rejoined must keep each earlier promise on which a proposer still relies. */
  void rejoined(NodeId id, PaxosNode node, PaxosNode other) {
    Ballot ballot = other.ballot();
    if ((other.role() == Role.CANDIDATE || other.role() == Role.LEADER)
        && promises.contains(new Promised(id, ballot, other.memory().incarnation()))
        && node.ballot().isBelow(ballot)) {
      throw new BrokenRuleException(id + " has forgotten its promise for ballot " + ballot);
    }
  }

  /** Every ballot above the one that decided a slot must propose the same decree (P2b). */
  private void proposes(PaxosMessage.Accept accept) {
    Ballot decisive = decidedIn.get(accept.slot());
    if (decisive != null
        && decisive.isBelow(accept.ballot())
        && !accept.decree().equals(decided.get(accept.slot()))) {
      throw new BrokenRuleException(
          "ballot " + accept.ballot() + " proposed another decree for slot " + accept.slot());
    }
  }

  private void announces(Ballot ballot, long upTo) {
    for (long slot = announced.getOrDefault(ballot, 0L) + 1; slot <= upTo; slot++) {
      Decree proposed = proposals.get(new Proposal(slot, ballot));
      if (proposed != null && !confirm(slot, proposed)) {
        throw new BrokenRuleException(
            "ballot " + ballot + " announced slot " + slot + ", where its proposal is not decided");
      }
    }
    announced.merge(ballot, upTo, Math::max);
  }

  private void decide(long slot, Decree decree) {
    Decree before = decided.putIfAbsent(slot, decree);
    if (before != null && !before.equals(decree)) {
      throw new BrokenRuleException("slot " + slot + " was decided twice");
    }
  }

  void applied(NodeId node, Effects.Slot slot) {
    if (!confirm(slot.number(), slot.decree())) {
      throw new BrokenRuleException(node + " applied in slot " + slot + " what was not decided");
    }
  }
}
