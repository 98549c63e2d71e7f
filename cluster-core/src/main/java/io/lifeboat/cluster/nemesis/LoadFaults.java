package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WorkloadGenerator.Strain;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Faults that add load. Overlapping bursts add up; if there are several hot keys, the highest share
 * applies.
 */
public final class LoadFaults {
  private static final int HIGHEST_RATE = 5_000;

  private final FaultLifecycle faults;
  private final WorkloadGenerator workload;
  private final Map<String, Strain> strains = new LinkedHashMap<>();

  public LoadFaults(FaultLifecycle faults, WorkloadGenerator workload) {
    this.faults = faults;
    this.workload = workload;
  }

  public CompletableFuture<Outcome> burst(CommandId id, NemesisCommand.LoadBurst command) {
    if (command.operationsPerSecond() < 1 || command.operationsPerSecond() > HIGHEST_RATE) {
      return Outcomes.done(FailReason.BAD_ARGUMENT, Explanation.BURST_RATE, HIGHEST_RATE);
    }
    return strain(
        id,
        FaultKind.LOAD_BURST,
        new Strain(command.operationsPerSecond(), 0),
        command.durationMs(),
        new Straining(WorkloadGenerator.Borne::extra, Explanation.MORE_OPERATIONS));
  }

  public CompletableFuture<Outcome> hotKey(CommandId id, NemesisCommand.HotKey command) {
    if (command.percent() < 1 || command.percent() > 100) {
      return Outcomes.done(FailReason.BAD_ARGUMENT, Explanation.HOT_KEY_SHARE);
    }
    return strain(
        id,
        FaultKind.HOT_KEY,
        new Strain(0, command.percent()),
        command.durationMs(),
        new Straining(WorkloadGenerator.Borne::hot, Explanation.OPERATIONS_OF_ONE_KEY));
  }

  private CompletableFuture<Outcome> strain(
      CommandId id, FaultKind kind, Strain strain, long durationMs, Straining straining) {
    ActiveFault fault = faults.open(kind, List.of(NodeId.CLIENT), id, durationMs, straining);
    strains.put(fault.id(), strain);
    bear();
    faults.runs(fault);
    return Outcomes.ok();
  }

  private void bear() {
    int extra = strains.values().stream().mapToInt(Strain::extraPerSecond).sum();
    int hot = strains.values().stream().mapToInt(Strain::hotPercent).max().orElse(0);
    workload.bear(new Strain(Math.min(extra, HIGHEST_RATE), hot));
  }

  private final class Straining implements FaultLifecycle.Injection {
    private final ToLongFunction<WorkloadGenerator.Borne> counter;
    private final Explanation evidence;
    private final long before;

    Straining(ToLongFunction<WorkloadGenerator.Borne> counter, Explanation evidence) {
      this.counter = counter;
      this.evidence = evidence;
      this.before = counter.applyAsLong(workload.borne());
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      strains.remove(fault.id());
      bear();
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      long since = counter.applyAsLong(workload.borne()) - before;
      return since > 0 ? evidence.of(since) : null;
    }
  }
}
