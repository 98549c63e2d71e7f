package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Changes a node's leadership on request, on its Raft thread. */
record LeadershipController(NodeId self, RaftContext context) {

  /**
   * Makes the leader a follower of the same term that knows no leader, as the engine does when it
   * suspects that it lost its majority. Open commands fail, but may still take effect when another
   * leader commits them.
   */
  void stepDown() {
    if (context.getRole() != RaftServer.Role.LEADER) {
      throw new RefusedByNodeException(Explanation.NOT_LEADER.of(self));
    }
    MemberId member = context.getCluster().getMember().memberId();
    long term = context.getTerm();
    context.setLeader(null);
    context.transition(RaftServer.Role.FOLLOWER);
    // The engine forgets its vote whenever it finds or loses a leader, even within a term. This
    // node has voted in this term, for itself.
    if (context.getTerm() == term && context.getLastVotedFor() == null) {
      context.setLastVotedFor(member);
    }
  }

  /**
   * Asks the leader to step down, and then campaigns. The engine's {@code promote} fails if the
   * node finds its old leader again meanwhile, although the transfer goes on.
   */
  CompletableFuture<Void> acquire() {
    RaftMember leader = context.getLeader();
    if (leader == null || context.getRole() == RaftServer.Role.LEADER) {
      return campaign();
    }
    var request = TransferRequest.builder().withMember(MemberId.from(self.value())).build();
    var response = context.getProtocol().transfer(leader.memberId(), request);
    return response
        .thenAccept(TransferRefusalCodec::throwIfRefused)
        .thenComposeAsync(_ -> campaign(), context.getThreadContext());
  }

  private CompletableFuture<Void> campaign() {
    if (context.getRole() == RaftServer.Role.LEADER) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<RaftMember> elected = new CompletableFuture<>();
    Consumer<RaftMember> listener = elected::complete;
    context.addLeaderElectionListener(listener);
    context.transition(RaftServer.Role.CANDIDATE);
    return elected.thenRun(() -> {
      context.removeLeaderElectionListener(listener);
      if (!context.isLeader()) {
        throw new IllegalStateException("Failed to transfer leadership");
      }
    });
  }

  ClockGuard.Leader asGuarded() {
    return new ClockGuard.Leader() {
      @Override
      public void excuseSilence(long ms) {
        if (context.getRole() == RaftServer.Role.LEADER) {
          for (RaftMemberContext member : context.getCluster().getRemoteMemberStates()) {
            member.setResponseTime(member.getResponseTime() + ms);
          }
        }
      }

      @Override
      public void stepDown() {
        if (context.getRole() == RaftServer.Role.LEADER) {
          LeadershipController.this.stepDown();
        }
      }
    };
  }

  /** Makes a leader a follower if another node is in a later term (Raft §5.1). */
  void yieldTo(long term) {
    if (term > context.getTerm() && context.getRole() == RaftServer.Role.LEADER) {
      context.setTerm(term);
      context.transition(RaftServer.Role.FOLLOWER);
    }
  }

  /**
   * Makes a follower a candidate of the next term at once, without a pre-vote. This can depose a
   * working leader, which is intended.
   */
  void startElection() {
    switch (context.getRole()) {
      case FOLLOWER -> context.transition(RaftServer.Role.CANDIDATE);
      case LEADER -> throw new RefusedByNodeException(Explanation.IS_LEADER.of(self));
      case CANDIDATE -> throw new RefusedByNodeException(Explanation.IS_CANDIDATE.of(self));
      case PROMOTABLE, PASSIVE, INACTIVE ->
          throw new RefusedByNodeException(Explanation.CANNOT_VOTE.of(self));
    }
  }
}
