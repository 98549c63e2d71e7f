package io.lifeboat.cluster.history.migration;

import tools.jackson.databind.node.ObjectNode;

/**
 * Upgrades the facts of a recording in version 1, which releases up to 1.3.0 wrote, as they are
 * read. No other code knows what those releases wrote differently, and no file is rewritten.
 */
public final class Version1 {
  private Version1() {}

  /** Changes a fact into what version 2 holds. A fact that is not well formed is left alone. */
  public static void upgrade(ObjectNode fact) {
    Version1Faults.upgrade(fact);
  }
}
