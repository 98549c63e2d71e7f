package io.lifeboat.cluster.engine.atomix;

import com.google.common.base.Throwables;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.ConfigurationResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.JoinResponse;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.LeaveResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.QueryRequest;
import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.ReconfigureRequest;
import io.atomix.protocols.raft.protocol.ReconfigureResponse;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.MessageCounters;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Observes the requests that one server sends, and passes those that it receives to {@link
 * RequestHandlers}. Every request is counted, and each poll, vote, install, configure and transfer
 * is reported as a fact, with its response. It changes messages only through the guards and gates
 * of this package, and it delays the promotion of a learner until it has caught up. Faults act at a
 * lower level, on bytes.
 */
final class ObservedRaftProtocol extends CountingRaftProtocol {
  private static final int PART_ATTEMPTS = 10;

  private final AtomixComponents components;
  private final RequestHandlers handlers;
  private final HeartbeatDeduplicator heartbeatDeduplicator;
  private final long caughtUpWithinMs;

  /**
   * @param components still incomplete, because the engine's constructor needs this protocol
   */
  ObservedRaftProtocol(
      AtomixComponents components,
      ClusterConfig config,
      ClusterCommunicationService network,
      MessageCounters counters) {
    super(components.self, network, counters);
    this.components = components;
    this.handlers = new RequestHandlers(components);
    this.heartbeatDeduplicator =
        new HeartbeatDeduplicator(config.heartbeatMs(), components.environment::millis);
    this.caughtUpWithinMs = 2L * config.electionTimeoutMs();
  }

  private <T extends RaftResponse> CompletableFuture<T> observeRequest(
      MemberId member,
      MessageKind kind,
      long requestTerm,
      CompletableFuture<T> answer,
      Predicate<T> granted) {
    NodeId to = new NodeId(member.id());
    count(member, kind);
    components.facts.offer(self.value(), new Fact.MessageSent(self, to, kind, requestTerm));
    return answer.whenComplete((response, error) ->
        components.facts.offer(
            self.value(),
            error == null
                ? new Fact.MessageAnswered(self, to, kind, requestTerm, granted.test(response))
                : new Fact.MessageUnanswered(self, to, kind, requestTerm)));
  }

  private static boolean isOk(RaftResponse response) {
    return response.status() == RaftResponse.Status.OK;
  }

  // Requests that the node sends

  @Override
  public CompletableFuture<JoinResponse> join(MemberId to, JoinRequest request) {
    count(to, MessageKind.MEMBERSHIP);
    return super.join(to, request).thenCompose(this::adoptConfiguration);
  }

  @Override
  public CompletableFuture<ReconfigureResponse> reconfigure(
      MemberId to, ReconfigureRequest request) {
    if (isOwnPromotion(request) && !components.leader.wasCaughtUp(caughtUpWithinMs)) {
      // The engine would ask to become a voter before it has the log. It retries a little later.
      return retryResponse();
    }
    count(to, MessageKind.MEMBERSHIP);
    return super.reconfigure(to, request)
        .thenCompose(answer ->
            // After this error the engine would never ask again.
            answer.error() != null && answer.error().type() == RaftError.Type.CONFIGURATION_ERROR
                ? retryResponse()
                : adoptConfiguration(answer));
  }

  private static CompletableFuture<ReconfigureResponse> retryResponse() {
    return CompletableFuture.completedFuture(
        ReconfigureResponse.builder()
            .withStatus(RaftResponse.Status.ERROR)
            .withError(RaftError.Type.UNAVAILABLE)
            .build());
  }

  /** A leader agrees to a change only after it is committed. */
  private <T extends ConfigurationResponse> CompletableFuture<T> adoptConfiguration(T answer) {
    if (!isOk(answer)) {
      return CompletableFuture.completedFuture(answer);
    }
    Configuration committed =
        new Configuration(answer.index(), answer.term(), answer.timestamp(), answer.members());
    return components
        .thread
        .runWithTimeout(
            MembershipController.CHANGE_LIMIT,
            () -> components.context.configurations().onConfigurationReceived(committed))
        .thenApply(stored -> answer);
  }

