package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages the phases of every fault: injected, running, verified by a fact, reverted. Each fault
 * implements its own effect as an {@link Injection}. Runs on the conductor's thread.
 */
public final class FaultLifecycle {
  private final ClusterContext context;
  private final FaultLedger ledger = new FaultLedger();
  private final Map<String, Injection> injections = new HashMap<>();
  private volatile boolean blocked;

  public FaultLifecycle(ClusterContext context) {
    this.context = context;
  }

  /** Whether faults are locked. Callable from any thread. */
  public boolean isLocked() {
    return blocked;
  }

  /** Whether no fault is active. */
  public boolean isIdle() {
    return injections.isEmpty();
  }

  /** Adds a fault to the ledger. The caller then injects it and calls {@link #markRunning}. */
  ActiveFault register(
      FaultDescription type,
      List<NodeId> targets,
      CommandId id,
      long durationMs,
      Injection injection) {
    ActiveFault fault = ledger.add(type, targets, id, context.facts.nowMicros(), durationMs);
    injections.put(fault.id(), injection);
    context.publish(fault.asFact(context.facts.nowMicros(), null), id);
    if (durationMs > 0) {
      context.schedule(
          durationMs, () -> ledger.find(fault.id()).ifPresent(found -> revert(found, id)));
    }
    return fault;
  }

  public void markRunning(ActiveFault fault) {
    changePhase(fault.id(), FaultPhase.RUNNING, null, fault.cause());
  }

  /** Marks a fault as verified by a fact. */
  public void markVerified(String id, Phrase evidence) {
    ledger
        .find(id)
        .filter(fault -> fault.phase() == FaultPhase.RUNNING)
        .ifPresent(fault -> changePhase(id, FaultPhase.VERIFIED, evidence, fault.cause()));
  }

  /** Whether the fault is active, verified or not, and is not being reverted. */
  public boolean isRunning(String id) {
    return ledger
        .find(id)
        .map(ActiveFault::phase)
        .filter(phase -> phase == FaultPhase.RUNNING || phase == FaultPhase.VERIFIED)
        .isPresent();
  }

  /** Marks a fault as completed, because it ended on its own or through another event. */
  public void markCompleted(String id, @Nullable Phrase evidence, @Nullable CommandId cause) {
    changePhase(id, FaultPhase.COMPLETED, evidence, cause);
  }

  /** Marks a fault that ends as soon as it has had its effect. */
  public Outcome markDone(ActiveFault fault, Phrase evidence) {
    markVerified(fault.id(), evidence);
    markCompleted(fault.id(), null, fault.cause());
    return new Outcome.Ok(evidence);
  }

  /** Marks the faults of these kinds on a node as completed. */
  public void completeAll(
      NodeId node, Phrase reason, @Nullable CommandId cause, FaultKind... kinds) {
    for (FaultKind kind : kinds) {
      faultsOn(node, kind).forEach(fault -> markCompleted(fault.id(), reason, cause));
    }
  }

  public void markFailed(String id, Phrase reason, @Nullable CommandId cause) {
    changePhase(id, FaultPhase.FAILED, reason, cause);
  }

  /** Marks a fault as being reverted by another command. */
  public void markReverting(String id, CommandId cause) {
    changePhase(id, FaultPhase.REVERTING, null, cause);
  }

  /** Ends a fault on the conductor's thread when a stage completes. */
  public void endAfter(CompletableFuture<?> done, String id, @Nullable CommandId cause) {
    context.whenDone(
        done,
        (over, error) -> {
          if (error == null) {
            markCompleted(id, null, cause);
          } else {
            markFailed(id, Outcomes.reasonOf(error), cause);
          }
        });
  }

  private void changePhase(
      String id, FaultPhase phase, @Nullable Phrase evidence, @Nullable CommandId cause) {
    if (ledger.find(id).isPresent()) {
      context.publish(
          ledger.changePhase(id, phase).asFact(context.facts.nowMicros(), evidence), cause);
      if (!phase.isActive()) {
        injections.remove(id);
      }
    }
  }

  /** Lets the active faults act on the new process of a node, before it joins. */
  public void onNodeOpened(NodeHandle handle, @Nullable CommandId cause) {
    forEachRunning((injection, fault) -> injection.onNodeOpened(fault, handle, cause));
  }

  public void onEndpointAdded(NodeId added, CommandId cause) {
    forEachRunning((injection, fault) -> injection.onEndpointAdded(fault, added, cause));
  }

  private void forEachRunning(BiConsumer<Injection, ActiveFault> action) {
    for (ActiveFault fault : ledger.all()) {
      Injection injection = injections.get(fault.id());
      if (injection != null && isRunning(fault.id())) {
        action.accept(injection, fault);
      }
    }
  }

