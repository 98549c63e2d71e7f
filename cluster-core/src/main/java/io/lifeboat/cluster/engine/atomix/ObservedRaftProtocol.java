package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftError;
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
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.protocol.ReconfigureRequest;
import io.atomix.protocols.raft.protocol.ReconfigureResponse;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Observes the messages between one server and the others. Every request is counted, and each poll,
 * vote, install, configure and transfer is reported as a fact, with its response. It changes
 * messages only through the guards and gates of this package, and it delays the promotion of a
 * learner until it has caught up. Faults act at a lower level, on bytes.
 */
final class ObservedRaftProtocol extends CountingRaftProtocol {
  private final FactSink facts;
  private final ProtocolListener watch;
  private final VoteGuard guard;
  private final PreVoteTieBreaker preVotes;
  private final ConfigurationChangeGate gate;
  private final HeartbeatDeduplicator repeated;

  ObservedRaftProtocol(
      NodeId self,
      RaftServerProtocol delegate,
      MessageCounters counters,
      FactSink facts,
      ProtocolListener watch,
      VoteGuard guard,
      PreVoteTieBreaker preVotes,
      ConfigurationChangeGate gate,
      HeartbeatDeduplicator repeated) {
    super(self, delegate, counters);
    this.facts = facts;
    this.watch = watch;
    this.guard = guard;
    this.preVotes = preVotes;
    this.gate = gate;
    this.repeated = repeated;
  }

  private <T extends RaftResponse> CompletableFuture<T> observeRequest(
      MemberId member,
      MessageKind kind,
      long requestTerm,
      CompletableFuture<T> answer,
      Predicate<T> granted) {
    NodeId to = new NodeId(member.id());
    count(member, kind);
    facts.offer(self.value(), new Fact.MessageSent(self, to, kind, requestTerm));
    return answer.whenComplete(
        (response, error) ->
            facts.offer(
                self.value(),
                error == null
                    ? new Fact.MessageAnswered(self, to, kind, requestTerm, granted.test(response))
                    : new Fact.MessageUnanswered(self, to, kind, requestTerm)));
  }

  private <T extends RaftResponse> CompletableFuture<T> observeLeaderMessage(
      @Nullable MemberId leader, long term, CompletableFuture<T> answer, Predicate<T> accepted) {
    return answer.whenComplete(
        (response, error) -> {
          if (error == null && leader != null && accepted.test(response)) {
            watch.onLeaderMessage(new NodeId(leader.id()), term);
          }
        });
  }

  private <T> CompletableFuture<T> observeConfigurationChange(CompletableFuture<T> answer) {
    return answer.whenComplete((response, error) -> watch.onPossibleConfigurationChange());
  }

  private static boolean isOk(RaftResponse response) {
    return response.status() == RaftResponse.Status.OK;
  }

  @Override
  public CompletableFuture<JoinResponse> join(MemberId to, JoinRequest request) {
    count(to, MessageKind.MEMBERSHIP);
    return delegate.join(to, request).thenCompose(this::adoptConfiguration);
  }

