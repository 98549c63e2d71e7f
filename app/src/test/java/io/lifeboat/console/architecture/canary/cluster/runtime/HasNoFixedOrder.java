package io.lifeboat.console.architecture.canary.cluster.runtime;

import java.util.Set;

/** A canary: it bypasses the environment. */
public final class HasNoFixedOrder {
  Set<String> both(String one, String other) {
    return Set.of(one, other);
  }
}
