package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.LeaveResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.NoSuchMemberException;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Configuration changes made by the leader, on its Raft thread. */
record MembershipController(NodeId self, GuardedContext context, ConfigurationChangeGate gate) {
  /**
   * The time limit for a change of the configuration. It is one log entry and takes milliseconds
   * with a majority.
   */
  static final Duration CHANGE_LIMIT = Duration.ofSeconds(10);

  /**
   * Removes a member from the configuration, whether it runs or not, by sending the request to
   * leave in its name. Completes when the new configuration is committed. The engine does not
   * inform the member. If it runs, it will disturb the others with elections (dissertation §4.2.3)
   * unless it is stopped at once. A leader that removed itself leads until it is stopped.
   *
   * @return fails with {@link RefusedByNodeException} when nothing was done ({@link
   *     NoSuchMemberException} when it was not a member), and with any other exception when the
   *     change may still happen
   */
  CompletableFuture<Void> remove(NodeId node) {
    if (context.getRole() != RaftServer.Role.LEADER) {
      throw new RefusedByNodeException(Explanation.NOT_LEADER.of(self));
    }
    RaftMember member =
        new DefaultRaftMember(
            ClusterNetwork.memberId(node), RaftMember.Type.ACTIVE, Environment.current().instant());
    Collection<RaftMember> members = context.getCluster().getMembers();
    if (!members.remove(member)) {
      throw isSettled()
          ? new NoSuchMemberException(node)
          : new RefusedByNodeException(Explanation.CONFIGURATION_NOT_COMMITTED.of(node));
    }
    checkMajority(members, node);
    LeaveRequest request = LeaveRequest.builder().withMember(member).build();
    return gate.runExclusively(
            () -> context.getRaftRole().onLeave(request),
            () -> LeaveResponse.builder().withStatus(RaftResponse.Status.ERROR).build())
        .thenAccept(MembershipController::check);
  }

  /** Whether a node is a member. Only a leader without an open change can tell. */
  boolean has(NodeId node) {
    if (context.getRole() != RaftServer.Role.LEADER || !isSettled()) {
      throw new RefusedByNodeException(Explanation.CHANGE_NOT_COMMITTED.of());
    }
    return context.getCluster().getMembers().stream()
        .anyMatch(member -> member.memberId().id().equals(node.value()));
  }

  /** After an entry of its own term, no change of an earlier leader can still be committed. */
  private boolean isSettled() {
    return context.configurations().isCommitted()
        && context.getLog().termAt(context.getCommitIndex()) == context.getTerm();
  }

  /**
   * Refuses a change that cannot be committed, which is worse than no change. The leader applies it
   * at once, and could then commit nothing.
   */
  private void checkMajority(Collection<RaftMember> remaining, NodeId without) {
    long voters =
        remaining.stream().filter(other -> other.getType() == RaftMember.Type.ACTIVE).count();
    if (voters == 0) {
      throw new RefusedByNodeException(Explanation.LAST_VOTER.of(without));
    }
    long since = Environment.current().millis() - context.getElectionTimeout().toMillis();
    long answering =
        context.getCluster().getActiveMemberStates().stream()
                .filter(member -> remaining.contains(member.getMember()))
                .filter(member -> member.getResponseTime() >= since)
                .count()
            + (without.equals(self) ? 0 : 1);
    if (answering <= voters / 2) {
      throw new RefusedByNodeException(Explanation.TOO_FEW_WOULD_ANSWER.of(answering, voters));
    }
  }

  private static void check(LeaveResponse response) {
    if (response.status() == RaftResponse.Status.OK) {
      return;
    }
    if (response.error() == null) {
      throw new CompletionException(
          new RefusedByNodeException(Explanation.CHANGE_NOT_COMMITTED.of()));
    }
    throw new CompletionException(response.error().createException());
  }
}
