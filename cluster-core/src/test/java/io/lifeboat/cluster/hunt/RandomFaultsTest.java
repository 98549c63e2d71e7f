package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.Seeds;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.scenario.RunLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The first plans of {@code lifeboat hunt --seed 1} on real clusters, every third one with Paxos.
 * {@code -Dcampaigns=N} asks for more.
 */
@Timeout(600)
@Tag("integration")
class RandomFaultsTest {
  @TempDir Path folder;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Seeds.count("campaigns", 9));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void randomFaultsViolateNoGuarantee(long seed) throws Exception {
    EngineKind engine = seed % 3 == 0 ? EngineKind.PAXOS : EngineKind.ATOMIX;
    Plan plan = new PlanGenerator(engine, false, null).generate(seed);
    List<FactRecord> facts = Collections.synchronizedList(new ArrayList<>());

    Trial trial = run(plan, facts::add);

    assertThat(trial.symptoms()).as(plan.toJson("random-faults", Map.of())).isEmpty();
    assertThat(List.copyOf(facts))
        .extracting(FactRecord::fact)
        .as("%s", trial.doubt())
        .hasAtLeastOneElementOfType(Fact.FirstWriteAcknowledged.class)
        .hasAtLeastOneElementOfType(Fact.CommandRequested.class);
  }

  @Test
  void recoveredClusterIsInspectedAlthoughAnotherCheckHasNothingToJudge() throws Exception {
    Plan plan = new PlanGenerator(EngineKind.ATOMIX, false, 3).generate(1).withSteps(List.of());
    List<Fact> facts = Collections.synchronizedList(new ArrayList<>());

    Trial trial = run(plan, record -> facts.add(record.fact()));

    assertThat(trial.symptoms()).isEmpty();
    assertThat(List.copyOf(facts))
        .as("%s", trial.doubt())
        .hasAtLeastOneElementOfType(Fact.BackupRestored.class)
        .hasAtLeastOneElementOfType(Fact.NodeKilled.class)
        .hasAtLeastOneElementOfType(Fact.ClusterStopped.class);
  }

  private Trial run(Plan plan, FactListener listener) throws Exception {
    Function<ClusterConfig, EmbeddedCluster> clusters =
        config -> {
          EmbeddedCluster cluster = new EmbeddedCluster(config);
          cluster.subscribe(listener);
          return cluster;
        };
    // The preview and the alarms belong to the console.
    return new TrialRunner(
            clusters,
            RunLimits.DEFAULT.withOutcomeMs(60_000),
            new StackTraceCollector(),
            (_, _) -> Long.MAX_VALUE,
            () -> AlarmWatch.NONE,
            folder,
            TimeMode.SIMULATED)
        .run(plan, false);
  }
}
