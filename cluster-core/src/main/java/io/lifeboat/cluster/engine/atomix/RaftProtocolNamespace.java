package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.utils.serializer.Namespace;
import io.atomix.utils.serializer.Serializer;

/**
 * The classes in messages between servers. The engine's list lacks the two classes for leadership
 * transfers, which would fail with "Class is not registered". This list includes them.
 */
final class RaftProtocolNamespace {
  static final String PREFIX = "lifeboat";

  static final Serializer SERIALIZER =
      Serializer.using(
          Namespace.builder()
              .register(RaftNamespaces.RAFT_PROTOCOL)
              .register(TransferRequest.class)
              .register(TransferResponse.class)
              .build("LifeboatRaftProtocol"));

  private RaftProtocolNamespace() {}
}
