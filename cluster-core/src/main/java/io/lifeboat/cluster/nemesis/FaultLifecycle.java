package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

  /** The effect of a fault, and how it is reverted. */
  interface Injection {

    /** Reverts the fault exactly. The stage may complete later. */
    CompletableFuture<?> revert(ActiveFault fault, CommandId cause);

    /**
     * The English text that proves the effect, or null while there is no proof. Called a few times
     * a second until the fault is verified.
     *
     * @param counted the messages on all links in the last complete period, which started after the
     *     fault
     */
    @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted);
  }

  /** Whether faults are locked. Callable from any thread. */
  public boolean isBlocked() {
    return blocked;
  }

  /** Whether no fault is active. */
  public boolean isIdle() {
    return injections.isEmpty();
  }

  /** Adds a fault to the ledger. The caller then injects it and calls {@link #runs}. */
  ActiveFault open(
      FaultKind kind, List<NodeId> targets, CommandId id, long durationMs, Injection injection) {
    ActiveFault fault = ledger.open(kind, targets, id, context.facts.nowMicros(), durationMs);
    injections.put(fault.id(), injection);
    context.observed(fault.asFact(context.facts.nowMicros(), null), id);
    if (durationMs > 0) {
      context.later(
          durationMs, () -> ledger.find(fault.id()).ifPresent(found -> revert(found, id)));
    }
    return fault;
  }

  void runs(ActiveFault fault) {
    phase(fault.id(), FaultPhase.RUNNING, null, fault.cause());
  }

  /** Marks a fault as verified by a fact. */
  void verified(String id, Phrase evidence) {
    ledger
        .find(id)
        .filter(fault -> fault.phase() == FaultPhase.RUNNING)
        .ifPresent(fault -> phase(id, FaultPhase.VERIFIED, evidence, fault.cause()));
  }

  /** Whether the fault is active, verified or not, and is not being reverted. */
  boolean isRunning(String id) {
    return ledger
        .find(id)
        .map(ActiveFault::phase)
        .filter(phase -> phase == FaultPhase.RUNNING || phase == FaultPhase.VERIFIED)
        .isPresent();
  }

  /** Marks a fault as completed, because it ended on its own or through another event. */
  public void completed(String id, @Nullable Phrase evidence, @Nullable CommandId cause) {
    phase(id, FaultPhase.COMPLETED, evidence, cause);
  }

  void failed(String id, Phrase reason, @Nullable CommandId cause) {
    phase(id, FaultPhase.FAILED, reason, cause);
  }

  /** Marks a fault as being reverted by another command. */
  public void reverting(String id, CommandId cause) {
    phase(id, FaultPhase.REVERTING, null, cause);
  }

  /** Ends a fault on the conductor's thread when a stage completes. */
  public void endAfter(CompletableFuture<?> done, String id, @Nullable CommandId cause) {
    done.whenComplete(
        (over, error) ->
            context.run(
                () -> {
                  if (error == null) {
                    completed(id, null, cause);
                  } else {
                    failed(id, Outcomes.reasonOf(error), cause);
                  }
                }));
  }

  private void phase(
      String id, FaultPhase phase, @Nullable Phrase evidence, @Nullable CommandId cause) {
    if (ledger.find(id).isPresent()) {
      context.observed(ledger.move(id, phase).asFact(context.facts.nowMicros(), evidence), cause);
      if (!phase.isActive()) {
        injections.remove(id);
      }
    }
  }

  public List<ActiveFault> on(NodeId node, FaultKind kind) {
    return ledger.on(node, kind);
  }

  List<ActiveFault> of(FaultKind kind) {
    return ledger.all().stream().filter(fault -> fault.kind() == kind).toList();
  }

  // Reverting

  public CompletableFuture<Outcome> revert(String id, CommandId cause) {
    return ledger
        .find(id)
        .map(
            fault -> {
              context.effects.note(cause, Explanation.DID_REVERT);
              return outcomeOf(revert(fault, cause));
            })
        .orElseGet(() -> Outcomes.done(FailReason.NOTHING_TO_DO, Explanation.NO_SUCH_FAULT, id));
  }

  /** Reverts all faults of a kind that have this node as a target. */
  public CompletableFuture<Outcome> revertAll(
      CommandId cause, NodeId node, FaultKind kind, Explanation otherwise) {
    List<ActiveFault> found = ledger.on(node, kind);
    if (found.isEmpty()) {
      return Outcomes.done(FailReason.NOTHING_TO_DO, otherwise, node);
    }
    found.forEach(fault -> revert(fault, cause));
    return Outcomes.ok();
  }

  private CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    Injection injection = injections.get(fault.id());
    if (injection == null || fault.phase() == FaultPhase.REVERTING) {
      return CompletableFuture.completedFuture(null);
    }
    phase(fault.id(), FaultPhase.REVERTING, null, cause);
    CompletableFuture<?> undone = injection.revert(fault, cause);
    if (undone.isDone() && !undone.isCompletedExceptionally()) {
      completed(fault.id(), null, cause);
    } else {
      endAfter(undone, fault.id(), cause);
    }
    return undone;
  }

  /** Reverts a fault that could only be injected in part. It ends as failed. */
  void undoFailed(String id, Phrase reason, CommandId cause) {
    Injection injection = injections.get(id);
    Optional<ActiveFault> fault = ledger.find(id);
    if (injection == null || fault.isEmpty() || fault.get().phase() == FaultPhase.REVERTING) {
      return; // another command is reverting it
    }
    phase(id, FaultPhase.REVERTING, null, cause);
    injection
        .revert(fault.get(), cause)
        .whenComplete((undone, error) -> context.run(() -> failed(id, reason, cause)));
  }

  public CompletableFuture<Outcome> healAll(CommandId id, String reason) {
    blocked = true;
    context.observed(new Fact.FaultsBlocked(reason), id);
    context.effects.note(id, Explanation.DID_HEAL);
    CompletableFuture<?>[] reverting =
        ledger.all().stream().map(fault -> revert(fault, id)).toArray(CompletableFuture[]::new);
    return outcomeOf(CompletableFuture.allOf(reverting));
  }

  public CompletableFuture<Outcome> rearm(CommandId id) {
    blocked = false;
    context.observed(new Fact.FaultsRearmed(), id);
    return Outcomes.ok();
  }

  private static CompletableFuture<Outcome> outcomeOf(CompletableFuture<?> reverting) {
    return reverting.handle(
        (done, error) -> error == null ? Outcome.Ok.PLAIN : Outcomes.refusedToStart(error));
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
      boolean whole = fault.sinceMicros() <= sinceMicros;
      if (fault.phase() == FaultPhase.RUNNING && whole && injection != null) {
        Phrase evidence = injection.evidence(fault, counted);
        if (evidence != null) {
          phase(fault.id(), FaultPhase.VERIFIED, evidence, fault.cause());
        }
      }
    }
  }
}
