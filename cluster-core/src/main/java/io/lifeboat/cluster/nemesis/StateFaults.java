package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeLife;
import io.lifeboat.cluster.keyvalue.StateTamper;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeSlot;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Faults that make the state of one replica differ from its log. Runs on the conductor's thread.
 */
public final class StateFaults {
  private static final int VALUE_CHARS = 40;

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

  public CompletableFuture<Outcome> change(
      CommandId id, NodeSlot slot, NemesisCommand.ChangeState command) {
    NodeLife life = slot.life;
    if (life == null) {
      return Outcomes.unavailable(slot);
    }
    if (!command.evenIfLast() && !copies.mayDamage(slot.node, context.members())) {
      return unsafe(slot);
    }
    ActiveFault fault =
        faults.open(FaultKind.STATE, List.of(slot.node), id, 0, new LeadershipFaults.Momentary());
    faults.runs(fault);
    boolean soundBefore = !copies.isStateDamaged(slot.node);
    copies.stateDamaged(slot.node);

    CompletableFuture<Outcome> result = new CompletableFuture<>();
    life.changeSilently(command.key(), random.nextLong())
        .whenComplete(
            (changed, error) ->
                context.run(
                    () -> {
                      StateTamper.Change change = error == null ? changed.orElse(null) : null;
                      if (soundBefore && change == null && isCertain(error)) {
                        copies.stateSound(slot.node);
                      }
                      result.complete(ended(id, slot, fault, change, error));
                    }));
    return result;
  }

  private Outcome ended(
      CommandId id,
      NodeSlot slot,
      ActiveFault fault,
      StateTamper.@Nullable Change change,
      @Nullable Throwable error) {
    if (error != null) {
      faults.failed(fault.id(), Outcomes.reasonOf(error), id);
      return Outcomes.ofError(error);
    }
    if (change == null) {
      Phrase why = Explanation.NO_SUCH_KEY.of(slot.node);
      faults.failed(fault.id(), why, id);
      return new Outcome.Fail(FailReason.BAD_ARGUMENT, why);
    }
    Phrase evidence =
        Explanation.VALUE_CHANGED.of(
            slot.node, shown(change.after()), change.key(), shown(change.before()));
    faults.verified(fault.id(), evidence);
    faults.completed(fault.id(), null, id);
    return new Outcome.Ok(evidence);
  }

  private static boolean isCertain(@Nullable Throwable error) {
    return error == null || Outcomes.isRefused(error);
  }

  public CompletableFuture<Outcome> applyWrongly(
      CommandId id, NodeSlot slot, NemesisCommand.ApplyWrongly command) {
    NodeLife life = slot.life;
    if (life == null) {
      return Outcomes.unavailable(slot);
    }
    if (!command.evenIfLast() && !copies.mayDamage(slot.node, context.members())) {
      return unsafe(slot);
    }
    if (!faults.on(slot.node, FaultKind.WRONG_APPLY).isEmpty()) {
      return Outcomes.done(FailReason.WRONG_STATE, Explanation.WRONG_WRITE_PENDING, slot.node);
    }
    WrongApply injection = new WrongApply(slot, life, !copies.isStateDamaged(slot.node));
    copies.stateDamaged(slot.node);
    ActiveFault fault = faults.open(FaultKind.WRONG_APPLY, List.of(slot.node), id, 0, injection);
    life.applyNextPutWrongly(
        command.key(), change -> context.run(() -> happened(id, slot, fault, change)));
    faults.runs(fault);
    return Outcomes.ok();
  }

  private void happened(CommandId id, NodeSlot slot, ActiveFault fault, StateTamper.Change change) {
    copies.stateDamaged(slot.node);
    faults.verified(
        fault.id(),
        Explanation.APPLIED_WRONGLY.of(
            slot.node,
            change.index(),
            shown(change.after()),
            change.key(),
            shown(change.before())));
    faults.completed(fault.id(), null, id);
  }

  /** A software bug that takes effect with the next write. */
  private final class WrongApply implements FaultLifecycle.Injection {
    private final NodeSlot slot;
    private final NodeLife life;
    private final boolean soundBefore;

    WrongApply(NodeSlot slot, NodeLife life, boolean soundBefore) {
      this.slot = slot;
      this.life = life;
      this.soundBefore = soundBefore;
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      takenBack();
      return CompletableFuture.completedFuture(null);
    }

    private void takenBack() {
      life.applyRightly()
          .thenAcceptAsync(
              inTime -> {
                if (inTime && soundBefore) {
                  copies.stateSound(slot.node);
                }
              },
              context::run);
    }

    /**
     * The replica reports the effect itself. This only checks whether the effect is still possible.
     */
    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      if (!life.equals(slot.life)) {
        takenBack();
        context.run(
            () ->
                faults.failed(
                    fault.id(), Explanation.ENDED_BEFORE_WRITE.of(slot.node), fault.cause()));
      }
      return null;
    }
  }

  private static CompletableFuture<Outcome> unsafe(NodeSlot slot) {
    return Outcomes.done(FailReason.UNSAFE, Explanation.LAST_SOUND_REPLICAS, slot.node);
  }

  private static String shown(String value) {
    return value.length() <= VALUE_CHARS
        ? "\"" + value + "\""
        : "\"" + value.substring(0, VALUE_CHARS) + "…\"";
  }
}
