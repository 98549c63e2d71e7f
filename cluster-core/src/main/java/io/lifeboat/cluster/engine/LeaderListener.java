package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.model.NodeId;

/** Receives changes of leadership from the nodes, on their Raft threads. It must not block. */
public interface LeaderListener {

  /** The node was elected in this term. */
  void onElected(NodeId node, long term);

  /** The node committed its first entry of this term, so it can serve clients. */
  void onReady(NodeId node, long term);

  /** The node no longer leads this term. */
  void onLeadershipLost(NodeId node, long term);

  /** The node has found a damaged record, and cannot lead until it is repaired. */
  default void onRecordWithheld(NodeId node) {}
}
