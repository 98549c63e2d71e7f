package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.environment.Environment;

/**
 * Exponential backoff with jitter. Resilience4j's draws from {@link Math#random}, which has no
 * seed.
 */
record Backoff(long firstMs, Environment environment) {
  /**
   * The wait after this many attempts. Its mean doubles with each, and it varies by half of that.
   */
  long waitMs(int attempts) {
    long meanMs = firstMs << (attempts - 1);
    return meanMs / 2 + Math.floorMod(environment.nextSeed(), meanMs + 1);
  }
}
