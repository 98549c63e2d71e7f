package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Makes one replica apply the next write incorrectly, as with a software bug. */
public final class ApplyWrongly extends Fault<NemesisCommand.ApplyWrongly> {

  public ApplyWrongly() {
    super(
        describe(NemesisCommand.ApplyWrongly.class, Targets.NODE, FaultKind.WRONG_APPLY)
            .in(Family.DATA)
            .when(Precondition.RUNNING, Precondition.INTACT_MAJORITY)
            .needs(FaultCapability.OWN_CODE)
            .once(Explanation.WRONG_WRITE_PENDING)
            .diagnosedAs("software-bug")
            .huntWeight(3));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.ApplyWrongly command, NodeRules rules) {
    return rules.damageState(command.node(), command.evenIfLast());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.ApplyWrongly command) {
    NodeProcess process = context.handle().requireProcess();
    context.parts.damaged().markWrongWritePending(command.node());
    context.register(context.targets(), new PendingBug(context, process));
    process.corruptNextPut(command.key(), change -> context.run(() -> onApplied(context, change)));
    context.markRunning();
    return Outcomes.ok();
  }

  private static void onApplied(FaultContext context, StateCorruptor.Change change) {
    context.parts.damaged().markStateDamaged(context.node());
    context.parts.damaged().clearWrongWritePending(context.node());
    context.markDone(
        Explanation.APPLIED_WRONGLY.of(
            context.node(),
            change.index(),
            Damages.quote(change.after()),
            change.key(),
            Damages.quote(change.before())));
  }

  private record PendingBug(FaultContext context, NodeProcess process) implements Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      cancel();
      return CompletableFuture.completedFuture(null);
    }

    private void cancel() {
      context.parts.damaged().clearWrongWritePending(context.node());
      var _ = process.cancelPutCorruption(); // if it is too late, the replica reports the write
    }

    /**
     * The replica reports the effect itself. This only checks whether the effect is still possible.
     */
    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      if (!process.equals(context.handle().process())) {
        cancel();
        context.run(() -> context.markFailed(Explanation.ENDED_BEFORE_WRITE.of(context.node())));
      }
      return null;
    }
  }
}
