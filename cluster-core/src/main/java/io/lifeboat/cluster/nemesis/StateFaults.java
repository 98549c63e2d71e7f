package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.FaultLifecycle.Injection;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
  private final DamagedReplicas damaged;
  private final Random random;

  public StateFaults(ClusterContext context, FaultLifecycle faults, DamagedReplicas damaged) {
    this.context = context;
    this.faults = faults;
    this.damaged = damaged;
    this.random = new Random(context.config.seed());
  }

  /**
   * Changes a value, after writing the command's initial value if no replica has the key.
   *
   * @param write writes a value to the command's key as a client
   */
  public CompletableFuture<Outcome> change(
      CommandId id,
      NodeHandle handle,
      NemesisCommand.ChangeState command,
      Function<String, CompletableFuture<Outcome>> write) {
    String initial = command.initial();
    NodeProcess process = handle.requireProcess();
    if (initial == null) {
      return change(id, handle, command);
    }
    // A second flip would undo the first.
    if (process.probe().isCorrupted() || damaged.isStateDamaged(handle.node())) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, handle.node());
    }
    ReplicaView newest =
        context.replicas().stream()
            .map(Replica::probe)
            .max(Comparator.comparingLong(ReplicaView::lastIndex))
            .orElseGet(process::probe);
    return newest
        .excerpt(new Excerpt.Query(Long.MAX_VALUE, List.of(command.key()), List.of()))
        .thenComposeAsync(
            held ->
                held.values().isEmpty()
                    ? write
                        .apply(initial)
                        .thenComposeAsync(
                            written -> changeWritten(id, handle, process, command, written),
                            context::run)
                    : change(id, handle, command),
            context::run);
  }

  private CompletableFuture<Outcome> changeWritten(
      CommandId id,
      NodeHandle handle,
      NodeProcess process,
      NemesisCommand.ChangeState command,
      Outcome written) {
    ReadAnswer entry = ReadAnswer.of(written);
    if (entry == null) {
      return CompletableFuture.completedFuture(written);
    }
    context.effects.recordChange(id, Explanation.DID_WRITE_KEY);
    return context
        .waitUntil(() -> process.probe().lastIndex() >= entry.index(), ARRIVAL_MS)
        .thenCompose(applied -> change(id, handle, command));
  }

  private CompletableFuture<Outcome> change(
      CommandId id, NodeHandle handle, NemesisCommand.ChangeState command) {
    Optional<Outcome.Fail> refused = context.refusal(command);
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    NodeProcess process = handle.requireProcess();
    ActiveFault fault = faults.begin(FaultKind.STATE, handle.node(), id, 0, Injection.IRREVERSIBLE);
    boolean intactBefore = !damaged.isStateDamaged(handle.node());
    damaged.markStateDamaged(handle.node());

    return process
        .corruptValue(command.key(), random.nextLong())
        .handleAsync(
            (changed, error) -> {
              StateCorruptor.Change change = error == null ? changed.orElse(null) : null;
              if (intactBefore && change == null && isCertain(error)) {
                damaged.markStateIntact(handle.node());
              }
              return complete(faults, id, handle, fault, change, error);
            },
            context::run);
  }

  static Outcome complete(
      FaultLifecycle faults,
      CommandId id,
      NodeHandle handle,
      ActiveFault fault,
      StateCorruptor.@Nullable Change change,
      @Nullable Throwable error) {
    if (error != null) {
      faults.markFailed(fault.id(), Outcomes.reasonOf(error), id);
      return Outcomes.ofError(error);
    }
    if (change == null) {
      Phrase reason = Explanation.NO_SUCH_KEY.of(handle.node());
      faults.markFailed(fault.id(), reason, id);
      return new Outcome.Fail(FailReason.BAD_ARGUMENT, reason);
    }
    Phrase evidence =
        Explanation.VALUE_CHANGED.of(
            handle.node(), quoteValue(change.after()), change.key(), quoteValue(change.before()));
    return faults.markDone(fault, evidence);
  }

  private static boolean isCertain(@Nullable Throwable error) {
    return error == null || Outcomes.isRefused(error);
  }

  public CompletableFuture<Outcome> corruptNextWrite(
      CommandId id, NodeHandle handle, NemesisCommand.ApplyWrongly command) {
    NodeProcess process = handle.requireProcess();
    if (faults.isActive(handle.node(), FaultKind.WRONG_APPLY)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.WRONG_WRITE_PENDING, handle.node());
    }
    CorruptWriteInjection injection = new CorruptWriteInjection(handle, process);
    damaged.markWrongWritePending(handle.node());
    ActiveFault fault =
        faults.register(FaultKind.WRONG_APPLY, List.of(handle.node()), id, 0, injection);
    process.corruptNextPut(
        command.key(), change -> context.run(() -> onWriteCorrupted(handle, fault, change)));
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  private void onWriteCorrupted(
      NodeHandle handle, ActiveFault fault, StateCorruptor.Change change) {
    damaged.markStateDamaged(handle.node());
    damaged.clearWrongWritePending(handle.node());
    faults.markDone(
        fault,
        Explanation.APPLIED_WRONGLY.of(
            handle.node(),
            change.index(),
            quoteValue(change.after()),
            change.key(),
            quoteValue(change.before())));
  }

  /** A software bug that takes effect with the next write. */
  private final class CorruptWriteInjection implements FaultLifecycle.Injection {
    private final NodeHandle handle;
    private final NodeProcess process;

    CorruptWriteInjection(NodeHandle handle, NodeProcess process) {
      this.handle = handle;
      this.process = process;
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      cancel();
      return CompletableFuture.completedFuture(null);
    }

    private void cancel() {
      damaged.clearWrongWritePending(handle.node());
      var _ = process.cancelPutCorruption(); // if it is too late, the replica reports the write
    }

    /**
     * The replica reports the effect itself. This only checks whether the effect is still possible.
     */
    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      if (!process.equals(handle.process())) {
        cancel();
        context.run(
            () ->
                faults.markFailed(
                    fault.id(), Explanation.ENDED_BEFORE_WRITE.of(handle.node()), fault.cause()));
      }
      return null;
    }
  }

  private static String quoteValue(String value) {
    return value.length() <= VALUE_CHARS
        ? "\"" + value + "\""
        : "\"" + value.substring(0, VALUE_CHARS) + "…\"";
  }
}
