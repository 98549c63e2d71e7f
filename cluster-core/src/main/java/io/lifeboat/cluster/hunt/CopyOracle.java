package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Finds intact copies that are given up: rebuilt automatically, quarantined, or damaged without
 * confirmation although the majority needs them.
 */
final class CopyOracle {
  private final ObservedQuorum quorum = new ObservedQuorum();
  private final ObservedCopies copies = new ObservedCopies();
  private final Map<CommandId, NodeId> unconfirmed = new HashMap<>();
  private final List<Symptom> symptoms = new ArrayList<>();
  private final Set<NodeId> rebuilding = new HashSet<>();

  private CopyOracle() {}

  static List<Symptom> judge(List<FactRecord> facts) {
    CopyOracle oracle = new CopyOracle();
    facts.forEach(oracle::accept);
    return oracle.symptoms;
  }

  private void accept(FactRecord record) {
    long atMs = record.atMicros() / 1_000;
    boolean automatic = Oracles.isAutomatic(record);
    switch (record.fact()) {
      case Fact.CommandRequested f when isUnconfirmedDamage(f.command()) ->
          unconfirmed.put(f.id(), Arguments.of(f.command()).node());
      case Fact.FaultChanged f when f.phase() == FaultPhase.INJECTING -> {
        NodeId node = unconfirmed.remove(record.cause());
        if (node != null) {
          checkDamage(node, f.fault(), atMs);
        }
      }
      case Fact.NodeQuarantined f when !copies.mayBeDamaged(f.node()) ->
          report(
              Symptom.Kind.FALSE_QUARANTINE,
              String.format(Locale.ROOT, "At %d ms, %s: %s", atMs, f.node(), f.explanation()));
      case Fact.RepairChanged f
          when automatic && f.repair() == RepairKind.REBUILD && f.phase() == RepairPhase.STARTED ->
          rebuilding.add(f.node());
      case Fact.RepairChanged f -> rebuilding.remove(f.node());
      // Raft removes the node, and Paxos restarts it with a new file.
      case Fact.NodeRemoved f when automatic -> checkRebuild(f.node(), atMs);
      case Fact.NodeStarting f when automatic -> checkRebuild(f.node(), atMs);
      default -> {
        // Other facts give up no copy.
      }
    }
    quorum.accept(record.fact());
    copies.accept(record.fact());
  }

  private static boolean isUnconfirmedDamage(Command command) {
    return CommandType.of(command).description().hasEvenIfLast()
        && !Arguments.of(command).isTrue(Arguments.EVEN_IF_LAST);
  }

  private void checkDamage(NodeId node, FaultKind fault, long atMs) {
    List<NodeId> left = new ArrayList<>(copies.possibleCopies());
    if (left.remove(node) && 2 * left.size() <= quorum.voters().size()) {
      report(
          Symptom.Kind.UNSAFE_DAMAGE,
          String.format(
              Locale.ROOT,
              "At %d ms the fault %s on %s left the copies %s for the voters %s.",
              atMs,
              Json.externalName(fault),
              node,
              left,
              quorum.voters()));
    }
  }

  private void checkRebuild(NodeId node, long atMs) {
    if (rebuilding.remove(node) && copies.isCorrectCopy(node)) {
      report(
          Symptom.Kind.REPAIR_COST_COPY,
          String.format(
              Locale.ROOT, "At %d ms it rebuilt %s, whose data no fault had reached.", atMs, node));
    }
  }

  private void report(Symptom.Kind kind, String evidence) {
    symptoms.add(Symptom.of(kind, "", evidence));
  }
}
