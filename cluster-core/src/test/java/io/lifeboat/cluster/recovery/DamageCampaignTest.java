package io.lifeboat.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Seeds;
import io.lifeboat.cluster.model.TimeMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Damages one copy per run, of any kind, of any node, stopped, killed or running, and counts what
 * was found before it was served or voted with, what was repaired, and what was lost. The table is
 * written to {@code target/damage-campaign.md}; {@code -Ddamage.runs=N} asks for more runs, {@code
 * -Ddamage.seed=S} for others, and with {@code -Ddamage.step=7} all have the same kind of damage.
 * {@code -Ddamage.time=REAL} measures in real time.
 */
@Tag("integration")
class DamageCampaignTest {
  private static final TimeMode TIME =
      TimeMode.valueOf(System.getProperty("damage.time", "SIMULATED"));
  private static final List<DamageRun.Result> FILE_RESULTS = new ArrayList<>();
  private static final List<MemoryDamageRun.Result> MEMORY_RESULTS = new ArrayList<>();

  static LongStream fileSeeds() {
    long step = Long.getLong("damage.step", 1);
    return LongStream.iterate(Long.getLong("damage.seed", 1), seed -> seed + step)
        .limit(Seeds.count("damage.runs", 7));
  }

  static LongStream memorySeeds() {
    return LongStream.iterate(Long.getLong("damage.seed", 1), seed -> seed + 1)
        .limit(Seeds.count("damage.runs", 6));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("fileSeeds")
  void detectsAllDamageEarlyAndRepairsWithoutDataLoss(long seed) throws Exception {
    DamageRun.Result result = new DamageRun(seed, TIME).run();
    FILE_RESULTS.add(result);

    assertThat(result.isGood()).as(result.row()).isTrue();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("memorySeeds")
  void memoryCorruptionIsNeverServedAndIsDiagnosedAndRepaired(long seed) throws Exception {
    MemoryDamageRun.Result result = new MemoryDamageRun(seed, TIME).run();
    MEMORY_RESULTS.add(result);

    assertThat(result.isGood()).as(result.row()).isTrue();
  }

  @AfterAll
  static void writeTables() throws IOException {
    write(
        "damage-campaign.md",
        DamageRun.Result.head(),
        FILE_RESULTS.stream().map(DamageRun.Result::row),
        summary(FILE_RESULTS));
    write(
        "memory-damage-campaign.md",
        MemoryDamageRun.Result.head(),
        MEMORY_RESULTS.stream().map(MemoryDamageRun.Result::row),
        memorySummary(MEMORY_RESULTS));
  }

  private static void write(String name, String head, Stream<String> rows, String summary)
      throws IOException {
    Files.writeString(
        Files.createDirectories(Path.of("target")).resolve(name),
        String.join(
            "\n", head, rows.collect(Collectors.joining("\n")), "", summary, "time: " + TIME, ""));
  }

  private static String memorySummary(List<MemoryDamageRun.Result> results) {
    return "%d runs: found %d, judged right %d, rebuilt %d; served %d; acknowledged %d, lost %d; ms to detect %s, ms to repair %s"
        .formatted(
            results.size(),
            results.stream().filter(r -> r.found() != null).count(),
            results.stream().filter(MemoryDamageRun.Result::judged).count(),
            results.stream().filter(MemoryDamageRun.Result::rebuilt).count(),
            results.stream().mapToLong(MemoryDamageRun.Result::served).sum(),
            results.stream().mapToLong(MemoryDamageRun.Result::acknowledged).sum(),
            results.stream().mapToLong(MemoryDamageRun.Result::lost).sum(),
            spread(results.stream().mapToLong(MemoryDamageRun.Result::detectMs).toArray()),
            spread(results.stream().mapToLong(MemoryDamageRun.Result::repairMs).toArray()));
  }

  private static String summary(List<DamageRun.Result> results) {
    List<DamageRun.Result> left =
        results.stream().filter(r -> !r.overwritten() && !r.harmless()).toList();
    return "%d runs; the engine itself wrote %d over; %d tore a record nobody had been told of; of the other %d: found %d, before served or voted with %d, repaired %d; acknowledged %d, lost %d; ms to detect %s, ms to repair %s"
        .formatted(
            results.size(),
            results.stream().filter(DamageRun.Result::overwritten).count(),
            results.stream().filter(DamageRun.Result::harmless).count(),
            left.size(),
            left.stream().filter(r -> r.found() != null).count(),
            left.stream().filter(r -> r.found() != null && !r.servedBefore()).count(),
            left.stream().filter(r -> r.repair() != null).count(),
            results.stream().mapToLong(DamageRun.Result::acknowledged).sum(),
            results.stream().mapToLong(DamageRun.Result::lost).sum(),
            spread(left.stream().mapToLong(DamageRun.Result::detectMs).toArray()),
            spread(left.stream().mapToLong(DamageRun.Result::repairMs).toArray()));
  }

  private static String spread(long[] values) {
    Arrays.sort(values);
    return values.length == 0
        ? "none"
        : "%d to %d, median %d"
            .formatted(values[0], values[values.length - 1], values[values.length / 2]);
  }
}
