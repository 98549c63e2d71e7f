package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.impl.RaftContext;
import java.time.Duration;

/** The engine's follower role and its election timer. */
final class EngineFollower implements PauseWatch.Follower {
  private final RaftContext context;
  private final RaftThread thread;
  private final LeaderWatch leader;

  EngineFollower(RaftContext context, RaftThread thread, LeaderWatch leader) {
    this.context = context;
    this.thread = thread;
    this.leader = leader;
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public void later(Duration delay, Runnable task) {
    thread.later(delay, task);
  }

  @Override
  public long heardAtMicros() {
    return leader.heardAtMicros();
  }

  /**
   * Restarts the election timer. The engine does this only when a message from the leader arrives.
   */
  @Override
  public void windUpElectionTimer() {
    DefaultRaftMember followed = context.getLeader();
    if (followed != null && context.getRole() == RaftServer.Role.FOLLOWER) {
      var _ =
          context
              .getRaftRole()
              .onAppend(
                  LeaderReplica.heartbeat(
                      context.getTerm(), followed.memberId(), context.getCommitIndex()));
    }
  }
}
