package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.impl.RaftContext;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import java.time.Duration;

/**
 * Reports a node's terms and roles, and when a leader can serve clients. Confined to the node's
 * Raft thread, except for checking whether the leader is ready.
 */
final class RoleMonitor {
  private static final Duration READY_CHECK = Duration.ofMillis(2);

  private final NodeId self;
  private final RaftContext context;
  private final RaftThread thread;
  private final FactSink facts;
  private final LeaderListener leaders;
  private RaftServer.Role role = RaftServer.Role.INACTIVE;
  private long knownTerm;
  private long ledTerm;
  private volatile long unreadyIndex;

  RoleMonitor(
      NodeId self, RaftContext context, RaftThread thread, FactSink facts, LeaderListener leaders) {
    this.self = self;
    this.context = context;
    this.thread = thread;
    this.facts = facts;
    this.leaders = leaders;
    this.knownTerm = context.getTerm();
  }

  /** The engine has changed its role, or is about to. */
  void onRoleChanged(RaftServer.Role next) {
    if (role == next) {
      return;
    }
    reportNewTerm();
    long term = context.getTerm();
    RaftServer.Role before = role;
    role = next;
    facts.offer(self.value(), new Fact.RoleChanged(self, role(next), term));
    if (before == RaftServer.Role.LEADER) {
      facts.offer(self.value(), new Fact.SteppedDown(self, ledTerm));
      leaders.onLeadershipLost(self, ledTerm);
    }
    if (next == RaftServer.Role.LEADER) {
      ledTerm = term;
      facts.offer(self.value(), new Fact.LeaderElected(self, term));
      leaders.onElected(self, term);
      unreadyIndex = context.getLogWriter().getLastIndex();
      trackReadiness(term);
    }
  }

  /**
   * A new leader can serve clients when its first entry is committed (Raft §5.4.2, §8). Checked
   * after each response to an append request, and every few milliseconds in case there is none.
   */
  private void trackReadiness(long term) {
    checkReady();
    if (unreadyIndex > 0 && ledTerm == term) {
      thread.schedule(READY_CHECK, () -> trackReadiness(term));
    }
  }

  /** Checks readiness after a response to an append request. Callable from any thread. */
  void onAppendResponse() {
    if (unreadyIndex > 0) {
      thread.run(this::checkReady);
    }
  }

  void checkReady() {
    if (unreadyIndex == 0) {
      return;
    }
    if (role != RaftServer.Role.LEADER) {
      unreadyIndex = 0;
    } else if (context.getCommitIndex() >= unreadyIndex) {
      facts.offer(self.value(), new Fact.LeaderReady(self, ledTerm, unreadyIndex));
      leaders.onReady(self, ledTerm);
      unreadyIndex = 0;
    }
  }

  void reportNewTerm() {
    long term = context.getTerm();
    if (term > knownTerm) {
      knownTerm = term;
      facts.offer(self.value(), new Fact.TermAdvanced(self, term));
    }
  }

  static Role role(RaftServer.Role role) {
    return switch (role) {
      case LEADER -> Role.LEADER;
      case CANDIDATE -> Role.CANDIDATE;
      case FOLLOWER -> Role.FOLLOWER;
      case PROMOTABLE -> Role.PROMOTABLE;
      case PASSIVE -> Role.PASSIVE;
      case INACTIVE -> Role.INACTIVE;
    };
  }
}
