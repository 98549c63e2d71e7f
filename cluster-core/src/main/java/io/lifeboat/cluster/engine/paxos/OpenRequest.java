package io.lifeboat.cluster.engine.paxos;

/**
 * Decides when a request with a large response is sent again. A fixed timeout would fill a thin
 * link with copies of the response. But a link keeps its order, and nothing else arrives while the
 * response is on its way. So a request counts as lost only if the peer is heard for a while, and
 * has not answered.
 */
final class OpenRequest {
  static final int PATIENCE_HEARTBEATS = 2;

  private boolean wasHeard;
  private int heardHeartbeats;

  void onPeerHeard() {
    wasHeard = true;
  }

  /** Call this once for each heartbeat interval. Returns whether the request counts as lost. */
  boolean tick() {
    heardHeartbeats += wasHeard ? 1 : 0;
    wasHeard = false;
    return heardHeartbeats >= PATIENCE_HEARTBEATS;
  }
}
