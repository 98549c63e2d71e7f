package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.ChangeSignal;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole clusters in simulated time. */
@Tag("integration")
@Timeout(300)
class SimulatedClusterTest {
  private static final ClusterConfig CONFIG =
      ClusterConfig.defaults(7).withTime(TimeMode.SIMULATED);

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  void seedGivesSameFacts(EngineKind engine) {
    ClusterConfig config = CONFIG.withEngine(engine).withTolerance(ToleranceLevel.HIGH);

    assertThat(play(config, () -> 0))
        .anyMatch(line -> line.contains("fingerprint"))
        .isEqualTo(play(config, () -> 0));
  }

  @Test
  void otherSeedGivesOtherElection() {
    assertThat(elections(play(CONFIG, () -> 0)))
        .hasSizeGreaterThan(1)
        .isNotEqualTo(
            elections(play(ClusterConfig.defaults(8).withTime(TimeMode.SIMULATED), () -> 0)));
  }

  @Test
  void plantedDirectClockShows() {
    LongSupplier planted = () -> System.nanoTime() / 1_000 % 1_000_000;

    assertThat(play(CONFIG, planted)).isNotEqualTo(play(CONFIG, planted));
  }

  /** Atomix itself must see each cluster's clock: an isolated leader steps down by it. */
  @Test
  void eachClusterOfOneProcessHasItsOwnClock() {
    List<String> alone = play(CONFIG, () -> 0);

    List<CompletableFuture<List<String>>> together =
        Stream.of(CONFIG, CONFIG, CONFIG.withTime(TimeMode.REAL))
            .map(config ->
                CompletableFuture.supplyAsync(
                    () -> play(config, () -> 0), Environment.system().slowWork("player")))
            .toList();

    assertThat(together.get(0).join()).isEqualTo(alone);
    assertThat(together.get(1).join())
        .isEqualTo(alone)
        .anyMatch(line -> line.contains("stepped-down"));
    assertThat(elections(together.get(2).join())).hasSizeGreaterThan(1);
  }

  @Test
  void refusesWhatFollowsMachineClockOrOutlastsRun(@TempDir Path kept) {
    assertRefused(CONFIG.withHosting(Hosting.PROCESSES), "separate processes");
    assertRefused(CONFIG.withDataDirectory(kept), "data directory");
    assertThat(kept).isEmptyDirectory();
  }

  private static void assertRefused(ClusterConfig config, String reason) {
    try (Cluster cluster = new EmbeddedCluster(config)) {
      assertThatThrownBy(() -> cluster.environment().join(cluster.start()))
          .hasMessageContaining(reason);
    }
  }

  private static List<String> elections(List<String> lines) {
    return lines.stream().filter(line -> line.contains("leader-elected")).toList();
  }

  /** Isolates the leader, slows a disk and freezes a node, and returns the recording. */
  private static List<String> play(ClusterConfig config, LongSupplier extraMicros) {
    List<FactRecord> facts = new CopyOnWriteArrayList<>();
    try (Cluster cluster = new EmbeddedCluster(config)) {
      Environment environment = cluster.environment();
      ChangeSignal arrived = new ChangeSignal(environment);
      cluster.subscribe(record -> {
        facts.add(record);
        arrived.signal();
      });
      environment.join(cluster.start());
      arrived.awaitQuietly(() -> !leaders(facts).isEmpty(), Duration.ofMinutes(1));
      NodeId first = leaders(facts).getLast();
      NodeId other = FactWatch.otherThan(first, config.size());
      environment.spend(Duration.ofSeconds(1).plusNanos(1_000 * extraMicros.getAsLong()));

      carryOut(cluster, new NemesisCommand.IsolateNode(first, 0));
      arrived.awaitQuietly(
          () ->
              !leaders(facts).getLast().equals(first)
                  && facts.stream().anyMatch(record -> record.fact() instanceof Fact.SteppedDown),
          Duration.ofMinutes(1));
      carryOut(cluster, new NemesisCommand.SlowDisk(other, 30, 0));
      environment.spend(Duration.ofSeconds(2));
      carryOut(cluster, new NemesisCommand.FreezeNode(other, 500));
      environment.spend(Duration.ofSeconds(2));
    }
    return facts.stream().map(FactJson::toLine).toList();
  }

  private static List<NodeId> leaders(List<FactRecord> facts) {
    return facts.stream()
        .flatMap(record ->
            record.fact() instanceof Fact.LeaderReady ready
                ? Stream.of(ready.node())
                : Stream.empty())
        .toList();
  }

  private static void carryOut(Cluster cluster, Command command) {
    assertThat(cluster.environment().join(cluster.submit(command).outcome()))
        .as("%s", command)
        .isInstanceOf(Outcome.Ok.class);
  }
}
