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
  private final PreVoteOrder preVotes;
  private final ChangeGate gate;
  private final RepeatedHeartbeats repeated;

  ObservedRaftProtocol(
      NodeId self,
      RaftServerProtocol delegate,
      MessageCounters counters,
      FactSink facts,
      ProtocolListener watch,
      VoteGuard guard,
      PreVoteOrder preVotes,
      ChangeGate gate,
      RepeatedHeartbeats repeated) {
    super(self, delegate, counters);
    this.facts = facts;
    this.watch = watch;
    this.guard = guard;
    this.preVotes = preVotes;
    this.gate = gate;
    this.repeated = repeated;
  }

  private <T extends RaftResponse> CompletableFuture<T> observed(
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
  public CompletableFuture<JoinResponse> join(MemberId to, JoinRequest request) {
    count(to, MessageKind.MEMBERSHIP);
    return delegate.join(to, request).thenCompose(this::adopted);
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
  public void registerQueryHandler(
      Function<QueryRequest, CompletableFuture<QueryResponse>> handler) {
    delegate.registerQueryHandler(request -> watch.answerRead(() -> handler.apply(request)));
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
  public void registerJoinHandler(Function<JoinRequest, CompletableFuture<JoinResponse>> handler) {
    delegate.registerJoinHandler(
        request ->
            changing(
                gate.pass(
                    () -> handler.apply(request),
                    () -> JoinResponse.builder().withStatus(RaftResponse.Status.ERROR).build())));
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
  public void registerTransferHandler(
      Function<TransferRequest, CompletableFuture<TransferResponse>> handler) {
    delegate.registerTransferHandler(watch::handOver);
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
}
