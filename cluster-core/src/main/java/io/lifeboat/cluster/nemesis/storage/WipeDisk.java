package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Kills a node if it runs, and deletes all its files. */
public final class WipeDisk extends Fault<NemesisCommand.WipeDisk> {

  public WipeDisk() {
    super(
        describe(NemesisCommand.WipeDisk.class, Targets.NODE, FaultKind.WIPED_DISK)
            .in(Family.DATA)
            .when(Precondition.MEMBER, Precondition.INTACT_MAJORITY)
            .effect(Effect.STOPS_NODE)
            .needs(FaultCapability.LOCAL_FILES)
            .once()
            .damagesStore()
            .diagnosedAs("disk-wiped"));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.WipeDisk command, NodeRules rules) {
    return rules.damageFiles(command.node(), command.evenIfLast());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.WipeDisk command) {
    NodeHandle handle = context.handle();
    context.parts.damaged().markFilesDamaged(handle.node());
    context.register(context.targets(), new Wiped(context, handle));
    if (handle.process() != null) {
      context.killProcess(context.handle());
    }
    context.markRunning();
    // The deletion waits for the old process to close its files, and the next start for both.
    handle.holdFilesUntil(
        handle
            .filesFree()
            .handleAsync(
                (free, error) -> deleteFiles(context),
                context.cluster.environment.slowWork("wipe")));
    return handle
        .filesFree()
        .handleAsync(
            (deleted, error) -> {
              if (error != null) {
                return new Outcome.Info(context.markFailed(error));
              }
              Phrase evidence = Explanation.DISK_WIPED.of(handle.node());
              context.markVerified(evidence);
              return new Outcome.Ok(evidence);
            },
            context::run);
  }

  private static @Nullable Void deleteFiles(FaultContext context) {
    try {
      context.cluster.data.delete(context.node());
      return null;
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** Lasts until the node runs again. Reverting it cannot bring the files back. */
  private record Wiped(FaultContext context, NodeHandle wiped) implements Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      if (wiped.status() != NodeStatus.KILLED) {
        return CompletableFuture.completedFuture(null);
      }
      return context
          .parts
          .processes()
          .start(wiped, cause)
          .exceptionallyCompose(error ->
              wiped.isQuarantined()
                  ? CompletableFuture.completedFuture(null)
                  : CompletableFuture.failedFuture(error));
    }

    @Override
    public void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {
      if (!handle.equals(wiped)) {
        return;
      }
      // An external member may still exit over its empty disk, and its start then fails.
      Runnable complete = () -> context.faults.markCompleted(fault.id(), null, cause);
      CompletableFuture<Void> settled = handle.requireProcess().whenSettled();
      if (settled.state() == Future.State.SUCCESS) {
        complete.run();
      } else {
        var _ = settled.thenRunAsync(complete, context::run);
      }
    }
  }
}