  @Override
  public CompletableFuture<ReconfigureResponse> reconfigure(
      MemberId to, ReconfigureRequest request) {
    if (isOwnPromotion(request) && !watch.isCaughtUp()) {
      // The engine would ask to become a voter before it has the log. It retries a little later.
      return retryResponse();
    }
    count(to, MessageKind.MEMBERSHIP);
    return delegate
        .reconfigure(to, request)
        .thenCompose(
            answer ->
                // After this error the engine would never ask again.
                answer.error() != null
                        && answer.error().type() == RaftError.Type.CONFIGURATION_ERROR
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
    return watch
        .onConfigurationReceived(
            new Configuration(answer.index(), answer.term(), answer.timestamp(), answer.members()))
        .thenApply(stored -> answer);
  }

  /**
   * The engine promotes a learner only if both name the same term for their configuration. After a
   * change of leader they may differ for ever.
   */
  private ReconfigureRequest withOwnConfiguration(ReconfigureRequest request) {
    return new ReconfigureRequest(request.member(), 0, watch.configurationTerm());
  }

  private boolean isOwnPromotion(ReconfigureRequest request) {
    return request.member().memberId().id().equals(self.value())
        && request.member().getType() == RaftMember.Type.ACTIVE;
  }

  @Override
  public CompletableFuture<PollResponse> poll(MemberId to, PollRequest request) {
    if (!watch.usesPreVote()) {
      // The engine always polls. It becomes a candidate at once if no poll leaves the node.
      return CompletableFuture.completedFuture(pollResponse(request, watch.mayLead()));
    }
    if (!watch.mayLead() || preVotes.shouldYield(request)) {
      return CompletableFuture.completedFuture(pollResponse(request, false));
    }
    return observeRequest(
            to,
            MessageKind.POLL,
            request.term(),
            delegate.poll(to, request),
            PollResponse::accepted)
        .thenApply(
            answer ->
                answer.accepted() && preVotes.shouldYield(request)
                    ? pollResponse(request, false)
                    : answer);
  }

  private static PollResponse pollResponse(PollRequest request, boolean accepted) {
    return PollResponse.builder()
        .withStatus(RaftResponse.Status.OK)
        .withTerm(request.term())
        .withAccepted(accepted)
        .build();
  }

  @Override
  public CompletableFuture<VoteResponse> vote(MemberId to, VoteRequest request) {
    watch.beforeVoteRequest();
    if (!watch.mayLead()) {
      return rejectedVoteResponse();
    }
    return guard.requestVote(
        request,
        () ->
            observeRequest(
                to,
                MessageKind.VOTE,
                request.term(),
                delegate.vote(to, request),
                VoteResponse::voted));
  }

  private CompletableFuture<VoteResponse> rejectedVoteResponse() {
    return CompletableFuture.completedFuture(
        VoteResponse.builder()
            .withStatus(RaftResponse.Status.OK)
            .withTerm(watch.term())
            .withVoted(false)
            .build());
  }

  @Override
  public CompletableFuture<ConfigureResponse> configure(MemberId to, ConfigureRequest request) {
    return observeRequest(
        to,
        MessageKind.CONFIGURE,
        request.term(),
        delegate.configure(to, watch.configurations().prepareRequest(request)),
        ObservedRaftProtocol::isOk);
  }

  @Override
  public CompletableFuture<InstallResponse> install(MemberId to, InstallRequest part) {
    InstallRequest request = watch.prepareInstallRequest(part);
    if (request == null) {
      return CompletableFuture.failedFuture(new IOException("the snapshot is damaged"));
    }
    // A snapshot has no configuration, and replaces the entries that have one.
    ConfigureRequest first =
        part.chunkOffset() == 0 ? watch.configurations().committedRequest(part.term()) : null;
    CompletableFuture<?> configured =
        first == null ? CompletableFuture.completedFuture(null) : configure(to, first);
    return configured.thenCompose(
        answered ->
            observeRequest(
                to,
                MessageKind.INSTALL,
                request.term(),
                delegate
                    .install(to, request)
                    .thenApply(answer -> probeTermIfRefused(to, request, answer)),
                ObservedRaftProtocol::isOk));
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
              .thenAccept(heard -> watch.onTermObserved(heard.term()));
    }
    return answer;
  }

  @Override
  public CompletableFuture<TransferResponse> transfer(MemberId to, TransferRequest request) {
    return observeRequest(
        to,
        MessageKind.TRANSFER,
        watch.term(),
        delegate.transfer(to, request),
        ObservedRaftProtocol::isOk);
  }

