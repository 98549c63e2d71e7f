package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reports what a node does as facts, with the ballot number as the term: a ballot has one proposer,
 * as a term has one leader. Runs on the node's thread.
 */
final class PaxosNodeMonitor {
  private static final int MAX_SLOTS_REPORTED = 4_096;

  private final NodeId self;
  private final PaxosNode node;
  private final FactSink facts;
  private final LeaderListener leaders;
  private final SlotFacts slots;
  private Fact.@Nullable Slots end;
  private Role role = Role.INACTIVE;
  private long term;
  private long leadingBallot;
  private Ballot inquiredIn = Ballot.NONE;
  private boolean ready;
  private Fact.@Nullable LeaderHeard heard;
  private Fact.@Nullable LeaderHeard reportedHeard;
  private Fact.@Nullable NodeLevels levels;
  private volatile NodeReport report;

  PaxosNodeMonitor(NodeId self, PaxosNode node, FactSink facts, LeaderListener leaders) {
    this.self = self;
    this.node = node;
    this.facts = facts;
    this.leaders = leaders;
    this.slots = new SlotFacts(self);
    this.term = node.ballot().number();
    this.report = new NodeReport(self, NodeStatus.STARTING, Role.INACTIVE, 0, null, 0, 0, 0);
  }

  NodeReport report() {
    return report;
  }

  private void offer(Fact fact) {
    facts.offer(self.value(), fact);
  }

  /** Call this after each step. */
  void afterStep(Effects step) {
    // The whole log is replayed at startup. Only its end is reported, so that no queue overflows.
    long reportedFrom = node.decidedSlot() - MAX_SLOTS_REPORTED;
    for (Effects.Slot slot : step.decrees()) {
      Fact.LogBlock block = slot.number() > reportedFrom ? slots.addDecided(slot) : null;
      if (block != null) {
        offer(block);
      }
    }
    long ballot = node.ballot().number();
    Role now = node.role();
    Ballot rival = node.highestSeenBallot();
    if ((role == Role.LEADER || role == Role.CANDIDATE)
        && now == Role.FOLLOWER
        && rival.number() > term) {
      offer(new Fact.BallotOvertaken(self, term, rival.proposer(), rival.number()));
    }
    if (leadingBallot != 0 && (now != Role.LEADER || ballot != leadingBallot)) {
      offer(new Fact.SteppedDown(self, leadingBallot));
      leaders.onLeadershipLost(self, leadingBallot);
      leadingBallot = 0;
    }
    if (ballot > term) {
      term = ballot;
      offer(new Fact.TermAdvanced(self, ballot));
    }
    if (now != role) {
      role = now;
      offer(new Fact.RoleChanged(self, now, ballot));
      sample();
    }
    if (now == Role.LEADER && leadingBallot == 0) {
      leadingBallot = ballot;
      ready = false;
      offer(new Fact.LeaderElected(self, ballot));
      Fact.SlotsTakenOver takeover =
          slots.describeTakeover(Objects.requireNonNull(node.phaseOneResult()));
      if (takeover.proposals().last() > 0) {
        offer(takeover);
      }
      leaders.onElected(self, ballot);
    }
    if (leadingBallot != 0 && !ready && node.isReady()) {
      ready = true;
      offer(new Fact.LeaderReady(self, ballot, node.decidedSlot()));
      leaders.onReady(self, ballot);
    }
  }

  void onLeaderMessage(NodeId leader, Ballot ballot) {
    heard = new Fact.LeaderHeard(self, leader, ballot.number(), facts.nowMicros());
  }

  void onSent(NodeId to, PaxosMessage message) {
    if (message instanceof PaxosMessage.Inquiry) {
      inquiredIn = node.ballot();
      offer(new Fact.MessageSent(self, to, MessageKind.POLL, inquiredIn.number()));
    } else if (message instanceof PaxosMessage.Prepare prepare) {
      offer(new Fact.MessageSent(self, to, MessageKind.VOTE, prepare.ballot().number()));
    }
  }

  /** Call this before the node receives the message. */
  void beforeReceive(NodeId from, PaxosMessage message) {
    switch (message) {
      case PaxosMessage.Consent _ -> reportResponse(from, MessageKind.POLL, inquiredIn, true);
      case PaxosMessage.Promise promise ->
          reportResponse(from, MessageKind.VOTE, promise.ballot(), true);
      case PaxosMessage.Rejected rejected -> {
        if (node.role() == Role.CANDIDATE && rejected.ballot().equals(node.ballot())) {
          reportResponse(from, MessageKind.VOTE, rejected.ballot(), false);
        }
      }
      case PaxosMessage.State state -> offer(new Fact.StateReceived(self, from, state.slot()));
      case PaxosMessage.Heartbeat heartbeat -> recordLeaderContact(from, heartbeat.ballot());
      case PaxosMessage.Accept accept -> recordLeaderContact(from, accept.ballot());
      default -> {
        // These messages are frequent, and the network counts them.
      }
    }
  }

  private void recordLeaderContact(NodeId from, Ballot ballot) {
    if (!ballot.isBelow(node.ballot())) {
      onLeaderMessage(from, ballot);
    }
  }

  private void reportResponse(NodeId from, MessageKind kind, Ballot ballot, boolean granted) {
    offer(new Fact.MessageAnswered(self, from, kind, ballot.number(), granted));
  }

  /** Reports changes that have no event. Call this regularly. */
  void sample() {
    Fact.NodeLevels now =
        new Fact.NodeLevels(
            self,
            node.ballot().number(),
            node.leader(),
            node.decidedSlot(),
            node.decidedSlot(),
            node.lastSlot());
    report =
        new NodeReport(
            self,
            NodeStatus.RUNNING,
            node.role(),
            now.term(),
            now.leader(),
            now.commitIndex(),
            now.appliedIndex(),
            now.lastLogIndex());
    if (!now.equals(levels)) {
      levels = now;
      offer(now);
    }
    Fact.Slots row = slots.describeLogTail(node);
    if (!row.equals(end)) {
      end = row;
      offer(row);
    }
    Fact.LeaderHeard latest = heard;
    if (latest != null && !latest.equals(reportedHeard)) {
      reportedHeard = latest;
      offer(latest);
    }
  }
}
