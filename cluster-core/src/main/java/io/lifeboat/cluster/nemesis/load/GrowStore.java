package io.lifeboat.cluster.nemesis.load;

import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Starts a client that overwrites its keys. What it wrote stays until it is compacted, also when
 * the fault is reverted.
 */
public final class GrowStore extends Fault<NemesisCommand.GrowStore> {

  public GrowStore() {
    super(
        describe(NemesisCommand.GrowStore.class, Targets.CLUSTER, FaultKind.GROWTH)
            .takes(
                Parameter.whole("megabytes", 0, 1_000, 0),
                Parameter.whole("bytesPerSecond", 0, 2_000_000, 256_000))
            .needs(FaultCapability.EXTERNAL_PROGRAM)
            .diagnosedAs("store-growth"));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.GrowStore command) {
    if (context.isActiveAnywhere()) {
      return context.refuse(Explanation.WRITER_ACTIVE);
    }
    ExternalCluster.Writer writer = context.external().startWriter(command);
    context.register(List.of(), Injection.revertedBy((_, _) -> writer.stopped().cancel(false)));
    context.markRunning();
    writer
        .started()
        .thenRunAsync(
            () -> context.markVerified(Explanation.WRITER_RUNS.of(writer.prefix())), context::run);
    boolean isImport = command.bytesPerSecond() == 0;
    Phrase end =
        (isImport ? Explanation.IMPORT_ENDED : Explanation.WRITER_STOPPED).of(writer.prefix());
    CompletableFuture<Void> ended =
        writer
            .stopped()
            .thenRunAsync(
                () -> context.faults.markCompleted(context.faultId(), end, null), context::run);
    return isImport ? ended.handle((_, _) -> Outcome.Ok.PLAIN) : Outcomes.ok();
  }
}
