package io.lifeboat.cluster.checker.linearizability;

import static io.lifeboat.cluster.checker.linearizability.Operations.lostWrite;
import static io.lifeboat.cluster.checker.linearizability.Operations.read;
import static io.lifeboat.cluster.checker.linearizability.Operations.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.RandomHistory.Mix;
import io.lifeboat.cluster.checker.linearizability.ReachedLimit.Bound;
import io.lifeboat.cluster.model.ClientOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class LinearizabilityMonitorTest {
  private static final long END = Long.MAX_VALUE;
  private static final CheckLimits LIMITS = new CheckLimits(100_000, Duration.ofMinutes(5));

  private static LinearizabilityMonitor monitor() {
    return new LinearizabilityMonitor(LIMITS, StartingValue.ABSENT);
  }

  @Property(tries = 300)
  void agreesWithCheckerForAnyHistorySplit(
      @ForAll long seed,
      @ForAll Mix mix,
      @ForAll @IntRange(max = 3) int values,
      @ForAll @IntRange(min = 1, max = 5) int clients) {
    RandomHistory random = new RandomHistory(seed, mix, values, 10);
    List<ClientOperation> history = random.withOtherRead(random.correct(30, clients));
    LinearizabilityResult expected =
        LinearizabilityChecker.check(history, LIMITS, StartingValue.ABSENT);
    LinearizabilityResult live = follow(history, 1 + (int) Math.floorMod(seed, 40L));
    // A few histories with many unanswered appends have too many orders.
    Assume.that(live.limit() == null && expected.limit() == null);
    assertThat(live.verdict()).as("%s", history).isEqualTo(expected.verdict());
    if (live.conflict() != null) {
      assertThat(history).containsAll(live.conflict().operations());
    }
  }

  /** What a segment leaves to the next ones: possible values, and writes that may still act. */
  @Property(tries = 3000)
  void agreesWithBruteForceSearchAcrossSegments(
      @ForAll long seed, @ForAll Mix mix, @ForAll @IntRange(max = 3) int values) {
    RandomHistory random = new RandomHistory(seed, mix, values, 35);
    List<ClientOperation> history = random.withOtherRead(random.withOtherRead(random.sparse(8)));
    assertThat(follow(history, 7).verdict())
        .as("%s", history)
        .isEqualTo(EveryOrder.isLinearizable(history) ? Verdict.HOLDS : Verdict.BROKEN);
  }

  @Test
  void unansweredWritesActOnceEachAcrossSegments() {
    List<ClientOperation> history =
        new ArrayList<>(List.of(lostWrite("a", "x", 0), lostWrite("b", "x", 1)));
    for (int round = 1; round <= 3; round++) {
      history.add(write("c", "v" + round, 100L * round, 100L * round + 1));
      history.add(read("c", "x", 100L * round + 50, 100L * round + 51));
      assertThat(follow(history, 7).verdict())
          .isEqualTo(round <= 2 ? Verdict.HOLDS : Verdict.BROKEN);
    }
  }

  @Test
  void exhaustedBudgetIsNotKnown() {
    LinearizabilityMonitor monitor =
        new LinearizabilityMonitor(new CheckLimits(1, Duration.ofMinutes(5)), StartingValue.ABSENT);
    monitor.add(List.of(write("a", "x", 0, 1)), 2);
    monitor.add(
        List.of(
            write("a", "y", 10, 20),
            write("b", "y", 11, 21),
            write("c", "z", 12, 22),
            read("d", "never", 13, 23)),
        END);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(monitor.result().limit()).isNotNull();
  }

  /** Gives the operations in the order of their ends, as a run does. */
  private static LinearizabilityResult follow(List<ClientOperation> history, int step) {
    LinearizabilityMonitor monitor = monitor();
    List<ClientOperation> open = new ArrayList<>(history);
    open.sort(Comparator.comparingLong(ClientOperation::calledMicros));
    for (long now = 0; !open.isEmpty(); now += step) {
      long present = now;
      List<ClientOperation> ended =
          open.stream()
              .filter(one ->
                  Objects.requireNonNullElse(one.endedMicros(), one.calledMicros() + 25) < present)
              .toList();
      open.removeAll(ended);
      long complete = open.isEmpty() ? now : Math.min(now, open.getFirst().calledMicros());
      monitor.add(ended, complete);
    }
    monitor.add(List.of(), END);
    return monitor.result();
  }

  @Test
  void reportsWriteMissedByLaterRead() {
    LinearizabilityMonitor monitor = monitor();
    for (long at = 1; at <= 1000; at++) {
      monitor.add(List.of(write("a", "v" + at, 10 * at, 10 * at + 1)), 10 * at + 2);
    }
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.HOLDS);
    monitor.add(List.of(read("b", "v998", 20_000, 20_001)), 20_002);
    HistoryConflict conflict = Objects.requireNonNull(monitor.result().conflict());
    assertThat(conflict.reason()).isEqualTo(ConflictReason.READ_MISSED_WRITE);
    assertThat(conflict.operations()).hasSize(3);
    monitor.add(List.of(read("b", "v1000", 20_010, 20_011)), 20_012);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void pendingWriteMayExplainRead() {
    LinearizabilityMonitor monitor = monitor();
    monitor.add(List.of(read("b", "1", 10, 11)), 5);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.HOLDS);
    monitor.add(List.of(write("a", "1", 5, 20)), 21);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void unansweredWriteMayRestoreAnEarlierValue() {
    LinearizabilityMonitor monitor = monitor();
    monitor.add(List.of(lostWrite("a", "1", 1), write("b", "1", 2, 3)), 4);
    monitor.add(List.of(write("b", "2", 10, 11), read("b", "1", 12, 13)), 14);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.HOLDS);

    monitor.add(List.of(write("b", "3", 20, 21), read("b", "1", 22, 23)), END);
    assertThat(monitor.result().verdict()).as("it takes effect once").isEqualTo(Verdict.BROKEN);
  }

  @Test
  void givesUpRatherThanDropUnansweredWrites() {
    LinearizabilityMonitor monitor = monitor();
    monitor.add(List.of(lostWrite("a", "late", 1)), 2);
    for (long at = 1; at <= 300; at++) {
      monitor.add(List.of(write("a", "v" + at, 10 * at, 10 * at + 1)), 10 * at + 2);
    }
    monitor.add(List.of(read("b", "late", 5_000, 5_001)), 5_002);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.HOLDS);
    List<ClientOperation> lost = new ArrayList<>();
    for (int at = 0; at < 10_001; at++) {
      lost.add(lostWrite("c", "lost" + at, 6_000 + at));
    }
    monitor.add(lost, 20_000);
    monitor.add(List.of(read("b", "?", 30_000, 30_001)), END);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(monitor.result().limit()).isEqualTo(new ReachedLimit("k", Bound.OPERATIONS));
  }

  @Test
  void isUnknownWithoutOperations() {
    LinearizabilityMonitor monitor =
        new LinearizabilityMonitor(new CheckLimits(10, Duration.ofMillis(1)), StartingValue.ABSENT);
    monitor.add(List.of(), 10);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void detectsStaleReadWhenManyKeysShareMemory() {
    LinearizabilityMonitor monitor = monitor();
    int keys = 2_000;
    long at = 0;
    for (int round = 1; round <= 60; round++) {
      List<ClientOperation> writes = new ArrayList<>();
      for (int key = 0; key < keys; key++) {
        writes.add(ofKey("k" + key, write("a", "v" + round, at + 1, at + 2)));
        at += 3;
      }
      monitor.add(writes, at);
      assertThat(monitor.retainedCount())
          .isLessThanOrEqualTo(2 * LinearizabilityMonitor.RECENT_OF_ALL_KEYS);
    }
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.HOLDS);

    monitor.add(List.of(ofKey("k7", read("b", "v59", at + 1, at + 2))), END);
    assertThat(monitor.result().verdict()).isEqualTo(Verdict.BROKEN);
  }

  private static ClientOperation ofKey(String key, ClientOperation one) {
    return new ClientOperation(
        one.client(),
        key,
        one.action(),
        one.argument(),
        null,
        one.result(),
        one.ending(),
        one.calledMicros(),
        one.endedMicros(),
        null,
        null);
  }
}
