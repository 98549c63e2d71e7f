package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WorkloadGenerator.ExtraLoad;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Faults that add load. Overlapping bursts add up; if there are several hot keys, the highest share
 * applies. An overload replaces the previous one.
 */
public final class LoadFaults {

  private final FaultLifecycle faults;
  private final WorkloadGenerator workload;
  private final Gateway gateway;
  private final Map<String, ExtraLoad> strains = new LinkedHashMap<>();

  public LoadFaults(FaultLifecycle faults, WorkloadGenerator workload, Gateway gateway) {
    this.gateway = gateway;
    this.faults = faults;
    this.workload = workload;
  }

  public CompletableFuture<Outcome> burst(CommandId id, NemesisCommand.LoadBurst command) {
    return injectLoad(
        id,
        FaultKind.LOAD_BURST,
        new ExtraLoad(command.operationsPerSecond(), 0, 0),
        command.durationMs(),
        new LoadInjection(WorkloadGenerator.ExtraCounts::extra, Explanation.MORE_OPERATIONS));
  }

  public CompletableFuture<Outcome> overload(CommandId id, NemesisCommand.Overload command) {
    // The earlier one is not reverted, because that would lift the limit for a moment.
    for (ActiveFault earlier : faults.faultsOfKind(FaultKind.OVERLOAD)) {
      strains.remove(earlier.id());
      faults.markCompleted(earlier.id(), null, id);
    }
    gateway.setClientRetries(command.retries());
    return injectLoad(
        id,
        FaultKind.OVERLOAD,
        new ExtraLoad(0, 0, command.requestsPerSecond(), command.searchPercent()),
        command.durationMs(),
        new LoadInjection(WorkloadGenerator.ExtraCounts::extra, Explanation.MORE_OPERATIONS));
  }

  public CompletableFuture<Outcome> hotKey(CommandId id, NemesisCommand.HotKey command) {
    return injectLoad(
        id,
        FaultKind.HOT_KEY,
        new ExtraLoad(0, command.percent(), 0),
        command.durationMs(),
        new LoadInjection(WorkloadGenerator.ExtraCounts::hot, Explanation.OPERATIONS_OF_ONE_KEY));
  }

  private CompletableFuture<Outcome> injectLoad(
      CommandId id, FaultKind kind, ExtraLoad strain, long durationMs, LoadInjection straining) {
    ActiveFault fault = faults.register(kind, List.of(NodeId.CLIENT), id, durationMs, straining);
    strains.put(fault.id(), strain);
    applyExtraLoad();
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  private void applyExtraLoad() {
    int extra = strains.values().stream().mapToInt(ExtraLoad::extraPerSecond).sum();
    int hot = strains.values().stream().mapToInt(ExtraLoad::hotPercent).max().orElse(0);
    int overload = strains.values().stream().mapToInt(ExtraLoad::overloadPerSecond).sum();
    Integer searches =
        strains.values().stream()
            .flatMap(each -> Stream.ofNullable(each.searchPercent()))
            .findAny()
            .orElse(null);
    if (overload == 0) {
      gateway.setClientRetries(null);
    }
    gateway.limitCapacity(overload > 0 ? NemesisCommand.Overload.CAPACITY : 0);
    workload.setExtraLoad(
        new ExtraLoad(Math.min(extra, NemesisCommand.LoadBurst.MAX_RATE), hot, overload, searches));
  }

  private final class LoadInjection implements FaultLifecycle.Injection {
    private final ToLongFunction<WorkloadGenerator.ExtraCounts> counter;
    private final Explanation evidence;
    private final long countAtStart;

    LoadInjection(ToLongFunction<WorkloadGenerator.ExtraCounts> counter, Explanation evidence) {
      this.counter = counter;
      this.evidence = evidence;
      this.countAtStart = counter.applyAsLong(workload.extraCounts());
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      strains.remove(fault.id());
      applyExtraLoad();
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      long since = counter.applyAsLong(workload.extraCounts()) - countAtStart;
      return since > 0 ? evidence.of(since) : null;
    }
  }
}
