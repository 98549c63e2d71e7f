package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.console.application.state.CommandView;
import io.lifeboat.console.application.state.FaultView;
import io.lifeboat.console.application.state.FaultsView;
import io.lifeboat.console.application.state.InjectedDamage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Updates the list of faults and the command log. */
final class FaultLedgerReducer {
  private static final long MICROS_PER_MS = 1_000;

  /** A comparison that is reported this long after some damage has started after it. */
  private static final long COMPARISON_MICROS = 10_000_000;

  private FaultLedgerReducer() {}

  static FaultsView onFaultChanged(
      FaultsView before, Fact.FaultChanged f, long at, @Nullable CommandId cause) {
    List<FaultView> next = new ArrayList<>(before.active());
    int place = 0;
    while (place < next.size() && !next.get(place).id().equals(f.id())) {
      place++;
    }
    FaultView was = place < next.size() ? next.remove(place) : null;
    if (f.phase().isActive()) {
      next.add(place, updateFault(was, f, at, cause));
    }
    List<InjectedDamage> damage = before.damage();
    // A fault without evidence was reverted before it had an effect.
    boolean acted = f.evidence() != null || (was != null && was.evidence() != null);
    if (f.phase() == FaultPhase.COMPLETED
        && acted
        && InjectedDamage.isCausedBy(f.fault())
        && !before.hidden()) {
      damage = new ArrayList<>(damage);
      for (NodeId node : f.targets()) {
        damage.add(new InjectedDamage(f.fault(), node, at));
      }
    }
    return new FaultsView(next, damage, before.blockedReason(), before.hidden());
  }

  /** Records the progress of a repair. Only a completed repair removes damage. */
  static FaultsView onRepairChanged(FaultsView before, Fact.RepairChanged f) {
    return f.phase() != RepairPhase.COMPLETED
        ? before
        : without(
            before,
            left -> left.node().equals(f.node()) && !(isRecordRepair(f) && left.isInMemory()));
  }

  private static boolean isRecordRepair(Fact.RepairChanged f) {
    return f.repair() == RepairKind.RECORDS;
  }

  /** A scan that started after the damage and found nothing proves that it is repaired. */
  static FaultsView onScanCompleted(FaultsView before, Fact.NodeScrubbed f, long at) {
    boolean intact = f.verdict() == ScanVerdict.SOUND || f.verdict() == ScanVerdict.TORN_TAIL;
    return !intact
        ? before
        : without(
            before,
            left ->
                left.node().equals(f.node())
                    && !left.isInMemory()
                    && left.atMicros() < at - f.micros());
  }

  /**
   * A state that agrees with an undamaged one is right again, because a write has replaced the
   * value.
   */
  static FaultsView onReplicasAgree(FaultsView before, Fact.ReplicasAgree f, long at) {
    return before.damage().stream().map(InjectedDamage::node).toList().containsAll(f.nodes())
        ? before
        : without(
            before,
            left ->
                left.isInMemory()
                    && f.nodes().contains(left.node())
                    && left.atMicros() < at - COMPARISON_MICROS);
  }

  /** A restarted node rebuilds its state from the log. */
  static FaultsView onNodeRestarted(FaultsView before, NodeId node) {
    return without(before, left -> left.node().equals(node) && left.isInMemory());
  }

  /** Called when a node's files were deleted. */
  static FaultsView onNodeRemoved(FaultsView before, NodeId node) {
    return without(before, left -> left.node().equals(node));
  }

  private static FaultsView without(FaultsView before, Predicate<InjectedDamage> gone) {
    return before.damage().stream().noneMatch(gone)
        ? before
        : new FaultsView(
            before.active(),
            before.damage().stream().filter(gone.negate()).toList(),
            before.blockedReason(),
            before.hidden());
  }

  private static FaultView updateFault(
      @Nullable FaultView was, Fact.FaultChanged f, long at, @Nullable CommandId cause) {
    Long remaining = f.remainingMs();
    return new FaultView(
        f.id(),
        f.fault(),
        f.targets(),
        f.phase(),
        was == null ? at : was.sinceMicros(),
        remaining == null ? null : (Long) (at + remaining * MICROS_PER_MS),
        f.evidence() != null ? f.explanation() : was == null ? null : was.evidence(),
        was == null ? cause : was.cause());
  }

  static FaultsView withLockReason(FaultsView before, @Nullable String reason) {
    return new FaultsView(before.active(), before.damage(), reason, before.hidden());
  }

  static Chronicle<CommandView> onCommandCompleted(
      Chronicle<CommandView> commands, CommandId id, Outcome outcome) {
    for (int i = commands.size() - 1; i >= 0; i--) {
      CommandView asked = commands.get(i);
      if (asked.id().equals(id)) {
        return commands.with(
            i, new CommandView(id, asked.command(), asked.requestedAtMicros(), outcome));
      }
    }
    return commands;
  }
}
