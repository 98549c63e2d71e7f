package io.lifeboat.cluster.network;

import io.lifeboat.cluster.model.NodeId;

/** A message on a disturbed link, without its content. */
public record MessageEnvelope(
    NodeId from, NodeId to, MessageClassifier.Classification what, boolean answer, int bytes) {}
