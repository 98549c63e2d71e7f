package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.impl.RaftContext;
import java.time.Duration;

/** The engine's follower role and its election timer. */
record EngineFollower(RaftContext context, RaftThread thread, LeaderContactTracker leader)
    implements ProcessPauseGuard.Follower {

  @Override
  public long nanoTime() {
    return thread.environment.nanoTime();
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    thread.schedule(delay, task);
  }

  @Override
  public long lastContactMicros() {
    return leader.lastContactMicros();
  }

  /**
   * Restarts the election timer. The engine does this only when a message from the leader arrives.
   */
  @Override
  public void resetElectionTimer() {
    DefaultRaftMember followed = context.getLeader();
    if (followed != null && context.getRole() == RaftServer.Role.FOLLOWER) {
      var _ =
          context
              .getRaftRole()
              .onAppend(
                  AppendGuard.heartbeat(
                      context.getTerm(), followed.memberId(), context.getCommitIndex()));
    }
  }
}
