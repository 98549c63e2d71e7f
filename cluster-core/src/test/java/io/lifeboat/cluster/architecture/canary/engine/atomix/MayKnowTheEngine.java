package io.lifeboat.cluster.architecture.canary.engine.atomix;

import io.atomix.protocols.raft.RaftServer;

/** Right: an engine room. */
public final class MayKnowTheEngine {
  RaftServer.Role role() {
    return RaftServer.Role.FOLLOWER;
  }
}