  /**
   * The engine promotes a learner only if both name the same term for their configuration. After a
   * change of leader they may differ for ever. The index stays, so that the engine refuses a late
   * request of a process from before the learner was added.
   */
  private ReconfigureRequest withOwnConfiguration(ReconfigureRequest request) {
    Configuration used = components.context.getCluster().getConfiguration();
    return new ReconfigureRequest(
        request.member(), request.index(), used == null ? 0 : used.term());
  }

  private boolean isOwnPromotion(ReconfigureRequest request) {
    return request.member().memberId().id().equals(self.value())
        && request.member().getType() == RaftMember.Type.ACTIVE;
  }

  @Override
  public CompletableFuture<PollResponse> poll(MemberId to, PollRequest request) {
    if (!components.isOn.test(SwitchName.PRE_VOTE)) {
      // The engine always polls. It becomes a candidate at once if no poll leaves the node.
      return CompletableFuture.completedFuture(
          RequestHandlers.pollResponse(request.term(), components.records.mayLead()));
    }
    if (!components.records.mayLead() || components.preVotes.shouldYield(request)) {
      return CompletableFuture.completedFuture(RequestHandlers.pollResponse(request.term(), false));
    }
    return observeRequest(
            to, MessageKind.POLL, request.term(), super.poll(to, request), PollResponse::accepted)
        .thenApply(answer ->
            answer.accepted() && components.preVotes.shouldYield(request)
                ? RequestHandlers.pollResponse(request.term(), false)
                : answer);
  }

  @Override
  public CompletableFuture<VoteResponse> vote(MemberId to, VoteRequest request) {
    // The engine reports the candidate only after it has sent its requests.
    components.onRoleChanged(RaftServer.Role.CANDIDATE);
    if (!components.records.mayLead()) {
      return handlers.rejectVote();
    }
    return components.votes.requestVote(
        request,
        () ->
            observeRequest(
                to,
                MessageKind.VOTE,
                request.term(),
                super.vote(to, request),
                VoteResponse::voted));
  }

  @Override
  public CompletableFuture<ConfigureResponse> configure(MemberId to, ConfigureRequest request) {
    return observeRequest(
        to,
        MessageKind.CONFIGURE,
        request.term(),
        super.configure(to, components.context.configurations().prepareRequest(request)),
        ObservedRaftProtocol::isOk);
  }

  @Override
  public CompletableFuture<InstallResponse> install(MemberId to, InstallRequest part) {
    InstallRequest request = components.context.getSnapshotStore().prepareInstallRequest(part);
    if (request == null) {
      return CompletableFuture.failedFuture(new IOException("the snapshot is damaged"));
    }
    // A snapshot has no configuration, and replaces the entries that have one.
    ConfigureRequest first =
        part.chunkOffset() == 0
            ? components.context.configurations().committedRequest(part.term())
            : null;
    CompletableFuture<?> configured =
        first == null ? CompletableFuture.completedFuture(null) : configure(to, first);
    return configured.thenCompose(answered ->
        observeRequest(
            to,
            MessageKind.INSTALL,
            request.term(),
            sendPart(to, request, PART_ATTEMPTS)
                .thenApply(answer -> probeTermIfRefused(to, request, answer)),
            ObservedRaftProtocol::isOk));
  }

  /**
   * Repeats a part that got no answer. The engine would start again with the first one, and never
   * complete a large snapshot on a link that loses messages.
   */
  private CompletableFuture<InstallResponse> sendPart(
      MemberId to, InstallRequest request, int attempts) {
    return super.install(to, request)
        .exceptionallyCompose(error ->
            attempts > 1
                    && request.chunkOffset() > 0
                    && request.term() == components.context.getTerm()
                    && Throwables.getRootCause(error) instanceof TimeoutException
                ? sendPart(to, request, attempts - 1)
                : CompletableFuture.failedFuture(error));
  }

  /**
   * The answer to a snapshot has no term. A leader would never learn that the follower refuses it
   * because of a later one, and its requests would keep that follower from starting an election.
   */
  private InstallResponse probeTermIfRefused(
      MemberId to, InstallRequest request, InstallResponse answer) {
    if (!isOk(answer)) {
      var _ =
          append(to, AppendGuard.heartbeat(request.term(), request.leader(), 0))
              .thenAccept(heard ->
                  components.thread.run(() -> components.leadership.yieldTo(heard.term())));
    }
    return answer;
  }

