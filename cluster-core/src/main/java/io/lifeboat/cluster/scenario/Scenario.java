package io.lifeboat.cluster.scenario;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of steps for a cluster, and the checks at the end.
 *
 * @param description one sentence for each language ("en", "zh"); may be empty
 * @param tolerance the tolerance level of the cluster
 * @param policy the file name of the degradation policy, or null for the built-in one
 * @param durationMs from the start of the clock to the end of the load
 * @param settleMs how long replicas may then take to agree
 * @param steps sorted by time
 */
public record Scenario(
    String name,
    Map<String, String> description,
    int nodes,
    int electionTimeoutMs,
    int heartbeatMs,
    boolean flushOnCommit,
    int segmentKb,
    WorkloadSettings workload,
    ToleranceLevel tolerance,
    @Nullable String policy,
    long durationMs,
    long settleMs,
    List<Step> steps,
    List<Check> checks,
    EngineKind engine,
    Hosting hosting,
    SystemDescription system) {

  public static final long DEFAULT_SETTLE_MS = 10_000;

  public Scenario {
    description = ImmutableMap.copyOf(description);
    steps = List.copyOf(steps);
    checks = List.copyOf(checks);
  }

  /** Returns a copy with another algorithm. */
  public Scenario withAlgorithm(Algorithm other) {
    return on(other, hosting);
  }

  public Algorithm algorithm() {
    return engine.algorithm();
  }

  /** Returns a copy for the usual engine of an algorithm. */
  public Scenario on(Algorithm other, Hosting where) {
    return on(EngineKind.of(other), where);
  }

  /** Returns a copy for another kind of cluster. */
  public Scenario on(EngineKind other, Hosting where) {
    return with(nodes, tolerance, policy, other, where, flushOnCommit);
  }

  /** The checks, with the algorithm's own safety properties substituted for those that it lacks. */
  List<Check> effectiveChecks() {
    return checks.stream().map(check -> check.in(algorithm())).distinct().toList();
  }

  /** The check {@code recovers}, whether it is expected to hold or not; empty without one. */
  Optional<Check.Recovers> recoveryCheck() {
    return checksOf(Check.Recovers.class).findFirst();
  }

  /** The checks of a type, whether they are expected to hold or not. */
  private <T extends Check> Stream<T> checksOf(Class<T> type) {
    return checks.stream()
        .map(check -> check instanceof Check.ExpectedBroken(Check inner) ? inner : check)
        .filter(type::isInstance)
        .map(type::cast);
  }

  /** Returns a copy with a cluster of this tolerance level and its number of nodes. */
  public Scenario at(ToleranceLevel level) {
    return at(level, level.nodes());
  }

  /** Returns a copy with a cluster of this tolerance level and size. Sites keep their nodes. */
  public Scenario at(ToleranceLevel level, int size) {
    return with(
        system.sites().isEmpty() ? size : nodes, level, policy, engine, hosting, flushOnCommit);
  }

  /** Returns a copy with another policy, such as the path of a file next to the scenario. */
  public Scenario withPolicy(@Nullable String other) {
    return with(nodes, tolerance, other, engine, hosting, flushOnCommit);
  }

  /** Returns a copy whose nodes do, or do not, flush a write before they acknowledge it. */
  public Scenario withFlushOnCommit(boolean flush) {
    return with(nodes, tolerance, policy, engine, hosting, flush);
  }

  private Scenario with(
      int nodes,
      ToleranceLevel tolerance,
      @Nullable String policy,
      EngineKind engine,
      Hosting hosting,
      boolean flushOnCommit) {
    return new Scenario(
        name,
        description,
        nodes,
        electionTimeoutMs,
        heartbeatMs,
        flushOnCommit,
        segmentKb,
        workload,
        tolerance,
        policy,
        durationMs,
        settleMs,
        steps,
        checks,
        engine,
        hosting,
        system);
  }

  /** The sentence in this language, or else in English; null when there is none. */
  public @Nullable String description(String language) {
    return description.getOrDefault(language, description.get("en"));
  }

  /** The configuration of the cluster, with a temporary directory. The caller loads the policy. */
  public ClusterConfig config(long seed) {
    return new ClusterConfig(
        nodes,
        electionTimeoutMs,
        heartbeatMs,
        null,
        flushOnCommit,
        segmentKb,
        seed,
        workload,
        tolerance,
        tolerance.strategies(),
        null,
        engine,
        hosting,
        Access.FULL,
        TimeMode.REAL,
        system);
  }

  /** The alarms that its checks name. */
  public List<String> checkedAlarms() {
    return checks.stream().flatMap(check -> ScenarioFormat.alarmsOf(check).stream()).toList();
  }
}
