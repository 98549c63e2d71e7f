package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.keyvalue.Excerpt;
import io.lifeboat.cluster.keyvalue.ReplicaView;
import io.lifeboat.cluster.keyvalue.StateCorruptor;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Faults that make the state of one replica differ from its log. Runs on the conductor's thread.
 */
public final class StateFaults {
  private static final int VALUE_CHARS = 40;
  private static final long ARRIVAL_MS = 3_000;

  private final ClusterContext context;
  private final FaultLifecycle faults;
  private final DamagedReplicas copies;
  private final Random random;

  public StateFaults(ClusterContext context, FaultLifecycle faults, DamagedReplicas copies) {
    this.context = context;
    this.faults = faults;
    this.copies = copies;
    this.random = new Random(context.config.seed());
  }

  /**
   * Changes a value, after writing the command's initial value if no replica has the key.
   *
   * @param write writes a value to the command's key as a client
   */
  public CompletableFuture<Outcome> change(
      CommandId id,
      NodeHandle slot,
      NemesisCommand.ChangeState command,
      Function<String, CompletableFuture<Outcome>> write) {
    String initial = command.initial();
    NodeProcess life = slot.life;
    if (initial == null
        || life == null
        || (!command.evenIfLast() && !copies.canDamage(slot.node, context.topology()))) {
      return change(id, slot, command);
    }
    // A second flip would undo the first.
    if (life.probe().isCorrupted() || copies.isStateDamaged(slot.node)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, slot.node);
    }
    ReplicaView newest =
        context.replicas().stream()
            .map(Replica::probe)
            .max(Comparator.comparingLong(ReplicaView::lastIndex))
            .orElseGet(life::probe);
    return newest
        .excerpt(new Excerpt.Query(Long.MAX_VALUE, List.of(command.key()), List.of()))
        .thenComposeAsync(
            held ->
                held.values().isEmpty()
                    ? write
                        .apply(initial)
                        .thenComposeAsync(
                            written -> changeWritten(id, slot, life, command, written),
                            context::run)
                    : change(id, slot, command),
            context::run);
  }

  private CompletableFuture<Outcome> changeWritten(
      CommandId id,
      NodeHandle slot,
      NodeProcess life,
      NemesisCommand.ChangeState command,
      Outcome written) {
    ReadAnswer entry = ReadAnswer.of(written);
    if (entry == null) {
      return CompletableFuture.completedFuture(written);
    }
    context.effects.recordChange(id, Explanation.DID_WRITE_KEY);
    return context
        .waitUntil(() -> life.probe().lastIndex() >= entry.index(), ARRIVAL_MS)
        .thenCompose(applied -> change(id, slot, command));
  }

  private CompletableFuture<Outcome> change(
      CommandId id, NodeHandle slot, NemesisCommand.ChangeState command) {
    NodeProcess life = slot.life;
    if (life == null) {
      return Outcomes.unavailable(slot);
    }
    if (!command.evenIfLast() && !copies.canDamage(slot.node, context.topology())) {
      return rejectAsUnsafe(slot);
    }
    ActiveFault fault =
        faults.register(
            FaultKind.STATE,
            List.of(slot.node),
            id,
            0,
            new LeadershipFaults.IrreversibleInjection());
    faults.markRunning(fault);
    boolean soundBefore = !copies.isStateDamaged(slot.node);
    copies.markStateDamaged(slot.node);

    CompletableFuture<Outcome> result = new CompletableFuture<>();
    life.corruptValue(command.key(), random.nextLong())
        .whenComplete(
            (changed, error) ->
                context.run(
                    () -> {
                      StateCorruptor.Change change = error == null ? changed.orElse(null) : null;
                      if (soundBefore && change == null && isCertain(error)) {
                        copies.markStateIntact(slot.node);
                      }
                      result.complete(complete(faults, id, slot, fault, change, error));
                    }));
    return result;
  }

  static Outcome complete(
      FaultLifecycle faults,
      CommandId id,
      NodeHandle slot,
      ActiveFault fault,
      StateCorruptor.@Nullable Change change,
      @Nullable Throwable error) {
    if (error != null) {
      faults.markFailed(fault.id(), Outcomes.reasonOf(error), id);
      return Outcomes.ofError(error);
    }
    if (change == null) {
      Phrase why = Explanation.NO_SUCH_KEY.of(slot.node);
      faults.markFailed(fault.id(), why, id);
      return new Outcome.Fail(FailReason.BAD_ARGUMENT, why);
    }
    Phrase evidence =
        Explanation.VALUE_CHANGED.of(
            slot.node, quoteValue(change.after()), change.key(), quoteValue(change.before()));
    faults.markVerified(fault.id(), evidence);
    faults.markCompleted(fault.id(), null, id);
    return new Outcome.Ok(evidence);
  }

  private static boolean isCertain(@Nullable Throwable error) {
    return error == null || Outcomes.isRefused(error);
  }

  public CompletableFuture<Outcome> corruptNextWrite(
      CommandId id, NodeHandle slot, NemesisCommand.ApplyWrongly command) {
    NodeProcess life = slot.life;
    if (life == null) {
      return Outcomes.unavailable(slot);
    }
    if (!command.evenIfLast() && !copies.canDamage(slot.node, context.topology())) {
      return rejectAsUnsafe(slot);
    }
    if (!faults.faultsOn(slot.node, FaultKind.WRONG_APPLY).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.WRONG_WRITE_PENDING, slot.node);
    }
    CorruptWriteInjection injection = new CorruptWriteInjection(slot, life);
    copies.markWrongWritePending(slot.node);
    ActiveFault fault =
        faults.register(FaultKind.WRONG_APPLY, List.of(slot.node), id, 0, injection);
    life.corruptNextPut(
        command.key(), change -> context.run(() -> onWriteCorrupted(id, slot, fault, change)));
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  private void onWriteCorrupted(
      CommandId id, NodeHandle slot, ActiveFault fault, StateCorruptor.Change change) {
    copies.markStateDamaged(slot.node);
    copies.clearWrongWritePending(slot.node);
    faults.markVerified(
        fault.id(),
        Explanation.APPLIED_WRONGLY.of(
            slot.node,
            change.index(),
            quoteValue(change.after()),
            change.key(),
            quoteValue(change.before())));
    faults.markCompleted(fault.id(), null, id);
  }

  /** A software bug that takes effect with the next write. */
  private final class CorruptWriteInjection implements FaultLifecycle.Injection {
    private final NodeHandle slot;
    private final NodeProcess life;

    CorruptWriteInjection(NodeHandle slot, NodeProcess life) {
      this.slot = slot;
      this.life = life;
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      cancel();
      return CompletableFuture.completedFuture(null);
    }

    private void cancel() {
      copies.clearWrongWritePending(slot.node);
      var _ = life.cancelPutCorruption(); // if it is too late, the replica reports the write
    }

    /**
     * The replica reports the effect itself. This only checks whether the effect is still possible.
     */
    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      if (!life.equals(slot.life)) {
        cancel();
        context.run(
            () ->
                faults.markFailed(
                    fault.id(), Explanation.ENDED_BEFORE_WRITE.of(slot.node), fault.cause()));
      }
      return null;
    }
  }

  private static CompletableFuture<Outcome> rejectAsUnsafe(NodeHandle slot) {
    return Outcomes.fail(FailReason.UNSAFE, Explanation.LAST_SOUND_REPLICAS, slot.node);
  }

  private static String quoteValue(String value) {
    return value.length() <= VALUE_CHARS
        ? "\"" + value + "\""
        : "\"" + value.substring(0, VALUE_CHARS) + "…\"";
  }
}
