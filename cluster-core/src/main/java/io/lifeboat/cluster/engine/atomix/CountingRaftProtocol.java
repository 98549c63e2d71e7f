package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.primitive.session.SessionId;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CloseSessionResponse;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.HeartbeatRequest;
import io.atomix.protocols.raft.protocol.HeartbeatResponse;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.KeepAliveResponse;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.LeaveResponse;
import io.atomix.protocols.raft.protocol.MetadataRequest;
import io.atomix.protocols.raft.protocol.MetadataResponse;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OpenSessionResponse;
import io.atomix.protocols.raft.protocol.PublishRequest;
import io.atomix.protocols.raft.protocol.QueryRequest;
import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.protocol.ResetRequest;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** The part of a server's protocol that no guard changes: requests are counted and passed on. */
abstract class CountingRaftProtocol implements RaftServerProtocol {
  final NodeId self;
  final RaftServerProtocol delegate;
  private final MessageCounters counters;

  CountingRaftProtocol(NodeId self, RaftServerProtocol delegate, MessageCounters counters) {
    this.self = self;
    this.delegate = delegate;
    this.counters = counters;
  }

  final void count(MemberId to, MessageKind kind) {
    counters.countSent(self, new NodeId(to.id()), kind);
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
  public CompletableFuture<LeaveResponse> leave(MemberId to, LeaveRequest request) {
    count(to, MessageKind.MEMBERSHIP);
    return delegate.leave(to, request);
  }

  @Override
  public CompletableFuture<HeartbeatResponse> heartbeat(MemberId to, HeartbeatRequest request) {
    count(to, MessageKind.CLIENT);
    return delegate.heartbeat(to, request);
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
  public void unregisterQueryHandler() {
    delegate.unregisterQueryHandler();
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
  public void unregisterJoinHandler() {
    delegate.unregisterJoinHandler();
  }

  @Override
  public void unregisterLeaveHandler() {
    delegate.unregisterLeaveHandler();
  }

  @Override
  public void unregisterTransferHandler() {
    delegate.unregisterTransferHandler();
  }

  @Override
  public void unregisterConfigureHandler() {
    delegate.unregisterConfigureHandler();
  }

  @Override
  public void unregisterReconfigureHandler() {
    delegate.unregisterReconfigureHandler();
  }

  @Override
  public void unregisterInstallHandler() {
    delegate.unregisterInstallHandler();
  }

  @Override
  public void unregisterPollHandler() {
    delegate.unregisterPollHandler();
  }

  @Override
  public void unregisterVoteHandler() {
    delegate.unregisterVoteHandler();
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