  @Override
  public CompletableFuture<TransferResponse> transfer(MemberId to, TransferRequest request) {
    return observeRequest(
        to,
        MessageKind.TRANSFER,
        components.context.getTerm(),
        super.transfer(to, request),
        ObservedRaftProtocol::isOk);
  }

  @Override
  public CompletableFuture<AppendResponse> append(MemberId to, AppendRequest request) {
    if (!components.records.mayLead()) {
      return CompletableFuture.failedFuture(new IOException("the log is damaged"));
    }
    AppendResponse known = heartbeatDeduplicator.cachedResponse(to, request);
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    long sentMs = heartbeatDeduplicator.nowMs();
    count(to, request.entries().isEmpty() ? MessageKind.HEARTBEAT : MessageKind.APPEND);
    if (!request.entries().isEmpty()) {
      components.acknowledged.recordAppended(request.prevLogIndex() + request.entries().size());
    }
    CompletableFuture<AppendResponse> answer = dropIfStaleTerm(request, super.append(to, request));
    return answer.whenComplete((response, error) -> {
      if (error == null) {
        heartbeatDeduplicator.onResponse(to, request, sentMs, response);
        components.heartbeats.onFollowerResponse(new NodeId(to.id()));
        components.roles.onAppendResponse();
      } else {
        heartbeatDeduplicator.onNoResponse(to);
      }
    });
  }

  /**
   * Drops the outcome of a request of an earlier term. If the node leads again, the engine would
   * count its open requests to that follower down below zero, and never send it another heartbeat.
   */
  private CompletableFuture<AppendResponse> dropIfStaleTerm(
      AppendRequest request, CompletableFuture<AppendResponse> answer) {
    return answer
        .handle((response, error) -> request.term() == components.context.getTerm())
        .thenCompose(current -> current ? answer : new CompletableFuture<>());
  }

  // Requests that the node receives

  @Override
  public void registerQueryHandler(
      Function<QueryRequest, CompletableFuture<QueryResponse>> handler) {
    super.registerQueryHandler(request -> components.reads.submit(() -> handler.apply(request)));
  }

  @Override
  public void registerCommandHandler(
      Function<CommandRequest, CompletableFuture<CommandResponse>> handler) {
    super.registerCommandHandler(request -> handlers.onCommand(() -> handler.apply(request)));
  }

  @Override
  public void registerJoinHandler(Function<JoinRequest, CompletableFuture<JoinResponse>> handler) {
    super.registerJoinHandler(handlers::onJoin);
  }

  @Override
  public void registerLeaveHandler(
      Function<LeaveRequest, CompletableFuture<LeaveResponse>> handler) {
    super.registerLeaveHandler(request ->
        handlers.onConfigurationChange(
            () -> handler.apply(request),
            () -> LeaveResponse.builder().withStatus(RaftResponse.Status.ERROR).build()));
  }

  @Override
  public void registerReconfigureHandler(
      Function<ReconfigureRequest, CompletableFuture<ReconfigureResponse>> handler) {
    super.registerReconfigureHandler(request ->
        handlers.onConfigurationChange(
            () -> handler.apply(withOwnConfiguration(request)),
            () -> ReconfigureResponse.builder().withStatus(RaftResponse.Status.ERROR).build()));
  }

  @Override
  public void registerTransferHandler(
      Function<TransferRequest, CompletableFuture<TransferResponse>> handler) {
    super.registerTransferHandler(handlers::onTransfer);
  }

  @Override
  public void registerConfigureHandler(
      Function<ConfigureRequest, CompletableFuture<ConfigureResponse>> handler) {
    super.registerConfigureHandler(handlers::onConfigure);
  }

  @Override
  public void registerInstallHandler(
      Function<InstallRequest, CompletableFuture<InstallResponse>> handler) {
    super.registerInstallHandler(handlers::onInstall);
  }

  @Override
  public void registerPollHandler(Function<PollRequest, CompletableFuture<PollResponse>> handler) {
    super.registerPollHandler(handlers::onPoll);
  }

  @Override
  public void registerVoteHandler(Function<VoteRequest, CompletableFuture<VoteResponse>> handler) {
    super.registerVoteHandler(components.votes.wrapHandler(handlers::onVote));
  }

  @Override
  public void registerAppendHandler(
      Function<AppendRequest, CompletableFuture<AppendResponse>> handler) {
    super.registerAppendHandler(handlers::onAppend);
  }
}
