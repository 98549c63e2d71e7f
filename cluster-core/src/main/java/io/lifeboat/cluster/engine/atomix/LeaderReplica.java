package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The engine as seen by linearizable reads and leadership transfers. */
record LeaderReplica(RaftContext context, RaftThread thread, RaftServerProtocol protocol)
    implements ReadGate.Replica, LeadershipConfirmation.Voters, LeadershipTransfer.Log {

  @Override
  public long commitIndex() {
    return context.getCommitIndex();
  }

  @Override
  public boolean isLeader() {
    return context.getRole() == RaftServer.Role.LEADER;
  }

  @Override
  public long lastIndex() {
    return context.getLogWriter().getLastIndex();
  }

  @Override
  public boolean isVoter(NodeId member) {
    return all().contains(member);
  }

  @Override
  public long matchIndex(NodeId member) {
    RaftMemberContext state = context.getCluster().getMemberState(ClusterNetwork.memberId(member));
    return state == null ? 0 : state.getMatchIndex();
  }

  @Override
  public long nanoTime() {
    return thread.environment.nanoTime();
  }

  @Override
  public long appliedIndex() {
    return context.getLastApplied();
  }

  @Override
  public Set<NodeId> all() {
    Configuration configuration = context.getCluster().getConfiguration();
    if (configuration == null) {
      return Set.of();
    }
    return configuration.members().stream()
        .filter(member -> member.getType() == RaftMember.Type.ACTIVE)
        .map(member -> new NodeId(member.memberId().id()))
        .collect(Collectors.toSet());
  }

  /**
   * Sends a heartbeat to a voter. It contains no log position, so the voter accepts it even if its
   * log is behind. Acceptance proves that the voter has not voted in a later term.
   */
  @Override
  public CompletableFuture<Boolean> sendHeartbeat(NodeId voter, long term) {
    AppendRequest heartbeat =
        AppendGuard.heartbeat(
            term, context.getCluster().getMember().memberId(), context.getCommitIndex());
    try {
      return protocol
          .append(ClusterNetwork.memberId(voter), heartbeat)
          .thenApply(answer -> answer.status() == RaftResponse.Status.OK && answer.term() == term);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e); // its network is closed, or it is not a member
    }
  }

  @Override
  public void runOnRaftThread(Runnable task) {
    thread.run(task);
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    thread.schedule(delay, task);
  }
}
