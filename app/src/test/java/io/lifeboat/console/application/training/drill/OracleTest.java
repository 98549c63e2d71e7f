package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.RequestCounts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Planted faults for the {@link Oracle}. {@link OraclePlayedTest} has some on real clusters. */
class OracleTest {
  private static final Map<String, String> STORED = Map.of("price", "100");

  @ParameterizedTest
  @CsvSource({
    "CRASH, 5000, 5000, 5600, NO",
    "CRASH, 2000, 5000, 9000, YES",
    "HANDOVER, 5000, 5000, 5600, YES",
    "HANDOVER, 5000, 5000, 6500, UNDECIDED",
    "HANDOVER, 5000, 5000, 8000, NO",
    "HANDOVER, 7000, 5000, 12000, YES",
    "BLOCKADE, 7000, 5000, 12000, NO",
    "BLOCKADE, 1000, 16000, 20000, NO"
  })
  void stallCountsIfCausedOrUnended(
      Oracle.Harm harm, long atMs, long fromMs, long toMs, Oracle.Answer expected) {
    Oracle.Span span = new Oracle.Span(atMs * 1_000, atMs * 1_000 + 2 * Oracle.SECOND);

    assertThat(
            Oracle.judgeService(
                    writesExcept(fromMs, toMs),
                    List.of(new Oracle.Suspicion(harm, span)),
                    served(100))
                .answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"100, YES", "90, UNDECIDED", "60, NO"})
  void lastRequestsMustBeServed(int percent, Oracle.Answer expected) {
    assertThat(Oracle.judgeService(writesExcept(0, 0), List.of(), served(percent)).answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "3, 3, 1, YES",
    "2, 3, 1, NO",
    "2, 2, 1, NO",
    "3, 4, 1, NO",
    "4, 5, 1, YES",
    "4, 4, 2, NO"
  })
  void marginCountsDeadMembersToo(int working, int voters, int wanted, Oracle.Answer expected) {
    assertThat(Oracle.judgeMargin(working, voters, wanted).answer()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"price, 100, YES", "price, 0, NO", "other, 100, NO"})
  void everyMemberMustHoldStoredValues(String key, String value, Oracle.Answer expected) {
    Map<NodeId, Map<String, String>> copies =
        Map.of(NodeId.of(1), STORED, NodeId.of(2), Map.of(key, value));

    assertThat(Oracle.judgeData(STORED, copies, List.of(), Oracle.Span.NEVER).answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"20.., 0, YES", "10.., 0, NO", ", 0, NO", "typo, 0, NO", "10.., 25, YES", ", 25, NO"})
  void lastWriteMustBeReadUnlessItsLossIsDeclared(
      @Nullable String found, long lossUntil, Oracle.Answer expected) {
    List<ClientOperation> operations =
        List.of(write(10), write(20), OracleInspection.asRead("key", found, 30));

    assertThat(
            Oracle.judgeData(
                    STORED,
                    Map.of(NodeId.of(1), STORED),
                    operations,
                    new Oracle.Span(15, lossUntil))
                .answer())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"10, YES", "20, NO"})
  void retryDoesNotReplaceItsOwnValue(long lastNumber, Oracle.Answer expected) {
    List<ClientOperation> operations =
        List.of(
            write(10),
            write(10, 15),
            write(lastNumber, 20),
            OracleInspection.asRead("key", "10..", 30));

    assertThat(
            Oracle.judgeData(STORED, Map.of(NodeId.of(1), STORED), operations, Oracle.Span.NEVER)
                .answer())
        .isEqualTo(expected);
  }

  private static ClientOperation write(long at) {
    return write(at, at);
  }

  private static ClientOperation write(long number, long at) {
    return new ClientOperation(
        "client-1",
        "key",
        ClientAction.WRITE,
        number + "..",
        null,
        null,
        OperationEnding.OK,
        at,
        at + 1,
        null,
        null);
  }

  private static List<Long> writesExcept(long fromMs, long toMs) {
    return Stream.iterate(0L, ms -> ms <= 20_000, ms -> ms + 100)
        .filter(ms -> ms <= fromMs || ms >= toMs)
        .map(ms -> ms * 1_000)
        .toList();
  }

  private static RequestCounts served(int percent) {
    return new RequestCounts(100, percent, 0, 100 - percent, 0, 0, 0);
  }
}
