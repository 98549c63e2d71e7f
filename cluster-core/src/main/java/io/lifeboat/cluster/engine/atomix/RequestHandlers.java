package io.lifeboat.cluster.engine.atomix;

import com.google.common.base.Throwables;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.JoinResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the requests that a server receives, in place of the engine's handlers or around them.
 * Each method is called on a network thread, and passes work on the log to the Raft thread.
 */
record RequestHandlers(AtomixComponents node) {
  private static final Logger LOG = LoggerFactory.getLogger(RequestHandlers.class);

  // From a leader

  CompletableFuture<AppendResponse> onAppend(AppendRequest request) {
    return node.thread
        .call(() -> node.records.guardAppend(() -> node.appends.append(request)))
        .whenComplete(this::logFailure)
        .thenApply(response -> beforeAppendResponse(request, response));
  }

  private AppendResponse beforeAppendResponse(AppendRequest request, AppendResponse response) {

    if (response.succeeded()) {
      node.acknowledged.recordAcknowledged(
          response.lastLogIndex(), node.context.getLog().expectedLastIndex());
    }
    if (response.term() == request.term()) {
      observeLeader(request.leader(), request.term(), response);
    }
    if (response.succeeded() && response.lastLogIndex() >= request.commitIndex()) {
      node.leader.markCaughtUp();
    } else if (response.succeeded() && !request.entries().isEmpty()) {
      node.catchUpProgress.set(response.lastLogIndex());
    }
    return response;
  }

  CompletableFuture<InstallResponse> onInstall(InstallRequest request) {
    // Reported before it is saved, so that no crash leaves a copy that is not known as one.
    if (request.complete()) {
      NodeId sender = new NodeId(request.leader().id());
      node.facts.offer(
          node.self.value(), new Fact.StateReceived(node.self, sender, request.snapshotIndex()));
    }
    return node.thread
        .call(() -> node.receiver.receive(request))
        .whenComplete(this::logFailure)
        .thenApply(response -> observeLeader(request.leader(), request.term(), response));
  }

  CompletableFuture<ConfigureResponse> onConfigure(ConfigureRequest request) {
    return node.thread
        .call(() -> node.context.configurations().handle(request))
        .thenApply(response -> observeLeader(request.leader(), request.term(), response))
        .whenComplete((response, error) -> sampleConfiguration());
  }

  /** A request that the node has accepted shows that its leader is alive. */
  private <T extends RaftResponse> T observeLeader(
      @Nullable MemberId leader, long term, T response) {
    if (leader != null && response.status() == RaftResponse.Status.OK) {
      NodeId from = new NodeId(leader.id());
      node.heartbeats.onLeaderMessage(from);
      node.preVotes.onLeaderMessage();
      node.leader.onLeaderMessage(from, term);
    }
    return response;
  }

  private void logFailure(@Nullable Object response, @Nullable Throwable error) {
    if (error == null || node.hasEnded()) {
      return;
    }
    Throwable cause = Throwables.getRootCause(error);
    if (cause instanceof IOException) { // a full disk, for example
      LOG.warn("{} could not store what its leader sent: {}", node.self, cause.toString());
    } else {
      LOG.error("{} could not handle a request of its leader", node.self, error);
    }
  }

  // From a candidate

  /** Atomix grants a pre-vote to any node with a current log, even while it hears a leader. */
  CompletableFuture<PollResponse> onPoll(PollRequest request) {
    if (shouldRejectCandidate(request.lastLogIndex(), request.lastLogTerm())) {
      return CompletableFuture.completedFuture(pollResponse(node.context.getTerm(), false));
    }
    node.preVotes.onPreVoteRequest(request);
    return node.thread.call(() -> node.candidates.onPoll(request));
  }

  CompletableFuture<VoteResponse> onVote(VoteRequest request) {
    if (shouldRejectCandidate(request.lastLogIndex(), request.lastLogTerm())) {
      return rejectVote();
    }
    node.preVotes.onVoteRequest(new NodeId(request.candidate().id()));
    return node.thread.call(() -> node.candidates.onVote(request));
  }

  /**
   * Whether a candidate with this last entry may lack entries that the node's log does not show.
   */
  private boolean shouldRejectCandidate(long lastIndex, long lastTerm) {
    return !node.records.mayVote()
        || node.context.getSnapshotStore().isAheadOf(lastIndex, lastTerm);
  }

  static PollResponse pollResponse(long term, boolean accepted) {
    return PollResponse.builder()
        .withStatus(RaftResponse.Status.OK)
        .withTerm(term)
        .withAccepted(accepted)
        .build();
  }

  CompletableFuture<VoteResponse> rejectVote() {
    return CompletableFuture.completedFuture(
        VoteResponse.builder()
            .withStatus(RaftResponse.Status.OK)
            .withTerm(node.context.getTerm())
            .withVoted(false)
            .build());
  }

  // From another member

  CompletableFuture<TransferResponse> onTransfer(TransferRequest request) {
    return node.transfer
        .transferTo(
            new NodeId(request.member().id()), () -> node.context.getRaftRole().onTransfer(request))
        .exceptionally(TransferRefusalCodec::encode);
  }

  /**
   * A voter asks to join at every start, until it gets an answer. If it was removed meanwhile, the
   * engine would add it as a voter again, and the vote would pass to the next node of that name.
   */
  CompletableFuture<JoinResponse> onJoin(JoinRequest request) {
    JoinResponse refusal = JoinResponse.builder().withStatus(RaftResponse.Status.ERROR).build();
    return onConfigurationChange(
        () ->
            node.thread.call(() ->
                isRemovedVoter(request.member())
                    ? CompletableFuture.completedFuture(refusal)
                    : node.context.getRaftRole().onJoin(request)),
        () -> refusal);
  }

  /** Only the leader can tell. The others forward the request. */
  private boolean isRemovedVoter(RaftMember member) {
    return member.getType() == RaftMember.Type.ACTIVE
        && node.context.getRole() == RaftServer.Role.LEADER
        && node.context.getCluster().getMember(member.memberId()) == null;
  }

  /** Handles a request to join, to leave or to vote, unless another change is in progress. */
  <T extends RaftResponse> CompletableFuture<T> onConfigurationChange(
      Supplier<CompletableFuture<T>> change, Supplier<T> refusal) {
    return node.changes
        .runExclusively(change, refusal)
        .whenComplete((response, error) -> sampleConfiguration());
  }

  private void sampleConfiguration() {
    node.thread.run(node.monitor::sampleConfiguration);
  }

  // From a client

  /** A leader briefly refuses writes while it transfers leadership. */
  CompletableFuture<CommandResponse> onCommand(
      Supplier<CompletableFuture<CommandResponse>> engine) {
    return (node.transfer.areWritesPaused() ? writesPausedResponse() : engine.get())
        .thenApply(response -> {
          // A leader that is the only voter sends its entries to no other node before it
          // acknowledges them.
          node.acknowledged.recordAppended(node.probe.lastIndex());
          return response;
        });
  }

  private static CompletableFuture<CommandResponse> writesPausedResponse() {
    return CompletableFuture.completedFuture(
        CommandResponse.builder()
            .withStatus(RaftResponse.Status.ERROR)
            .withError(RaftError.Type.ILLEGAL_MEMBER_STATE)
            .build());
  }
}
