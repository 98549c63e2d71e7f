package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Lets a wiped node vote again. Every majority that has counted one of its lost promises or votes,
 * or that still may, must remain valid. The node therefore asks in two rounds.
 *
 * <ol>
 *   <li><b>Every other member</b> must answer, except those that had no process at the wipe. A
 *       proposer may still be collecting a majority that no other node knows of. It wrote its own
 *       promise or vote before it asked, so its answer contains them.
 *   <li>Then <b>enough voters to meet every majority</b> must answer. They cover the proposers that
 *       have lost their memory too. Such a proposer counts nothing after the first round, which is
 *       why the second one must start later.
 * </ol>
 *
 * <p>The node fetches all slots that any answer calls decided. It adopts the highest promise and,
 * for each later slot, the vote with the highest ballot. Reporting a real proposal that it never
 * accepted is harmless, because phase 1 takes the highest one (PMS §2.2, P2c).
 */
final class Rejoin {
  private static final int EVERY_MEMBER = 1;
  private static final int ENOUGH_VOTERS = 2;

  private final PaxosDurableState durableState;
  private final Learner learner;
  private final Outbox outbox;
  private final int votersNeeded;
  private final Set<NodeId> awaited;
  private final Set<NodeId> voters = new HashSet<>();
  private final NavigableMap<Long, Vote> votes = new TreeMap<>();
  private Ballot promised = Ballot.NONE;
  private long decidedSlot;

  Rejoin(
      NodeId self,
      List<NodeId> members,
      DiskRecord.Wiped wiped,
      PaxosDurableState durableState,
      Learner learner,
      Outbox outbox) {
    this.durableState = durableState;
    this.learner = learner;
    this.outbox = outbox;
    this.votersNeeded = Quorum.blockingSize(members.size());
    this.awaited = new HashSet<>(members);
    awaited.remove(self);
    wiped.stopped().forEach(awaited::remove);
    // A restart has lost the answers so far, and late ones could mix up the order of the rounds.
    outbox.write(new DiskRecord.Wiped(wiped.incarnation() + 1, wiped.stopped()));
  }

  /** Asks all members. After the second round, their answers show where to fetch decrees. */
  void sendRequests() {
    outbox.broadcast(
        new PaxosMessage.RejoinRequest(
            durableState.incarnation(), awaited.isEmpty() ? ENOUGH_VOTERS : EVERY_MEMBER));
  }

  void onResponse(NodeId from, PaxosMessage.RejoinResponse answer) {
    if (answer.incarnation() != durableState.incarnation()) {
      return;
    }
    learner.catchUp(from, answer.decided());
    if (answer.isVoter() && voters.size() < votersNeeded) {
      merge(answer);
      if (answer.round() == ENOUGH_VOTERS) {
        voters.add(from);
      }
    }
    if (awaited.remove(from) && awaited.isEmpty()) {
      sendRequests();
    }
  }

  private void merge(PaxosMessage.RejoinResponse answer) {
    promised = Ballot.max(promised, answer.promised());
    decidedSlot = Math.max(decidedSlot, answer.decided());
    answer.votes().forEach((slot, vote) -> votes.merge(slot, vote, Vote::higher));
  }

  boolean lacksAnswers() {
    return voters.size() < votersNeeded;
  }

  /** Stores the promise and the votes if all is known. Returns whether the node may vote now. */
  boolean tryFinish() {
    if (lacksAnswers() || durableState.decidedSlot() < decidedSlot) {
      return false;
    }
    votes
        .tailMap(durableState.decidedSlot(), false)
        .forEach(
            (slot, vote) -> outbox.write(new DiskRecord.Voted(slot, vote.ballot(), vote.decree())));
    outbox.write(new DiskRecord.Promised(promised));
    outbox.write(new DiskRecord.Rejoined(durableState.incarnation()));
    return true;
  }
}
