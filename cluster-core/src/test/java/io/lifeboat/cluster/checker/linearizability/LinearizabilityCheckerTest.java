package io.lifeboat.cluster.checker.linearizability;

import static io.lifeboat.cluster.checker.linearizability.Operations.lostWrite;
import static io.lifeboat.cluster.checker.linearizability.Operations.read;
import static io.lifeboat.cluster.checker.linearizability.Operations.swap;
import static io.lifeboat.cluster.checker.linearizability.Operations.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.RandomHistory.Mix;
import io.lifeboat.cluster.checker.linearizability.ReachedLimit.Bound;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class LinearizabilityCheckerTest {

  private static LinearizabilityResult judge(List<ClientOperation> history) {
    return LinearizabilityChecker.check(history, CheckLimits.STANDARD, StartingValue.ABSENT);
  }

  private static HistoryConflict conflict(ClientOperation... history) {
    LinearizabilityResult result = judge(List.of(history));
    assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
    return Objects.requireNonNull(result.conflict());
  }

  @Property(tries = 3000)
  void agreesWithBruteForceSearch(
      @ForAll long seed,
      @ForAll Mix mix,
      @ForAll @IntRange(max = 3) int values,
      @ForAll @IntRange(min = 1, max = 7) int count,
      @ForAll @IntRange(min = 1, max = 4) int clients) {
    RandomHistory random = new RandomHistory(seed, mix, values, 20);
    List<ClientOperation> correct = random.correct(count, clients);
    assertThat(judge(correct).verdict()).as("%s", correct).isEqualTo(Verdict.HOLDS);
    List<ClientOperation> changed = random.withOtherRead(correct);
    Collections.shuffle(changed, new Random(seed));
    assertThat(judge(changed).verdict())
        .as("%s", changed)
        .isEqualTo(EveryOrder.isLinearizable(changed) ? Verdict.HOLDS : Verdict.BROKEN);
  }

  @Property(tries = 300)
  void reportsConflictingOperations(
      @ForAll long seed, @ForAll Mix mix, @ForAll @IntRange(max = 3) int values) {
    RandomHistory random = new RandomHistory(seed, mix, values, 10);
    List<ClientOperation> correct = random.correct(40, 3);
    List<ClientOperation> changed = random.withOtherRead(correct);
    HistoryConflict conflict = judge(changed).conflict();
    if (conflict != null) {
      assertThat(changed).containsAll(conflict.operations());
      assertThat(conflict.operations())
          .as("the wrong read")
          .anyMatch(one -> !correct.contains(one));
      assertThat(judge(conflict.operations()).verdict()).isEqualTo(Verdict.BROKEN);
      assertThat(conflict.operations()).contains(conflict.culprit());
      assertThat(conflict.legalOrder()).hasSizeLessThan(conflict.operations().size());
      assertThat(conflict.operations()).containsAll(conflict.legalOrder());
    }
  }

  @Test
  void detectsReadMissingAcknowledgedWrite() {
    List<ClientOperation> history = new ArrayList<>();
    for (int at = 1; at <= 30; at++) {
      history.add(write("c1", "v" + at, 100L * at, 100L * at + 10));
      history.add(read("c2", "v" + at, 100L * at + 20, 100L * at + 30));
    }
    history.add(read("c3", "v17", 1850, 1860));
    HistoryConflict conflict = Objects.requireNonNull(judge(history).conflict());
    assertThat(conflict.reason()).isEqualTo(ConflictReason.READ_MISSED_WRITE);
    assertThat(conflict.operations())
        .containsExactly(
            write("c1", "v17", 1700, 1710),
            write("c1", "v18", 1800, 1810),
            read("c3", "v17", 1850, 1860));
    assertThat(conflict.legalOrder()).hasSize(2);
    assertThat(conflict.describe())
        .isEqualTo(
            "Key k: c3's read at 0.002 s returned v17, but v18 had been acknowledged at 0.002 s.");
  }

  @Test
  void givesReasonForEveryContradictionKind() {
    assertThat(conflict(write("a", "1", 0, 1), read("b", "2", 2, 3)).reason())
        .isEqualTo(ConflictReason.READ_OF_UNWRITTEN);
    assertThat(
            conflict(
                    write("a", "1", 0, 1),
                    write("b", "2", 2, 20),
                    read("c", "2", 3, 4),
                    read("c", "1", 5, 6))
                .reason())
        .isEqualTo(ConflictReason.READ_WENT_BACK);
    assertThat(
            conflict(write("a", "1", 0, 1), swap("b", "2", "3", OperationEnding.OK, 2, 3)).reason())
        .isEqualTo(ConflictReason.SWAPPED_OTHER_VALUE);
    assertThat(
            conflict(write("a", "1", 0, 1), swap("b", "1", "3", OperationEnding.FAILED, 2, 3))
                .reason())
        .isEqualTo(ConflictReason.REFUSED_EXPECTED_VALUE);
    assertThat(conflict(write("a", "1", 0, 1), read("b", null, 2, 3)).reason())
        .isEqualTo(ConflictReason.READ_MISSED_WRITE);
  }

  @Test
  void unansweredWriteMayApplyLateOnceOrNever() {
    ClientOperation lost = lostWrite("a", "1", 0);
    ClientOperation other = write("b", "2", 5, 6);
    assertThat(judge(List.of(lost, other, read("c", "2", 7, 8))).verdict())
        .isEqualTo(Verdict.HOLDS);
    assertThat(judge(List.of(lost, other, read("c", "1", 7, 8))).verdict())
        .isEqualTo(Verdict.HOLDS);
    assertThat(
            judge(
                    List.of(
                        lost,
                        read("c", "1", 1, 2),
                        other,
                        read("c", "2", 7, 8),
                        read("c", "1", 9, 10)))
                .verdict())
        .as("once only")
        .isEqualTo(Verdict.BROKEN);
  }

  @Test
  void sameValueWriteMayApplyUnobserved() {
    assertThat(
            judge(
                    List.of(
                        write("a", "1", 0, 1),
                        write("b", "1", 2, 10),
                        swap("c", "1", "2", OperationEnding.OK, 3, 4),
                        read("d", "2", 11, 12)))
                .verdict())
        .isEqualTo(Verdict.HOLDS);
  }

  @Test
  void unknownInitialStateAllowsAnySingleValue() {
    List<ClientOperation> history = List.of(read("a", "old", 0, 1), read("b", "old", 2, 3));
    assertThat(judge(history).verdict()).isEqualTo(Verdict.BROKEN);
    assertThat(
            LinearizabilityChecker.check(history, CheckLimits.STANDARD, StartingValue.NOT_KNOWN)
                .verdict())
        .isEqualTo(Verdict.HOLDS);
    assertThat(
            LinearizabilityChecker.check(
                    List.of(read("a", "old", 0, 1), read("b", "older", 2, 3)),
                    CheckLimits.STANDARD,
                    StartingValue.NOT_KNOWN)
                .verdict())
        .isEqualTo(Verdict.BROKEN);
  }

  @Test
  void isUnknownForEmptyHistoryOrReachedLimit() {
    assertThat(judge(List.of()).verdict()).isEqualTo(Verdict.NOT_KNOWN);
    List<ClientOperation> history = new RandomHistory(1, Mix.SWAPS, 3, 0).correct(50, 5);
    LinearizabilityResult result =
        LinearizabilityChecker.check(
            history, new CheckLimits(5, Duration.ofSeconds(9)), StartingValue.ABSENT);
    assertThat(result.verdict()).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(result.limit()).isEqualTo(new ReachedLimit("k", Bound.CONFIGURATIONS));
  }

  @Test
  void secondSameValueWriteMayHideAnotherWrite() {
    List<ClientOperation> history =
        List.of(
            write("a", "1", 0, 1),
            write("b", "1", 2, 10),
            write("c", "3", 2, 10),
            swap("d", "1", "2", OperationEnding.OK, 3, 4),
            read("e", "2", 11, 12));
    assertThat(judge(history).verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void twentyClientsOnOneKeyNeedFewConfigurations() {
    CheckLimits few = new CheckLimits(100_000, Duration.ofMinutes(5));
    for (Mix mix : List.of(Mix.REGISTER, Mix.SWAPS, Mix.APPENDS)) {
      List<ClientOperation> history =
          new RandomHistory(1, mix, mix == Mix.APPENDS ? 0 : 5, 0).correct(500, 20);
      assertThat(LinearizabilityChecker.check(history, few, StartingValue.ABSENT).verdict())
          .as("%s", mix)
          .isEqualTo(Verdict.HOLDS);
    }
  }

  @Test
  void detectsWrongReadDespiteManyUnansweredWrites() throws SearchBudget.ExceededException {
    List<ClientOperation> history = new RandomHistory(1, Mix.SWAPS, 5, 5).correct(1_000, 3);
    ClientOperation wrong = read("late", "never written", 10_000, 10_001);
    history.add(wrong);
    SearchBudget budget = new SearchBudget(500_000, 1, () -> 0);
    assertThat(
            ConfigurationSearch.firstUnexplained(
                KeyHistory.of(history), StartingValue.ABSENT, budget))
        .isEqualTo(wrong);
  }
}
