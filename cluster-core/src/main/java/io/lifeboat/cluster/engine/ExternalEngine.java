package io.lifeboat.cluster.engine;

import java.io.IOException;

/** An engine whose nodes are processes of another program. */
public non-sealed interface ExternalEngine extends Engine {
  /** Reserves what the members of a cluster share, such as ports. It starts no member. */
  ExternalCluster prepare(ExternalSetup setup) throws IOException;
}
