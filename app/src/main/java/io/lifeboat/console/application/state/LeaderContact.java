package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;

/** When a node last heard from a leader, on the fact clock. */
public record LeaderContact(NodeId leader, long heardAtMicros) {}
