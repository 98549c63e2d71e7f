package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.engine.FaultPoints;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.MachineEffect;
import java.util.concurrent.CompletableFuture;

/** Delays each write of a node's log, term and vote. */
public final class SlowDisk extends Fault<NemesisCommand.SlowDisk> implements NodeEffect {

  public SlowDisk() {
    super(
        describe(NemesisCommand.SlowDisk.class, Targets.NODES, FaultKind.SLOW_DISK)
            .in(Family.PROCESSES)
            .takes(
                Parameter.whole(
                    "delayMs",
                    1,
                    NemesisCommand.SlowDisk.LONGEST_DELAY_MS,
                    NemesisCommand.SlowDisk.USUAL_DELAY_MS))
            .when(Precondition.RUNNING)
            .needs(FaultCapability.DISK_DELAYS)
            .once()
            .diagnosedAs("disk-slow")
            .huntWeight(2));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.SlowDisk command) {
    return MachineEffect.begin(
        context, this, command.delayMs(), ms -> Explanation.DISK_WRITE_TOOK.of(command.node(), ms));
  }

  @Override
  public CompletableFuture<Long> applyIn(FaultPoints node, long delayMs) {
    return node.delayDiskWrites(Math.toIntExact(delayMs));
  }
}
