package io.lifeboat.cluster.history.migration;

import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Fields that were left out, because they had their usual value or did not exist yet. */
final class Version1Defaults {
  private Version1Defaults() {}

  static void upgrade(ObjectNode fact) {
    switch (fact.path("kind").asString("")) {
      case "cluster-starting" -> nameEngine(fact);
      case "gateway-figures" -> fact.path("classes").forEach(Version1Defaults::countArrivals);
      default -> {}
    }
  }

  private static void nameEngine(ObjectNode start) {
    boolean isPaxos = start.path("algorithm").asString("").equals("PAXOS");
    start.remove("algorithm");
    if (!start.hasNonNull("engine")) {
      start.put("engine", isPaxos ? "PAXOS" : "ATOMIX");
    }
  }

  /** As many requests began in a period as ended in it. */
  private static void countArrivals(JsonNode figures) {
    if (figures instanceof ObjectNode counted && !counted.hasNonNull("arrived")) {
      counted.put(
          "arrived",
          Stream.of("full", "stale", "refused", "failed", "notKnown")
              .mapToLong(outcome -> counted.path(outcome).asLong(0))
              .sum());
    }
  }
}
