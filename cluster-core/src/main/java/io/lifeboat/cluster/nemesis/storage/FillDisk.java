package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.FaultPoints;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Restart;
import io.lifeboat.cluster.node.ExternalNodeProcess;
import io.lifeboat.cluster.node.Outcomes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Makes the kernel refuse every write of a process to a file. A real quota would need root. */
public final class FillDisk extends Fault<NemesisCommand.FillDisk> implements NodeEffect {
  private static final String LIMIT = "RLIMIT_FSIZE";
  private static final long ANSWER_SECONDS = 5;

  public FillDisk() {
    super(
        describe(NemesisCommand.FillDisk.class, Targets.NODE, FaultKind.DISK)
            .when(Precondition.RUNNING)
            .effect(Effect.STOPS_NODE)
            .needs(FaultCapability.OWN_CODE, FaultCapability.PROCESSES, FaultCapability.FILE_LIMITS)
            .once()
            .awaitsNode()
            .diagnosedAs("disk-full")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.FillDisk command) {
    ExternalNodeProcess process = (ExternalNodeProcess) context.handle().requireProcess();
    context.begin(new Restart(context, process));
    return context
        .cluster
        .environment
        .orTimeout(process.apply(this, 1), Duration.ofSeconds(ANSWER_SECONDS))
        .handleAsync(
            (limited, error) -> {
              if (error == null) {
                context.markVerified(Explanation.DISK_LIMITED.of(command.node()));
                reportSpace(context, process);
              } else {
                context.markFailed(error);
              }
              return Outcomes.ofError(error);
            },
            context::run);
  }

  private static void reportSpace(FaultContext context, ExternalNodeProcess process) {
    long segment = context.cluster.config.segmentKb() * 1_024L;
    context.cluster.publish(new Fact.DiskSpace(context.node(), LIMIT, 0, segment), context.id);
    Fact freed = new Fact.DiskSpace(context.node(), LIMIT, segment, segment);
    process.onExit().thenRun(() -> context.cluster.publish(freed, null));
  }

  @Override
  public CompletableFuture<Long> applyIn(FaultPoints node, long amount) {
    RefusedByNodeException refused = new RefusedByNodeException(Explanation.NO_PRLIMIT.of());
    try {
      return new ProcessBuilder("prlimit", "--fsize=0", "--pid=" + ProcessHandle.current().pid())
          .start()
          .onExit()
          .thenApply(ended -> {
            if (ended.exitValue() != 0) {
              throw refused;
            }
            return 0L;
          });
    } catch (IOException e) {
      return CompletableFuture.failedFuture(refused.initCause(e));
    }
  }
}
