package io.lifeboat.cluster.history.migration;

import tools.jackson.databind.node.ObjectNode;

/** The commands that cause faults. */
final class Version1Faults {
  private Version1Faults() {}

  static void upgrade(ObjectNode fact) {}
}
