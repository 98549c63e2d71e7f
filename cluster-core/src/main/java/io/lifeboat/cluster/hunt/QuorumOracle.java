package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds an automatic repair that takes away a node that the quorum has needed since before the
 * repair began. A fault that arrives later is not the repair's doing.
 */
final class QuorumOracle {
  /** The time that a node may need to close its files on a busy machine. */
  private static final long CLOSING_MS = 2_000;

  private final ObservedQuorum quorum = new ObservedQuorum();
  private final Map<NodeId, Long> neededSince = new HashMap<>();
  private final Map<NodeId, Long> damagedSince = new HashMap<>();
  private final Map<NodeId, Long> repairedSince = new HashMap<>();
  private final List<Symptom> symptoms = new ArrayList<>();
  private long longestStopMicros;

  private QuorumOracle() {}

  static List<Symptom> judge(List<FactRecord> facts) {
    QuorumOracle oracle = new QuorumOracle();
    facts.forEach(oracle::accept);
    return oracle.symptoms;
  }

  private void accept(FactRecord record) {
    long now = record.atMicros();
    boolean automatic = Oracles.isAutomatic(record);
    quorum.accept(record.fact());
    switch (record.fact()) {
      // A leader first hands over, for up to two timeouts.
      case Fact.ClusterStarting f ->
          longestStopMicros = (2L * f.electionTimeoutMs() + CLOSING_MS) * 1_000;
      case Fact.MachinePaused f -> longestStopMicros += f.pausedMs() * 1_000;
      case Fact.DamageFound f -> damagedSince.putIfAbsent(f.node(), now);
      case Fact.RepairChanged f when f.phase() != RepairPhase.STARTED ->
          repairedSince.remove(f.node());
      case Fact.RepairChanged f when automatic -> repairedSince.put(f.node(), now);
      case Fact.NodeStarted f -> damagedSince.remove(f.node());
      case Fact.NodeStopped f when automatic -> check(f.node(), "stopped", now);
      case Fact.NodeKilled f when automatic -> check(f.node(), "killed", now);
      case Fact.ConfigurationChanged _ ->
          repairedSince.keySet().stream()
              .filter(node -> !quorum.voters().contains(node))
              .forEach(node -> check(node, "removed", now));
      default -> {
        // Other facts are no steps of a repair.
      }
    }
    List<NodeId> needed = quorum.voters().stream().filter(quorum::needs).toList();
    neededSince.keySet().retainAll(needed);
    needed.forEach(node -> neededSince.putIfAbsent(node, now));
  }

  private void check(NodeId node, String action, long now) {
    // No fact marks the start of a repair that first stops its node.
    long earliest = Math.max(damagedSince.getOrDefault(node, 0L), now - longestStopMicros);
    long since = neededSince.getOrDefault(node, Long.MAX_VALUE);
    if (!quorum.exists() && since < repairedSince.getOrDefault(node, earliest)) {
      symptoms.add(
          Symptom.of(
              Symptom.Kind.REPAIR_COST_QUORUM,
              "",
              String.format(
                  Locale.ROOT,
                  "At %d ms it %s %s, which the quorum had needed for %d ms.",
                  now / 1_000,
                  action,
                  node,
                  (now - since) / 1_000)));
    }
  }
}
