package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.RealEnvironment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("integration")
@Timeout(180)
class PausedClusterTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** If a timer went by the machine's clock, it would run out during the pause. */
  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  void realClusterStandsStillAndGoesOn(EngineKind engine) throws InterruptedException {
    List<FactRecord> facts = new CopyOnWriteArrayList<>();
    try (Cluster cluster =
        new EmbeddedCluster(ClusterConfig.defaults(7).withSize(3).withEngine(engine))) {
      RealEnvironment environment = (RealEnvironment) cluster.environment();
      cluster.subscribe(facts::add);
      cluster.start();
      await().atMost(LIMIT).until(() -> isServing(facts));

      environment.setPaused(true);
      try {
        await().atMost(LIMIT).until(environment::isIdle);
        facts.clear();
        Environment.system().sleep(Duration.ofMillis(3L * cluster.config().electionTimeoutMs()));
        assertThat(facts).isEmpty();
      } finally {
        environment.setPaused(false);
      }

      await().atMost(LIMIT).until(() -> isServing(facts));
    }
  }

  private static boolean isServing(List<FactRecord> facts) {
    return facts.stream()
        .anyMatch(record ->
            record.fact() instanceof Fact.ClientOperations period
                && period.acknowledgedWrites() > 0);
  }
}
