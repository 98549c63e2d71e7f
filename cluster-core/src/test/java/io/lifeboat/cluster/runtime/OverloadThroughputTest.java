package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.Pacing;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.LoadBurst;
import io.lifeboat.cluster.command.NemesisCommand.SlowClient;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.SetTolerance;
import io.lifeboat.cluster.degradation.ShippedScripts;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The throughput of an overloaded cluster with a policy (tolerance level medium) against without
 * one (low): the same five nodes, in turn, in one run. Written to {@code
 * target/overload-throughput.md}.
 */
@Tag("bench")
class OverloadThroughputTest {
  private static final String POLICY = System.getProperty("bench.policy", "conservative");
  private static final Algorithm ALGORITHM =
      Algorithm.valueOf(System.getProperty("bench.algorithm", "RAFT"));
  private static final int PAIRS = Integer.getInteger("bench.pairs", 10);

  /** With a delay, the sessions limit the capacity. Without one, the processor does. */
  private static final int CLIENT_DELAY_MS = Integer.getInteger("bench.delay", 0);

  private static final Duration WARMING_UP = Duration.ofSeconds(10);
  private static final Duration BETWEEN = Duration.ofSeconds(1);
  private static final Duration TURN = Duration.ofSeconds(2);

  @Test
  void policyMaintainsThroughputUnderOverload() throws Exception {
    ClusterConfig config =
        ClusterConfig.defaults(1)
            .withSize(5)
            .withAlgorithm(ALGORITHM)
            .withTolerance(ToleranceLevel.MEDIUM)
            .withPolicy(ShippedScripts.source(POLICY))
            .withWorkload(WorkloadSettings.DEFAULT.withOperationsPerSecond(5_000));
    List<String> lines = new ArrayList<>();
    lines.add("| acknowledged/s with %s | without | ratio |".formatted(POLICY));
    lines.add("|---|---|---|");
    List<Double> ratios = new ArrayList<>();
    try (EmbeddedCluster cluster = EmbeddedCluster.forBenchmark(config)) {
      FactWatch watch = new FactWatch(cluster);
      cluster.start().toCompletableFuture().get(60, TimeUnit.SECONDS);
      watch.awaitLeaderAfter(0);
      watch.await(Fact.PolicyActivated.class, activated -> true);
      if (CLIENT_DELAY_MS > 0) {
        carryOut(cluster, new SlowClient(CLIENT_DELAY_MS, 0, 0));
      }
      carryOut(cluster, new LoadBurst(5_000, 0));
      pass(WARMING_UP);
      for (int pair = 0; pair < PAIRS; pair++) {
        // The order alternates, so that a steady change of speed affects both alike.
        boolean policyFirst = pair % 2 == 0;
        double first = perSecond(cluster, watch, policyFirst);
        double second = perSecond(cluster, watch, !policyFirst);
        double with = policyFirst ? first : second;
        double without = policyFirst ? second : first;
        ratios.add(with / without);
        lines.add("| %.0f | %.0f | %.3f |".formatted(with, without, with / without));
      }
    }
    ratios.sort(null);
    double median = (ratios.get((PAIRS - 1) / 2) + ratios.get(PAIRS / 2)) / 2;
    lines.add("| median | | %.3f |".formatted(median));
    Files.write(Path.of("target", "overload-throughput.md"), lines);
    assertThat(median).isGreaterThanOrEqualTo(0.9);
  }

  private static double perSecond(EmbeddedCluster cluster, FactWatch watch, boolean withPolicy)
      throws Exception {
    carryOut(cluster, new SetTolerance(withPolicy ? ToleranceLevel.MEDIUM : ToleranceLevel.LOW));
    pass(BETWEEN);
    int before = watch.all(Fact.ClientOperations.class).size();
    pass(TURN);
    List<Fact.ClientOperations> all = watch.all(Fact.ClientOperations.class);
    long acknowledged = 0;
    long millis = 0;
    for (Fact.ClientOperations period : all.subList(before, all.size())) {
      acknowledged += period.acknowledgedReads() + period.acknowledgedWrites();
      millis += period.periodMs();
    }
    return acknowledged * 1_000.0 / millis;
  }

  private static void carryOut(EmbeddedCluster cluster, Command command) throws Exception {
    assertThat(cluster.submit(command).outcome().toCompletableFuture().get(60, TimeUnit.SECONDS))
        .isInstanceOf(Outcome.Ok.class);
  }

  private static void pass(Duration time) {
    Pacing.pause(time);
  }
}
