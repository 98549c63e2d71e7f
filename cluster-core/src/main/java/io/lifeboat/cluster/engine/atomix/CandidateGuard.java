package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Grants the votes that the engine refuses only because of its configuration, which may be out of
 * date (dissertation §4.1): for a member that it has not heard of, and as a learner that has missed
 * its promotion. The {@link VoteGuard} stores them like any other. Confined to the Raft thread.
 */
record CandidateGuard(GuardedContext context, BooleanSupplier on) {

  CompletableFuture<PollResponse> onPoll(PollRequest request) {
    if (!on.getAsBoolean() || !isAddedLearner()) {
      return context.getRaftRole().onPoll(request);
    }
    context.setTerm(request.term());
    boolean accepted =
        request.term() == context.getTerm()
            && isUpToDate(request.lastLogIndex(), request.lastLogTerm());
    return CompletableFuture.completedFuture(
        PollResponse.builder()
            .withStatus(RaftResponse.Status.OK)
            .withTerm(context.getTerm())
            .withAccepted(accepted)
            .build());
  }

  CompletableFuture<VoteResponse> onVote(VoteRequest request) {
    return context
        .getRaftRole()
        .onVote(request)
        .thenApply(
            answer -> !answer.voted() && shouldGrantVote(request) ? grantedResponse() : answer);
  }

  private boolean shouldGrantVote(VoteRequest request) {
    boolean unknown =
        context.getRole() == RaftServer.Role.FOLLOWER
            && context.getCluster().getMember(request.candidate()) == null;
    return on.getAsBoolean()
        && (unknown || isAddedLearner())
        && request.term() == context.getTerm()
        && context.getLeader() == null
        && context.getLastVotedFor() == null
        && isUpToDate(request.lastLogIndex(), request.lastLogTerm());
  }

  /** Before that, a candidate may mistake a rebuilt node for the voter that it was. */
  private boolean isAddedLearner() {
    return context.getRole() == RaftServer.Role.PROMOTABLE
        && context.getCluster().getMembers().contains(context.getCluster().getMember());
  }

  /** Raft §5.4.1. The committed configuration can be ahead of this node's log. */
  private boolean isUpToDate(long lastIndex, long lastTerm) {
    Indexed<RaftLogEntry> own = context.getLogWriter().getLastEntry();
    return lastIndex >= context.configurations().committedIndex()
        && (own == null
            || lastTerm > own.entry().term()
            || (lastTerm == own.entry().term() && lastIndex >= own.index()));
  }

  private VoteResponse grantedResponse() {
    return VoteResponse.builder()
        .withStatus(RaftResponse.Status.OK)
        .withTerm(context.getTerm())
        .withVoted(true)
        .build();
  }
}