  public List<ActiveFault> faultsOn(NodeId node, FaultKind kind) {
    return ledger.faultsOn(node, kind);
  }

  /** Whether this fault is active on the node, or anywhere if that is null. */
  public boolean isActive(FaultDescription type, @Nullable NodeId node) {
    return ledger.all().stream()
        .filter(fault -> fault.kind() == type.kind())
        .anyMatch(fault -> node == null || fault.targets().contains(node));
  }

  /** The injections of this class by the ids of their faults, without those being reverted. */
  public <T extends Injection> Map<String, T> injections(Class<T> type) {
    Map<String, T> found = new LinkedHashMap<>();
    for (ActiveFault fault : ledger.all()) {
      Injection injection = injections.get(fault.id());
      if (type.isInstance(injection) && fault.phase() != FaultPhase.REVERTING) {
        found.put(fault.id(), type.cast(injection));
      }
    }
    return found;
  }

  public List<ActiveFault> faultsOfKind(FaultKind kind) {
    return ledger.all().stream().filter(fault -> fault.kind() == kind).toList();
  }

  // Reverting

  public CompletableFuture<Outcome> revert(String id, CommandId cause) {
    return ledger
        .find(id)
        .map(fault -> {
          context.effects.recordChange(cause, Explanation.DID_REVERT);
          return outcomeOf(revert(fault, cause));
        })
        .orElseGet(() -> Outcomes.fail(FailReason.NOTHING_TO_DO, Explanation.NO_SUCH_FAULT, id));
  }

  /** Reverts all faults of a kind that have this node as a target. */
  public CompletableFuture<Outcome> revertAll(
      CommandId cause, NodeId node, FaultKind kind, Explanation otherwise) {
    List<ActiveFault> found = ledger.faultsOn(node, kind);
    if (found.isEmpty()) {
      return Outcomes.fail(FailReason.NOTHING_TO_DO, otherwise, node);
    }
    found.forEach(fault -> revert(fault, cause));
    return Outcomes.ok();
  }

  private CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    Injection injection = injections.get(fault.id());
    if (injection == null || fault.phase() == FaultPhase.REVERTING) {
      return CompletableFuture.completedFuture(null);
    }
    changePhase(fault.id(), FaultPhase.REVERTING, null, cause);
    CompletableFuture<?> undone = injection.revert(fault, cause);
    if (undone.isDone() && !undone.isCompletedExceptionally()) {
      markCompleted(fault.id(), null, cause);
    } else {
      endAfter(undone, fault.id(), cause);
    }
    return undone;
  }

  /** Reverts a fault that could only be injected in part. It ends as failed. */
  public void rollBack(String id, Phrase reason, CommandId cause) {
    Injection injection = injections.get(id);
    Optional<ActiveFault> fault = ledger.find(id);
    if (injection == null || fault.isEmpty() || fault.get().phase() == FaultPhase.REVERTING) {
      return; // another command is reverting it
    }
    changePhase(id, FaultPhase.REVERTING, null, cause);
    context.whenDone(
        injection.revert(fault.get(), cause), (undone, error) -> markFailed(id, reason, cause));
  }

  public CompletableFuture<Outcome> healAll(CommandId id, String reason) {
    blocked = true;
    context.publish(new Fact.FaultsBlocked(reason), id);
    context.effects.recordChange(id, Explanation.DID_HEAL);
    return outcomeOf(Futures.allOf(ledger.all().stream().map(fault -> revert(fault, id))));
  }

  public CompletableFuture<Outcome> unlock(CommandId id) {
    blocked = false;
    context.publish(new Fact.FaultsRearmed(), id);
    return Outcomes.ok();
  }

  private static CompletableFuture<Outcome> outcomeOf(CompletableFuture<?> reverting) {
    return reverting.handle(
        (done, error) -> error == null ? Outcome.Ok.PLAIN : Outcomes.ofStartFailure(error));
  }

  // Verifying

  /**
   * Checks whether facts prove the effect of running faults.
   *
   * @param counted the messages on all links since {@code sinceMicros}
   */
  public void verify(List<LinkCount> counted, long sinceMicros) {
    for (ActiveFault fault : ledger.all()) {
      Injection injection = injections.get(fault.id());
      if (injection != null) {
        injection.onTraffic(fault, counted);
      }
      boolean whole = fault.sinceMicros() <= sinceMicros;
      if (fault.phase() == FaultPhase.RUNNING && whole && injection != null) {
        Phrase evidence = injection.evidence(fault, counted);
        if (evidence != null) {
          changePhase(fault.id(), FaultPhase.VERIFIED, evidence, fault.cause());
        }
      }
    }
  }
}
