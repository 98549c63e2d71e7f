package io.lifeboat.cluster.nemesis.load;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WorkloadGenerator.ExtraLoad;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Load that a fault adds to the workload. Overlapping bursts add up; if there are several hot keys,
 * the highest share applies.
 *
 * @param counter counts the operations that prove the effect
 * @param evidence takes their number
 */
record Strain(
    FaultContext context,
    ExtraLoad load,
    ToLongFunction<WorkloadGenerator.ExtraCounts> counter,
    long countAtStart,
    Explanation evidence)
    implements Injection {

  /** Adds operations. */
  static CompletableFuture<Outcome> begin(FaultContext context, ExtraLoad load) {
    return begin(context, load, WorkloadGenerator.ExtraCounts::extra, Explanation.MORE_OPERATIONS);
  }

  static CompletableFuture<Outcome> begin(
      FaultContext context,
      ExtraLoad load,
      ToLongFunction<WorkloadGenerator.ExtraCounts> counter,
      Explanation evidence) {
    long count = counter.applyAsLong(context.parts.workload().extraCounts());
    Strain strain = new Strain(context, load, counter, count, evidence);
    context.register(List.of(NodeId.CLIENT), strain);
    strain.applyAll();
    context.markRunning();
    return Outcomes.ok();
  }

  private void applyAll() {
    List<ExtraLoad> loads =
        context.faults.injections(Strain.class).values().stream().map(Strain::load).toList();
    int extra = loads.stream().mapToInt(ExtraLoad::extraPerSecond).sum();
    int hot = loads.stream().mapToInt(ExtraLoad::hotPercent).max().orElse(0);
    int overload = loads.stream().mapToInt(ExtraLoad::overloadPerSecond).sum();
    Integer searches =
        loads.stream()
            .flatMap(each -> Stream.ofNullable(each.searchPercent()))
            .findAny()
            .orElse(null);
    if (overload == 0) {
      context.parts.gateway().setClientRetries(null);
    }
    context.parts.gateway().limitCapacity(overload > 0 ? NemesisCommand.Overload.CAPACITY : 0);
    context
        .parts
        .workload()
        .setExtraLoad(
            new ExtraLoad(
                Math.min(extra, NemesisCommand.LoadBurst.MAX_RATE), hot, overload, searches));
  }

  @Override
  public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    applyAll();
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
    long since = counter.applyAsLong(context.parts.workload().extraCounts()) - countAtStart;
    return since > 0 ? evidence.of(since) : null;
  }
}
