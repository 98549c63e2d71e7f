package io.lifeboat.cluster.node;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;

/** A running node with access to its state. */
public record Replica(NodeId node, ReplicaView probe) {}
