package io.lifeboat.cluster.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of a scenario for one of the compared clusters.
 *
 * @param nodes the changes of all nodes; null unless algorithms are compared
 * @param connectionsRefused null in older reports
 * @param stepTimesMs when each step was carried out, by its number; null in older reports, whose
 *     other times count from the first acknowledged write
 * @param offered the whole seconds that had requests; null in older reports
 */
public record ComparedRun(
    Variant variant,
    ScenarioReport report,
    List<ServiceMoment> service,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<RingMoment> nodes,
    @Nullable Long connectionsRefused,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<Integer, Long> stepTimesMs,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ServiceSecond> offered) {
  public ComparedRun {
    service = List.copyOf(service);
    nodes = nodes == null ? null : List.copyOf(nodes);
    offered = offered == null ? null : List.copyOf(offered);
    if (stepTimesMs != null) {
      stepTimesMs = Collections.unmodifiableMap(new TreeMap<>(ImmutableMap.copyOf(stepTimesMs)));
    }
  }

  /**
   * The 99th percentile of the latencies of critical requests, or of normal ones when the load has
   * no critical requests; null without answers.
   */
  public @Nullable Double p99Ms() {
    ClientSummary clients = report.clients();
    if (clients == null) {
      return null;
    }
    Double normal = null;
    for (PriorityFigures figures : clients.priorities()) {
      if (figures.answered() > 0 && figures.priority() == RequestPriority.CRITICAL) {
        return figures.p99Micros() / 1_000.0;
      }
      if (figures.answered() > 0 && figures.priority() == RequestPriority.NORMAL) {
        normal = figures.p99Micros() / 1_000.0;
      }
    }
    return normal;
  }

  /** Reads that missed an acknowledged write without being marked as possibly stale; or null. */
  public @Nullable Long wrongReads() {
    ClientSummary clients = report.clients();
    return clients == null ? null : Long.valueOf(clients.reads().wrong());
  }

  /** Reads that a replica answered and marked as possibly stale; or null. */
  public @Nullable Long staleReads() {
    ClientSummary clients = report.clients();
    return clients == null ? null : Long.valueOf(clients.reads().stale());
  }
}
