package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.FaultPoints;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Restart;
import io.lifeboat.cluster.node.ExternalNodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Leaks memory in a process until its virtual machine exits. */
public final class ExhaustMemory extends Fault<NemesisCommand.ExhaustMemory> implements NodeEffect {
  private static final int STEPS = 160;
  private static final long STEP_MS = 30;

  public ExhaustMemory() {
    super(
        describe(NemesisCommand.ExhaustMemory.class, Targets.NODE, FaultKind.MEMORY)
            .when(Precondition.RUNNING)
            .effect(Effect.STOPS_NODE)
            .needs(FaultCapability.OWN_CODE, FaultCapability.PROCESSES)
            .once()
            .awaitsNode()
            .diagnosedAs("node-killed")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.ExhaustMemory command) {
    ExternalNodeProcess process = (ExternalNodeProcess) context.handle().requireProcess();
    context.begin(new Restart(context, process));
    var _ = process.apply(this, 1); // its exit is the evidence
    process
        .onExit()
        .thenAcceptAsync(
            reason -> {
              if (reason.is(Explanation.EXIT_OUT_OF_MEMORY)) {
                context.markVerified(reason);
              }
            },
            context::run);
    return CompletableFuture.completedFuture(
        new Outcome.Ok(Explanation.MEMORY_LEAKING.of(command.node())));
  }

  /** Fills the heap within a few seconds. */
  @Override
  public CompletableFuture<Long> applyIn(FaultPoints node, long amount) {
    int step = Math.toIntExact(Environment.current().resources().heapBytes() / STEPS);
    List<byte[]> leaked = new ArrayList<>();
    Environment.current()
        .newExecutor("leak")
        .scheduleWithFixedDelay(
            () -> leaked.add(new byte[step]), 0, STEP_MS, TimeUnit.MILLISECONDS);
    return CompletableFuture.completedFuture(0L);
  }
}