  @Override
  public CompletableFuture<AppendResponse> append(MemberId to, AppendRequest request) {
    if (!watch.mayLead()) {
      return CompletableFuture.failedFuture(new IOException("the log is damaged"));
    }
    AppendResponse known = repeated.cachedResponse(to, request);
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    long sentMs = repeated.nowMs();
    count(to, request.entries().isEmpty() ? MessageKind.HEARTBEAT : MessageKind.APPEND);
    if (!request.entries().isEmpty()) {
      watch.beforeAppendRequest(request);
    }
    CompletableFuture<AppendResponse> answer =
        dropIfStaleTerm(request, delegate.append(to, request));
    return answer.whenComplete(
        (response, error) -> {
          if (error == null) {
            repeated.onResponse(to, request, sentMs, response);
            watch.onAppendResponse(new NodeId(to.id()));
          } else {
            repeated.onNoResponse(to);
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
        .handle((response, error) -> request.term() == watch.term())
        .thenCompose(current -> current ? answer : new CompletableFuture<>());
  }

  @Override
  public void registerQueryHandler(
      Function<QueryRequest, CompletableFuture<QueryResponse>> handler) {
    delegate.registerQueryHandler(request -> watch.onRead(() -> handler.apply(request)));
  }

  @Override
  public void registerCommandHandler(
      Function<CommandRequest, CompletableFuture<CommandResponse>> handler) {
    delegate.registerCommandHandler(
        request ->
            (watch.areWritesPaused() ? writesPausedResponse() : handler.apply(request))
                .thenApply(
                    response -> {
                      watch.beforeCommandResponse();
                      return response;
                    }));
  }

  private static CompletableFuture<CommandResponse> writesPausedResponse() {
    return CompletableFuture.completedFuture(
        CommandResponse.builder()
            .withStatus(RaftResponse.Status.ERROR)
            .withError(RaftError.Type.ILLEGAL_MEMBER_STATE)
            .build());
  }

  @Override
  public void registerJoinHandler(Function<JoinRequest, CompletableFuture<JoinResponse>> handler) {
    delegate.registerJoinHandler(
        request ->
            observeConfigurationChange(
                gate.runExclusively(
                    () -> handler.apply(request),
                    () -> JoinResponse.builder().withStatus(RaftResponse.Status.ERROR).build())));
  }

  @Override
  public void registerLeaveHandler(
      Function<LeaveRequest, CompletableFuture<LeaveResponse>> handler) {
    delegate.registerLeaveHandler(
        request ->
            observeConfigurationChange(
                gate.runExclusively(
                    () -> handler.apply(request),
                    () -> LeaveResponse.builder().withStatus(RaftResponse.Status.ERROR).build())));
  }

  @Override
  public void registerTransferHandler(
      Function<TransferRequest, CompletableFuture<TransferResponse>> handler) {
    delegate.registerTransferHandler(watch::onTransfer);
  }

  @Override
  public void registerConfigureHandler(
      Function<ConfigureRequest, CompletableFuture<ConfigureResponse>> handler) {
    delegate.registerConfigureHandler(
        request ->
            observeConfigurationChange(
                observeLeaderMessage(
                    request.leader(),
                    request.term(),
                    watch.onConfigure(request),
                    ObservedRaftProtocol::isOk)));
  }

  @Override
  public void registerReconfigureHandler(
      Function<ReconfigureRequest, CompletableFuture<ReconfigureResponse>> handler) {
    delegate.registerReconfigureHandler(
        request ->
            observeConfigurationChange(
                gate.runExclusively(
                    () -> handler.apply(withOwnConfiguration(request)),
                    () ->
                        ReconfigureResponse.builder()
                            .withStatus(RaftResponse.Status.ERROR)
                            .build())));
  }

  @Override
  public void registerInstallHandler(
      Function<InstallRequest, CompletableFuture<InstallResponse>> handler) {
    delegate.registerInstallHandler(
        request -> {
          // Reported before it is saved, so that no crash leaves a copy that is not known as one.
          if (request.complete()) {
            facts.offer(
                self.value(),
                new Fact.StateReceived(
                    self, new NodeId(request.leader().id()), request.snapshotIndex()));
          }
          return observeLeaderMessage(
              request.leader(),
              request.term(),
              watch.onInstall(request),
              ObservedRaftProtocol::isOk);
        });
  }

  @Override
  public void registerPollHandler(Function<PollRequest, CompletableFuture<PollResponse>> handler) {
    delegate.registerPollHandler(
        request -> {
          if (watch.shouldRejectCandidate(request.lastLogIndex(), request.lastLogTerm())) {
            return CompletableFuture.completedFuture(
                PollResponse.builder()
                    .withStatus(RaftResponse.Status.OK)
                    .withTerm(watch.term())
                    .withAccepted(false)
                    .build());
          }
          preVotes.onPreVoteRequest(request);
          return watch.onPoll(request);
        });
  }

  @Override
  public void registerVoteHandler(Function<VoteRequest, CompletableFuture<VoteResponse>> handler) {
    delegate.registerVoteHandler(
        guard.wrapHandler(
            request -> {
              if (watch.shouldRejectCandidate(request.lastLogIndex(), request.lastLogTerm())) {
                return rejectedVoteResponse();
              }
              preVotes.onVoteRequest(new NodeId(request.candidate().id()));
              return watch.onVote(request);
            }));
  }

  @Override
  public void registerAppendHandler(
      Function<AppendRequest, CompletableFuture<AppendResponse>> handler) {
    delegate.registerAppendHandler(
        request -> {
          CompletableFuture<AppendResponse> answer =
              observeLeaderMessage(
                  request.leader(),
                  request.term(),
                  watch
                      .onAppend(request)
                      .thenApply(
                          response -> {
                            watch.beforeAppendResponse(request, response);
                            return response;
                          }),
                  response -> isOk(response) && response.term() == request.term());
          return answer.whenComplete(
              (response, error) -> {
                if (error == null
                    && response.succeeded()
                    && response.lastLogIndex() >= request.commitIndex()) {
                  watch.onCaughtUp();
                }
              });
        });
  }
}
