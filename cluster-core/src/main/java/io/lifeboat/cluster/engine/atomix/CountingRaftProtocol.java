package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.partition.impl.RaftServerCommunicator;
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
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters;
import java.util.concurrent.CompletableFuture;

/** The engine's own protocol, which also counts the requests that no guard changes. */
abstract class CountingRaftProtocol extends RaftServerCommunicator {
  final NodeId self;
  private final MessageCounters counters;

  CountingRaftProtocol(NodeId self, ClusterCommunicationService network, MessageCounters counters) {
    super(RaftProtocolNamespace.PREFIX, RaftProtocolNamespace.SERIALIZER, network);
    this.self = self;
    this.counters = counters;
  }

  final void count(MemberId to, MessageKind kind) {
    counters.countSent(self, new NodeId(to.id()), kind);
  }

  @Override
  public CompletableFuture<OpenSessionResponse> openSession(
      MemberId to, OpenSessionRequest request) {
    count(to, MessageKind.CLIENT);
    return super.openSession(to, request);
  }

  @Override
  public CompletableFuture<CloseSessionResponse> closeSession(
      MemberId to, CloseSessionRequest request) {
    count(to, MessageKind.CLIENT);
    return super.closeSession(to, request);
  }

  @Override
  public CompletableFuture<KeepAliveResponse> keepAlive(MemberId to, KeepAliveRequest request) {
    count(to, MessageKind.CLIENT);
    return super.keepAlive(to, request);
  }

  @Override
  public CompletableFuture<QueryResponse> query(MemberId to, QueryRequest request) {
    count(to, MessageKind.CLIENT);
    return super.query(to, request);
  }

  @Override
  public CompletableFuture<CommandResponse> command(MemberId to, CommandRequest request) {
    count(to, MessageKind.CLIENT);
    return super.command(to, request);
  }

  @Override
  public CompletableFuture<MetadataResponse> metadata(MemberId to, MetadataRequest request) {
    count(to, MessageKind.CLIENT);
    return super.metadata(to, request);
  }

  @Override
  public CompletableFuture<LeaveResponse> leave(MemberId to, LeaveRequest request) {
    count(to, MessageKind.MEMBERSHIP);
    return super.leave(to, request);
  }

  @Override
  public CompletableFuture<HeartbeatResponse> heartbeat(MemberId to, HeartbeatRequest request) {
    count(to, MessageKind.CLIENT);
    return super.heartbeat(to, request);
  }

  @Override
  public void publish(MemberId to, PublishRequest request) {
    count(to, MessageKind.CLIENT);
    super.publish(to, request);
  }
}
