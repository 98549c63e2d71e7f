package io.lifeboat.cluster.architecture.canary.engine.paxos;

import io.lifeboat.cluster.architecture.canary.engine.atomix.MayKnowTheEngine;

/** Wrong on purpose: one engine uses a class of another. */
public final class ImportsAnotherEngine {
  Object other() {
    return new MayKnowTheEngine();
  }
}
