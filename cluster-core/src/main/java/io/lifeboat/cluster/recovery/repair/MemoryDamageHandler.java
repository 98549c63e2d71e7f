package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.storage.keyvalue.ChangedEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Responds to a replica with a changed entry in memory. The replica itself no longer returns the
 * entry. This class reports it, transfers leadership away, repeatedly if necessary, and informs the
 * repairs. A restarted node rebuilds its memory from the log and is no longer suspected. Runs on
 * the conductor's thread.
 */
public final class MemoryDamageHandler {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryDamageHandler.class);

  /**
   * The maximum number of keys reported for each process. A comparison or a rebuild finds the rest.
   */
  private static final int MAX_KEYS_REPORTED = 20;

  private final ClusterContext context;
  private final NodeProcesses processes;
  private final DamagedReplicas damaged;
  private final RepairService repairs;
  private final AutoRepair autoRepair;
  private final Map<NodeId, KnownDamage> known = new HashMap<>();
  private CompletableFuture<?> handingOver = CompletableFuture.completedFuture(null);

  private record KnownDamage(NodeProcess process, Set<String> keys) {}

  public MemoryDamageHandler(
      ClusterContext context,
      NodeProcesses processes,
      DamagedReplicas damaged,
      RepairService repairs,
      AutoRepair autoRepair) {
    this.context = context;
    this.processes = processes;
    this.damaged = damaged;
    this.repairs = repairs;
    this.autoRepair = autoRepair;
    processes.onOpened((handle, process) ->
        process
            .probe()
            .onCorruption(change -> context.run(() -> onDamageFound(handle, process, change))));
  }

  private void onDamageFound(NodeHandle handle, NodeProcess process, ChangedEntry change) {
    if (!process.equals(handle.process())) {
      return;
    }
    KnownDamage before = known.get(handle.node());
    KnownDamage now =
        before == null || !process.equals(before.process)
            ? new KnownDamage(process, new HashSet<>())
            : before;
    known.put(handle.node(), now);
    if (now.keys.size() >= MAX_KEYS_REPORTED || !now.keys.add(change.key())) {
      return;
    }
    damaged.markStateDamaged(handle.node());
    Finding finding =
        new Finding(
            FilePart.STATE,
            FindingKind.CHANGED_VALUE,
            change.key(),
            null,
            0,
            0,
            "%08x".formatted(change.stored()),
            "%08x".formatted(change.computed()),
            0);
    context.facts.offer(
        handle.node().value(),
        new Fact.DamageFound(handle.node(), ScanOccasion.READ, List.of(finding), now.keys.size()));
    transferLeadership(handle, process);
    repairs.markSuspect(handle.node(), context.facts.nowMicros());
    autoRepair.startNext();
  }

  /** Call this a few times a second: the node may have been elected again or restarted. */
  public void tick() {
    context.leader().filter(autoRepair::shouldHandOver).ifPresent(this::replaceWrongLeader);
    known
        .entrySet()
        .removeIf(each -> {
          NodeHandle handle = context.find(each.getKey()).orElse(null);
          NodeProcess process = each.getValue().process;
          if (handle != null && process.equals(handle.process())) {
            transferLeadership(handle, process);
            return false;
          }
          repairs.onNodeRestarted(each.getKey());
          return true;
        });
  }

  /**
   * An outvoted leader answers no client. Unlike a corrupted one, it stays if the transfer fails,
   * because a comparison needs a leader to clear it.
   */
  private void replaceWrongLeader(NodeHandle leader) {
    NodeProcess process = leader.process();
    if (process != null && handingOver.isDone()) {
      handingOver = processes.transferLeadership(null, leader, process);
    }
  }

  /** After a restore, the node is still suspected, but it answers clients and may lead. */
  private void transferLeadership(NodeHandle handle, NodeProcess process) {
    if (!handingOver.isDone()
        || process.lastReport().role() != Role.LEADER
        || !process.probe().isCorrupted()) {
      return;
    }
    handingOver =
        processes
            .transferLeadership(null, handle, process)
            .handle((over, error) -> {
              if (error != null) {
                LOG.debug("{} could not hand over; it steps down", handle.node(), error);
                return process.stepDown();
              }
              return CompletableFuture.<Void>completedFuture(null);
            })
            .thenCompose(ended -> ended)
            .exceptionally(notLeading -> {
              LOG.debug("{} does not lead, or is tried again", handle.node(), notLeading);
              return null;
            });
  }
}
