package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.quorum.FileVerdict;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.quorum.StateVerdict;

/** Follows damage from its injection to its repair. */
final class DamageReducer {
  /** A comparison that is reported this long after some damage has started after it. */
  private static final long COMPARISON_MICROS = 10_000_000;

  private DamageReducer() {}

  /** A node that starts rebuilds its state from the log, unless its files hold a wrong one. */
  static KnownDamage onStarting(KnownDamage known, NodeId node) {
    boolean staysWrong =
        known.isStateOnDisk() && known.stateOf(node).integrity() == Integrity.DAMAGED;
    return (staysWrong ? known : known.withoutStateOf(node))
        .withoutInjected(node, InjectedDamage::isInMemory);
  }

  static KnownDamage onRemoved(KnownDamage known, NodeId node) {
    return known
        .withoutStateOf(node)
        .withFiles(node, _ -> FileVerdict.NONE)
        .withoutInjected(node, _ -> true);
  }

  static KnownDamage onFault(KnownDamage known, Fact.FaultChanged f, long at) {
    if (!f.fault().isDamage()) {
      return known;
    }
    KnownDamage.OpenFault before = known.faults().get(f.id());
    boolean hasActed = !f.explanation().isEmpty() || (before != null && before.hasActed());
    KnownDamage next =
        known.withFault(
            f.id(), f.phase().isActive() ? new KnownDamage.OpenFault(f.targets(), hasActed) : null);
    for (NodeId node : f.targets()) {
      if (f.phase() == FaultPhase.COMPLETED && hasActed) {
        next = next.withInjected(new InjectedDamage(f.fault(), node, at));
      } else if (f.phase() == FaultPhase.VERIFIED && f.fault() == FaultKind.WIPED_DISK) {
        next = next.withFiles(node, files -> files.withWiped(true));
      }
    }
    return next;
  }

  static KnownDamage onFound(KnownDamage known, Fact.DamageFound f, long at) {
    Finding first = f.findings().getFirst();
    return first.part() == FilePart.STATE
        ? known.withState(f.node(), state -> state.withChangedEntry(first.file()))
        : known.withFiles(f.node(), files -> files.withFindings(f.findings(), at));
  }

  /** A scan that started after the damage and found nothing proves that it is repaired. */
  static KnownDamage onScanned(KnownDamage known, Fact.NodeScrubbed f, long at) {
    boolean isIntact = f.verdict() == ScanVerdict.SOUND || f.verdict() == ScanVerdict.TORN_TAIL;
    return known
        .withFiles(f.node(), files -> files.withScan(f.verdict(), f.findings() > 0))
        .withoutInjected(
            f.node(), left -> isIntact && !left.isInMemory() && left.atMicros() < at - f.micros());
  }

  /** A state that agrees with an undamaged one is right again: a write has replaced the value. */
  static KnownDamage onAgreement(KnownDamage known, Fact.ReplicasAgree f, long at) {
    boolean hasWitness =
        !known.injected().stream().map(InjectedDamage::node).toList().containsAll(f.nodes());
    KnownDamage next = known;
    for (NodeId node : f.nodes()) {
      // A comparison that follows the one that found the damage has also started after it.
      StateVerdict last = known.stateOf(node);
      boolean wasOutvoted =
          last.integrity() == Integrity.DAMAGED
              && last.changedKey() == null
              && last.index() < f.index();
      long startedMicros = wasOutvoted ? at : at - COMPARISON_MICROS;
      next =
          next.withState(node, state -> state.withComparison(Integrity.INTACT, f.index()))
              .withoutInjected(
                  node, left -> hasWitness && left.isInMemory() && left.atMicros() < startedMicros);
    }
    return next;
  }

  /** Without a majority it is not known which replicas are right. */
  static KnownDamage onDifference(KnownDamage known, Fact.ReplicasDiffer f) {
    Integrity others = f.suspects().isEmpty() ? Integrity.NOT_KNOWN : Integrity.INTACT;
    KnownDamage next = known;
    for (DigestGroup group : f.groups()) {
      for (NodeId node : group.nodes()) {
        Integrity verdict = f.suspects().contains(node) ? Integrity.DAMAGED : others;
        next = next.withState(node, state -> state.withComparison(verdict, f.index()));
      }
    }
    return next;
  }

  static KnownDamage onRepair(KnownDamage known, Fact.RepairChanged f, Algorithm algorithm) {
    return f.endsDamage(algorithm)
        ? known.withoutInjected(
            f.node(), left -> f.repair() != RepairKind.RECORDS || !left.isInMemory())
        : known;
  }
}
