package io.lifeboat.cluster.architecture.canary.detection;

import io.lifeboat.cluster.architecture.canary.engine.etcd.Member;

/** Wrong on purpose: it uses a class of the etcd engine. */
public final class ImportsAnExternalEngine {
  Object member() {
    return new Member();
  }
}
