package io.lifeboat.cluster.raft;

import io.atomix.cluster.MemberId;
import io.atomix.primitive.session.SessionId;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CloseSessionResponse;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.ConfigurationResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.HeartbeatRequest;
import io.atomix.protocols.raft.protocol.HeartbeatResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.JoinResponse;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.KeepAliveResponse;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.LeaveResponse;
import io.atomix.protocols.raft.protocol.MetadataRequest;
import io.atomix.protocols.raft.protocol.MetadataResponse;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OpenSessionResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.PublishRequest;
import io.atomix.protocols.raft.protocol.QueryRequest;
import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.protocol.ReconfigureRequest;
import io.atomix.protocols.raft.protocol.ReconfigureResponse;
import io.atomix.protocols.raft.protocol.ResetRequest;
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
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Observes the messages between one server and the others. Every request is counted, and each poll,
 * vote, install, configure and transfer is reported as a fact, with its response. It changes
 * messages only through the guards and gates of this package, and it delays the promotion of a
 * learner until it has caught up. Faults act at a lower level, on bytes.
 */
final class ObservedRaftProtocol implements RaftServerProtocol {
  private final NodeId self;
  private final RaftServerProtocol delegate;
  private final MessageCounters counters;
  private final FactSink facts;
  private final Watch watch;
  private final VoteGuard guard;
  private final PreVoteOrder preVotes;
  private final ChangeGate gate;
  private final RepeatedHeartbeats repeated;

  ObservedRaftProtocol(
      NodeId self,
      RaftServerProtocol delegate,
      MessageCounters counters,
      FactSink facts,
      Watch watch,
      VoteGuard guard,
      PreVoteOrder preVotes,
      ChangeGate gate,
      RepeatedHeartbeats repeated) {
    this.self = self;
    this.delegate = delegate;
    this.counters = counters;
    this.facts = facts;
    this.watch = watch;
    this.guard = guard;
    this.preVotes = preVotes;
    this.gate = gate;
    this.repeated = repeated;
  }

  /** Callbacks for messages that the node must react to, on its Raft thread or another one. */
  interface Watch {
    long term();

    /** Called on the Raft thread before each request for a vote. */
    void asksForVotes();

    /** Called on a network thread after each response to an append request. */
    void appendAnswered(NodeId by);

    /** Called on a network thread to handle an append request, in place of the engine's handler. */
    CompletableFuture<AppendResponse> append(AppendRequest request);

    /** Called on a network thread to handle a part of a snapshot, in place of the engine. */
    CompletableFuture<InstallResponse> install(InstallRequest part);

    /** Called on the Raft thread before a part of a snapshot is sent; null when it is damaged. */
    @Nullable InstallRequest toSend(InstallRequest part);

    /** Called on a network thread to handle a request for a pre-vote, in place of the engine. */
    CompletableFuture<PollResponse> poll(PollRequest request);

    /** Called on a network thread to handle a request for a vote, in place of the engine. */
    CompletableFuture<VoteResponse> vote(VoteRequest request);

    /** Called on a network thread to handle a configuration, in place of the engine. */
    CompletableFuture<ConfigureResponse> configure(ConfigureRequest request);

    /** The guard of the node's configuration. Use it on the Raft thread. */
    ConfigurationGuard configurations();

    /** Called on a network thread with a committed configuration; completes when it is stored. */
    CompletableFuture<Void> received(Configuration committed);

    /** The term of the configuration that the node uses. */
    long configurationTerm();

    /** Called on a network thread with the term of another node. */
    void sawTerm(long term);

    /** Whether the node may send entries and ask for votes. */
    boolean mayLead();

    /**
     * Whether a candidate with this last entry may lack entries that the node's log does not show.
     */
    boolean refusesCandidate(long lastIndex, long lastTerm);

    /** Called on the Raft thread before entries are sent. */
    void sendsAppend(AppendRequest request);

    /** Called on the Raft thread before any response to an append request is sent. */
    void answersAppend(AppendRequest request, AppendResponse response);

    /** Called on the Raft thread before the response to any other message is sent. */
    void answers();

