package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Five nodes with and without the security policy, in turns, and with all else the same. */
@Tag("bench")
@Timeout(900)
class SecurityCostTest {
  private static final Logger LOG = LoggerFactory.getLogger(SecurityCostTest.class);
  private static final int ROUNDS = 5;

  private record Cost(double perSecond, double cpuMicros, double electedMs) {}

  @Test
  void securityBarelyAffectsThroughputAndFirstElection() {
    List<Cost> plain = new ArrayList<>();
    List<Cost> secure = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      plain.add(measure(ToleranceLevel.LOW));
      secure.add(measure(ToleranceLevel.HIGH));
    }
    LOG.warn("without: {}, with: {}", median(plain), median(secure));
    assertThat(median(secure).perSecond() / median(plain).perSecond()).isGreaterThan(0.8);
    assertThat(median(secure).electedMs() / median(plain).electedMs()).isLessThan(1.2);
  }

  private static Cost measure(ToleranceLevel level) {
    try (Driven run =
        new Driven(ClusterConfig.defaults(7).withTolerance(level).withStrategies(Set.of()))) {
      double electedMs =
          run.facts.seen().stream()
                  .filter(each -> each.fact() instanceof Fact.LeaderElected)
                  .findFirst()
                  .orElseThrow()
                  .atMicros()
              / 1_000.0;
      run.ok(new NemesisCommand.LoadBurst(5_000, 0));
      int from = run.facts.all(Fact.ClientOperations.class).size();
      long cpu = cpuMicros();
      run.until(
          "five seconds of load",
          () -> run.facts.all(Fact.ClientOperations.class).size() >= from + 20);
      List<Fact.ClientOperations> periods =
          run.facts.all(Fact.ClientOperations.class).subList(from, from + 20);
      double operations =
          periods.stream()
              .mapToDouble(f -> (double) f.acknowledgedReads() + f.acknowledgedWrites())
              .sum();
      return new Cost(
          1_000 * operations / periods.stream().mapToLong(Fact.ClientOperations::periodMs).sum(),
          (cpuMicros() - cpu) / operations,
          electedMs);
    }
  }

  private static long cpuMicros() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1_000;
  }

  private static Cost median(List<Cost> all) {
    return new Cost(
        median(all, Cost::perSecond), median(all, Cost::cpuMicros), median(all, Cost::electedMs));
  }

  private static double median(List<Cost> all, Function<Cost, Double> figure) {
    return new Spread(all.stream().map(figure).toList()).median().orElseThrow();
  }
}
