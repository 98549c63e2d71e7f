package io.lifeboat.cluster.engine.session;

import io.atomix.cluster.MemberId;
import io.atomix.primitive.session.SessionId;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CloseSessionResponse;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.HeartbeatRequest;
import io.atomix.protocols.raft.protocol.HeartbeatResponse;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.KeepAliveResponse;
import io.atomix.protocols.raft.protocol.MetadataRequest;
import io.atomix.protocols.raft.protocol.MetadataResponse;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OpenSessionResponse;
import io.atomix.protocols.raft.protocol.OperationResponse;
import io.atomix.protocols.raft.protocol.PublishRequest;
import io.atomix.protocols.raft.protocol.QueryRequest;
import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.RaftClientProtocol;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.ResetRequest;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.model.NodeId;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Connects {@link SessionPool} to a cluster without the engine's sessions. Clients thus find
 * leaders, retry and give up in the same way with every algorithm, and a comparison measures only
 * the algorithms. A session needs no log entry here: it is a number that no other client has.
 */
record CommandPortAdapter(CommandPort port, AtomicLong lastSession) implements RaftClientProtocol {

  @Override
  public CompletableFuture<OpenSessionResponse> openSession(
      MemberId member, OpenSessionRequest request) {
    return CompletableFuture.completedFuture(
        OpenSessionResponse.builder()
            .withStatus(RaftResponse.Status.OK)
            .withSession(lastSession.incrementAndGet())
            .withTimeout(request.maxTimeout())
            .build());
  }

  @Override
  public CompletableFuture<CloseSessionResponse> closeSession(
      MemberId member, CloseSessionRequest request) {
    return CompletableFuture.completedFuture(
        CloseSessionResponse.builder().withStatus(RaftResponse.Status.OK).build());
  }

  @Override
  public CompletableFuture<KeepAliveResponse> keepAlive(MemberId member, KeepAliveRequest request) {
    return new CompletableFuture<>(); // these sessions do not expire
  }

  @Override
  public CompletableFuture<QueryResponse> query(MemberId member, QueryRequest request) {
    return respond(
        port.read(
            new NodeId(member.id()), request.operation().id().id(), request.operation().value()),
        QueryResponse::builder);
  }

  @Override
  public CompletableFuture<CommandResponse> command(MemberId member, CommandRequest request) {
    return respond(
        port.command(
            new NodeId(member.id()),
            request.session(),
            request.sequenceNumber(),
            request.operation().id().id(),
            request.operation().value()),
        CommandResponse::builder);
  }

  private static <T extends OperationResponse> CompletableFuture<T> respond(
      CompletableFuture<byte[]> answer,
      Supplier<? extends OperationResponse.Builder<?, T>> response) {
    return answer.handle((result, error) -> {
      OperationResponse.Builder<?, T> builder = response.get();
      if (error == null) {
        builder.withStatus(RaftResponse.Status.OK);
        builder.withResult(result);
        return builder.build();
      }
      Throwable cause = Futures.unwrap(error);
      if (cause instanceof CommandPort.RetryLaterException) {
        builder.withStatus(RaftResponse.Status.ERROR);
        builder.withError(new RaftError(RaftError.Type.NO_LEADER, cause.getMessage()));
        return builder.build();
      }
      throw new CompletionException(cause);
    });
  }

  @Override
  public CompletableFuture<MetadataResponse> metadata(MemberId member, MetadataRequest request) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("no metadata"));
  }

  @Override
  public void reset(Set<MemberId> members, ResetRequest request) {}

  @Override
  public void registerHeartbeatHandler(
      Function<HeartbeatRequest, CompletableFuture<HeartbeatResponse>> handler) {}

  @Override
  public void unregisterHeartbeatHandler() {}

  @Override
  public void registerPublishListener(
      SessionId sessionId, Consumer<PublishRequest> listener, Executor executor) {}

  @Override
  public void unregisterPublishListener(SessionId sessionId) {}
}