    /** Called before a client's command is answered, on the apply thread or another one. */
    void answersCommand();

    /**
     * Called on a network thread when a client's read arrives. The read is answered as soon as this
     * node may do so.
     */
    CompletableFuture<QueryResponse> answerRead(Supplier<CompletableFuture<QueryResponse>> answer);

    /** Whether this leader is briefly refusing writes because it is transferring leadership. */
    boolean writesWait();

    /** Called on a network thread when another node asks for a leadership transfer. */
    CompletableFuture<TransferResponse> handOver(TransferRequest request);

    /** Called after the node accepted an append, install or configure request from a leader. */
    void heardFrom(NodeId leader, long term);

    /**
     * Called after an append request that left the node with all entries that the leader reported
     * as committed.
     */
    void caughtUp();

    /** Whether the node recently had all entries that the leader reported as committed. */
    boolean isCaughtUp();

    /** Called after a message that may have changed the node's configuration. */
    void configurationMayHaveChanged();
  }

  private void count(MemberId to, MessageKind kind) {
    counters.sent(self, new NodeId(to.id()), kind);
  }

  private <T extends RaftResponse> CompletableFuture<T> observed(
      MemberId member,
      MessageKind kind,
      long requestTerm,
      CompletableFuture<T> answer,
      Predicate<T> granted) {
    NodeId to = new NodeId(member.id());
    counters.sent(self, to, kind);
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
            watch.heardFrom(new NodeId(leader.id()), term);
          }
        });
  }

  private <T> CompletableFuture<T> changing(CompletableFuture<T> answer) {
    return answer.whenComplete((response, error) -> watch.configurationMayHaveChanged());
  }

  private static boolean isOk(RaftResponse response) {
    return response.status() == RaftResponse.Status.OK;
  }

  @Override
  public CompletableFuture<OpenSessionResponse> openSession(
      MemberId to, OpenSessionRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.openSession(to, request);
  }

  @Override
  public CompletableFuture<CloseSessionResponse> closeSession(
      MemberId to, CloseSessionRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.closeSession(to, request);
  }

  @Override
  public CompletableFuture<KeepAliveResponse> keepAlive(MemberId to, KeepAliveRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.keepAlive(to, request);
  }

  @Override
  public CompletableFuture<QueryResponse> query(MemberId to, QueryRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.query(to, request);
  }

  @Override
  public CompletableFuture<CommandResponse> command(MemberId to, CommandRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.command(to, request);
  }

  @Override
  public CompletableFuture<MetadataResponse> metadata(MemberId to, MetadataRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.metadata(to, request);
  }

  @Override
  public CompletableFuture<JoinResponse> join(MemberId to, JoinRequest request) {
    count(to, MessageKind.MEMBERSHIP);
    return delegate.join(to, request).thenCompose(this::adopted);
  }

  @Override
  public CompletableFuture<LeaveResponse> leave(MemberId to, LeaveRequest request) {
    count(to, MessageKind.MEMBERSHIP);
    return delegate.leave(to, request);
  }

  @Override
  public CompletableFuture<ReconfigureResponse> reconfigure(
      MemberId to, ReconfigureRequest request) {
    if (isOwnPromotion(request) && !watch.isCaughtUp()) {
      // The engine would ask to become a voter before it has the log. It retries a little later.
      return tryAgain();
    }
    count(to, MessageKind.MEMBERSHIP);
    return delegate
        .reconfigure(to, request)
        .thenCompose(
            answer ->
                // After this error the engine would never ask again.
                answer.error() != null
                        && answer.error().type() == RaftError.Type.CONFIGURATION_ERROR
                    ? tryAgain()
                    : adopted(answer));
  }

  private static CompletableFuture<ReconfigureResponse> tryAgain() {
    return CompletableFuture.completedFuture(
        ReconfigureResponse.builder()
            .withStatus(RaftResponse.Status.ERROR)
            .withError(RaftError.Type.UNAVAILABLE)
            .build());
  }

  /** A leader agrees to a change only after it is committed. */
  private <T extends ConfigurationResponse> CompletableFuture<T> adopted(T answer) {
    if (!isOk(answer)) {
      return CompletableFuture.completedFuture(answer);
    }
    return watch
        .received(
            new Configuration(answer.index(), answer.term(), answer.timestamp(), answer.members()))
        .thenApply(stored -> answer);
  }

  /**
   * The engine promotes a learner only if both name the same term for their configuration. After a
   * change of leader they may differ for ever.
   */
  private ReconfigureRequest ofOwnConfiguration(ReconfigureRequest request) {
    return new ReconfigureRequest(request.member(), 0, watch.configurationTerm());
  }

  private boolean isOwnPromotion(ReconfigureRequest request) {
    return request.member().memberId().id().equals(self.value())
        && request.member().getType() == RaftMember.Type.ACTIVE;
  }

  @Override
  public CompletableFuture<HeartbeatResponse> heartbeat(MemberId to, HeartbeatRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.heartbeat(to, request);
  }

  @Override
  public CompletableFuture<PollResponse> poll(MemberId to, PollRequest request) {
    if (!watch.mayLead() || preVotes.givesWay(request)) {
      return CompletableFuture.completedFuture(notCounted(request));
    }
    return observed(
            to,
            MessageKind.POLL,
            request.term(),
            delegate.poll(to, request),
            PollResponse::accepted)
        .thenApply(
            answer ->
                answer.accepted() && preVotes.givesWay(request) ? notCounted(request) : answer);
  }

  private static PollResponse notCounted(PollRequest request) {
    return PollResponse.builder()
        .withStatus(RaftResponse.Status.OK)
        .withTerm(request.term())
        .withAccepted(false)
        .build();
  }

  @Override
  public CompletableFuture<VoteResponse> vote(MemberId to, VoteRequest request) {
    watch.asksForVotes();
    if (!watch.mayLead()) {
      return noVote();
    }
    return guard.standing(
        request,
        () ->
            observed(
                to,
                MessageKind.VOTE,
                request.term(),
                delegate.vote(to, request),
                VoteResponse::voted));
  }

  private CompletableFuture<VoteResponse> noVote() {
    return CompletableFuture.completedFuture(
        VoteResponse.builder()
            .withStatus(RaftResponse.Status.OK)
            .withTerm(watch.term())
            .withVoted(false)
            .build());
  }

  @Override
  public CompletableFuture<ConfigureResponse> configure(MemberId to, ConfigureRequest request) {
    return observed(
        to,
        MessageKind.CONFIGURE,
        request.term(),
        delegate.configure(to, watch.configurations().toSend(request)),
        ObservedRaftProtocol::isOk);
  }

  @Override
  public CompletableFuture<InstallResponse> install(MemberId to, InstallRequest part) {
    InstallRequest request = watch.toSend(part);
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
            observed(
                to,
                MessageKind.INSTALL,
                request.term(),
                delegate
                    .install(to, request)
                    .thenApply(answer -> askWhyRefused(to, request, answer)),
                ObservedRaftProtocol::isOk));
  }

  /**
   * The answer to a snapshot has no term. A leader would never learn that the follower refuses it
   * because of a later one, and its requests would keep that follower from starting an election.
   */
  private InstallResponse askWhyRefused(
      MemberId to, InstallRequest request, InstallResponse answer) {
    if (!isOk(answer)) {
      var _ =
          append(to, AppendGuard.heartbeat(request.term(), request.leader(), 0))
              .thenAccept(heard -> watch.sawTerm(heard.term()));
    }
    return answer;
  }

  @Override
  public CompletableFuture<TransferResponse> transfer(MemberId to, TransferRequest request) {
    return observed(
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
    AppendResponse known = repeated.answer(to, request);
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    long sentMs = repeated.nowMs();
    count(to, request.entries().isEmpty() ? MessageKind.HEARTBEAT : MessageKind.APPEND);
    if (!request.entries().isEmpty()) {
      watch.sendsAppend(request);
    }
    CompletableFuture<AppendResponse> answer = withinTerm(request, delegate.append(to, request));
    return answer.whenComplete(
        (response, error) -> {
          if (error == null) {
            repeated.answered(to, request, sentMs, response);
            watch.appendAnswered(new NodeId(to.id()));
          } else {
            repeated.unanswered(to);
          }
        });
  }

  /**
   * Drops the outcome of a request of an earlier term. If the node leads again, the engine would
   * count its open requests to that follower down below zero, and never send it another heartbeat.
   */
  private CompletableFuture<AppendResponse> withinTerm(
      AppendRequest request, CompletableFuture<AppendResponse> answer) {
    return answer
        .handle((response, error) -> request.term() == watch.term())
        .thenCompose(current -> current ? answer : new CompletableFuture<>());
  }

  @Override
  public void publish(MemberId to, PublishRequest request) {
    count(to, MessageKind.CLIENT);
    delegate.publish(to, request);
  }

  @Override
  public void registerOpenSessionHandler(
      Function<OpenSessionRequest, CompletableFuture<OpenSessionResponse>> handler) {
    delegate.registerOpenSessionHandler(handler);
  }

  @Override
  public void unregisterOpenSessionHandler() {
    delegate.unregisterOpenSessionHandler();
  }

  @Override
  public void registerCloseSessionHandler(
      Function<CloseSessionRequest, CompletableFuture<CloseSessionResponse>> handler) {
    delegate.registerCloseSessionHandler(handler);
  }

  @Override
  public void unregisterCloseSessionHandler() {
    delegate.unregisterCloseSessionHandler();
  }

  @Override
  public void registerKeepAliveHandler(
      Function<KeepAliveRequest, CompletableFuture<KeepAliveResponse>> handler) {
    delegate.registerKeepAliveHandler(handler);
  }

  @Override
  public void unregisterKeepAliveHandler() {
    delegate.unregisterKeepAliveHandler();
  }

  @Override
  public void registerQueryHandler(
      Function<QueryRequest, CompletableFuture<QueryResponse>> handler) {
    delegate.registerQueryHandler(request -> watch.answerRead(() -> handler.apply(request)));
  }

  @Override
  public void unregisterQueryHandler() {
    delegate.unregisterQueryHandler();
  }

  @Override
  public void registerCommandHandler(
      Function<CommandRequest, CompletableFuture<CommandResponse>> handler) {
    delegate.registerCommandHandler(
        request ->
            (watch.writesWait() ? notNow() : handler.apply(request))
                .thenApply(
                    response -> {
                      watch.answersCommand();
                      return response;
                    }));
  }

  private static CompletableFuture<CommandResponse> notNow() {
    return CompletableFuture.completedFuture(
        CommandResponse.builder()
            .withStatus(RaftResponse.Status.ERROR)
            .withError(RaftError.Type.ILLEGAL_MEMBER_STATE)
            .build());
  }

  @Override
  public void unregisterCommandHandler() {
    delegate.unregisterCommandHandler();
  }

  @Override
  public void registerMetadataHandler(
      Function<MetadataRequest, CompletableFuture<MetadataResponse>> handler) {
    delegate.registerMetadataHandler(handler);
  }

  @Override
  public void unregisterMetadataHandler() {
    delegate.unregisterMetadataHandler();
  }

  @Override
  public void registerJoinHandler(Function<JoinRequest, CompletableFuture<JoinResponse>> handler) {
    delegate.registerJoinHandler(
        request ->
            changing(
                gate.pass(
                    () -> handler.apply(request),
                    () -> JoinResponse.builder().withStatus(RaftResponse.Status.ERROR).build())));
  }

  @Override
  public void unregisterJoinHandler() {
    delegate.unregisterJoinHandler();
  }

  @Override
  public void registerLeaveHandler(
      Function<LeaveRequest, CompletableFuture<LeaveResponse>> handler) {
    delegate.registerLeaveHandler(
        request ->
            changing(
                gate.pass(
                    () -> handler.apply(request),
                    () -> LeaveResponse.builder().withStatus(RaftResponse.Status.ERROR).build())));
  }

  @Override
  public void unregisterLeaveHandler() {
    delegate.unregisterLeaveHandler();
  }

  @Override
  public void registerTransferHandler(
      Function<TransferRequest, CompletableFuture<TransferResponse>> handler) {
    delegate.registerTransferHandler(watch::handOver);
  }

  @Override
  public void unregisterTransferHandler() {
    delegate.unregisterTransferHandler();
  }

  @Override
  public void registerConfigureHandler(
      Function<ConfigureRequest, CompletableFuture<ConfigureResponse>> handler) {
    delegate.registerConfigureHandler(
        request ->
            changing(
                observeLeaderMessage(
                    request.leader(),
                    request.term(),
                    watch.configure(request),
                    ObservedRaftProtocol::isOk)));
  }

  @Override
  public void unregisterConfigureHandler() {
    delegate.unregisterConfigureHandler();
  }

  @Override
  public void registerReconfigureHandler(
      Function<ReconfigureRequest, CompletableFuture<ReconfigureResponse>> handler) {
    delegate.registerReconfigureHandler(
        request ->
            changing(
                gate.pass(
                    () -> handler.apply(ofOwnConfiguration(request)),
                    () ->
                        ReconfigureResponse.builder()
                            .withStatus(RaftResponse.Status.ERROR)
                            .build())));
  }

  @Override
  public void unregisterReconfigureHandler() {
    delegate.unregisterReconfigureHandler();
  }

  @Override
  public void registerInstallHandler(
      Function<InstallRequest, CompletableFuture<InstallResponse>> handler) {
    delegate.registerInstallHandler(
        request ->
            observeLeaderMessage(
                request.leader(),
                request.term(),
                noted(watch.install(request)),
                ObservedRaftProtocol::isOk));
  }

  /**
   * Notifies the watch before a response is sent, so that the state it acknowledges is recorded
   * first.
   */
  private <T> CompletableFuture<T> noted(CompletableFuture<T> answer) {
    return answer.thenApply(
        response -> {
          watch.answers();
          return response;
        });
  }

  @Override
  public void unregisterInstallHandler() {
    delegate.unregisterInstallHandler();
  }

  @Override
  public void registerPollHandler(Function<PollRequest, CompletableFuture<PollResponse>> handler) {
    delegate.registerPollHandler(
        request -> {
          if (watch.refusesCandidate(request.lastLogIndex(), request.lastLogTerm())) {
            return CompletableFuture.completedFuture(
                PollResponse.builder()
                    .withStatus(RaftResponse.Status.OK)
                    .withTerm(watch.term())
                    .withAccepted(false)
                    .build());
          }
          preVotes.otherAsks(request);
          return noted(watch.poll(request));
        });
  }

  @Override
  public void unregisterPollHandler() {
    delegate.unregisterPollHandler();
  }

  @Override
  public void registerVoteHandler(Function<VoteRequest, CompletableFuture<VoteResponse>> handler) {
    delegate.registerVoteHandler(
        guard.guarding(
            request -> {
              if (watch.refusesCandidate(request.lastLogIndex(), request.lastLogTerm())) {
                return noVote();
              }
              preVotes.otherStands(new NodeId(request.candidate().id()));
              return noted(watch.vote(request));
            }));
  }

  @Override
  public void unregisterVoteHandler() {
    delegate.unregisterVoteHandler();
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
                      .append(request)
                      .thenApply(
                          response -> {
                            watch.answersAppend(request, response);
                            return response;
                          }),
                  response -> isOk(response) && response.term() == request.term());
          return answer.whenComplete(
              (response, error) -> {
                if (error == null
                    && response.succeeded()
                    && response.lastLogIndex() >= request.commitIndex()) {
                  watch.caughtUp();
                }
              });
        });
  }

  @Override
  public void unregisterAppendHandler() {
    delegate.unregisterAppendHandler();
  }

  @Override
  public void registerResetListener(
      SessionId sessionId, Consumer<ResetRequest> listener, Executor executor) {
    delegate.registerResetListener(sessionId, listener, executor);
  }

  @Override
  public void unregisterResetListener(SessionId sessionId) {
    delegate.unregisterResetListener(sessionId);
  }
}
