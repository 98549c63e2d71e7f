package io.lifeboat.cluster.node;

import io.lifeboat.cluster.keyvalue.ReplicaView;
import io.lifeboat.cluster.model.NodeId;

/** A running node with access to its state. */
public record Replica(NodeId node, ReplicaView probe) {}
