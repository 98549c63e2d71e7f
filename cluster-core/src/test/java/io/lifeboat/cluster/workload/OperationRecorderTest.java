package io.lifeboat.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.workload.OperationRecorder.Call;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OperationRecorderTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final OperationResult SILENCE =
      new OperationResult.NotKnown(Explanation.NO_ANSWER.of());

  private long now;
  private final OperationRecorder recorder = new OperationRecorder(() -> ++now, "run/", true);

  private static OperationResult ok(@Nullable String value) {
    return new OperationResult.Ok(value == null ? null : new Versioned(value, 7, 3), N1, 1);
  }

  private Call put(String key, String value) {
    return recorder.recordCall("client", new Operation.Put(key, value));
  }

  private Call get(String key) {
    return recorder.recordCall("client", new Operation.Get(key));
  }

  private List<ClientOperation> reported() {
    return operations(recorder.drainCompleted());
  }

  private static List<ClientOperation> operations(List<Fact.OperationHistory> facts) {
    return facts.stream().flatMap(fact -> fact.operations().stream()).toList();
  }

  @Test
  void recordsOneCallAndOneCompletionPerOperation() {
    Call write = put("run/1", "a");
    Call read = get("run/1");
    write.complete(ok("a"));
    read.complete(ok("a"));
    assertThat(reported())
        .containsExactly(
            new ClientOperation(
                "client-1",
                "run/1",
                ClientAction.WRITE,
                "a",
                null,
                null,
                OperationEnding.OK,
                1L,
                3L,
                3L,
                N1),
            new ClientOperation(
                "client-2",
                "run/1",
                ClientAction.READ,
                null,
                null,
                "a",
                OperationEnding.OK,
                2L,
                4L,
                3L,
                N1));
    assertThat(recorder.drainCompleted()).isEmpty();
  }

  @Test
  void recordsWrittenValueNotResponseValue() {
    put("run/1", "12345").complete(ok("54321"));
    assertThat(reported()).extracting(ClientOperation::argument).containsExactly("12345");
  }

  @Test
  void omitsOperationsThatRevealNothingAboutKey() {
    put("run/1", "a").complete(new OperationResult.Fail(OperationResult.Reason.READ_ONLY));
    get("run/1").complete(SILENCE);
    get("run/1").complete(new OperationResult.Stale(null, N1, 0));
    recorder.recordCall("client", new Operation.Scan("run/")).complete(ok("5"));
    assertThat(reported()).isEmpty();
  }

  @Test
  void unansweredWriteStaysOpenAndRetiresClientId() {
    put("run/1", "a").complete(SILENCE);
    put("run/1", "b").complete(ok("b"));
    assertThat(reported())
        .extracting(ClientOperation::client, ClientOperation::ending, ClientOperation::endedMicros)
        .containsExactly(
            tuple("client-1", OperationEnding.NOT_KNOWN, null),
            tuple("client-2", OperationEnding.OK, 4L));
  }

  @Test
  void recordsCompareAndSetAndDelete() {
    recorder.recordCall("a", new Operation.CompareAndSet("k", null, "x")).complete(ok("x"));
    recorder.recordCall("a", new Operation.CompareAndSet("k", "y", "z")).complete(ok(null));
    recorder.recordCall("a", new Operation.Delete("k")).complete(ok("x"));
    assertThat(reported())
        .extracting(
            ClientOperation::action,
            ClientOperation::ending,
            ClientOperation::expected,
            ClientOperation::argument,
            ClientOperation::result)
        .containsExactly(
            tuple(ClientAction.COMPARE_AND_SET, OperationEnding.OK, null, "x", null),
            tuple(ClientAction.COMPARE_AND_SET, OperationEnding.FAILED, "y", "z", null),
            tuple(ClientAction.DELETE, OperationEnding.OK, null, null, null));
  }

  @Test
  void reportIncludesCompleteUntilTimestamp() {
    put("run/1", "a").complete(ok("a"));
    Call slow = put("run/2", "b");
    get("run/1").complete(ok("a"));
    assertThat(recorder.drainCompleted())
        .singleElement()
        .extracting(Fact.OperationHistory::completeUntilMicros)
        .isEqualTo(3L);
    slow.complete(ok("b"));
    Fact.OperationHistory rest = recorder.drainCompleted().getFirst();
    assertThat(rest.number()).isEqualTo(2);
    assertThat(rest.completeUntilMicros()).isGreaterThan(6);
  }

  @Test
  void doesNotTrackPossiblyPreexistingKeys() {
    OperationRecorder kept = new OperationRecorder(() -> ++now, "run/", false);
    kept.recordCall("operator", new Operation.Get("greeting")).complete(ok("hello"));
    kept.recordCall("client", new Operation.Get("run/1")).complete(ok(null));
    Fact.OperationHistory fact = kept.drainCompleted().getFirst();
    assertThat(fact.operations()).extracting(ClientOperation::key).containsExactly("run/1");
    assertThat(fact.notFollowed()).isEqualTo(1);
  }

  @Test
  void overloadStopsTrackingHottestKeysButKeepsEarlierHistory() {
    for (int i = 0; i < 100; i++) {
      put("run/" + i, "a").complete(ok("a"));
    }
    Call underWay = put("run/hot", "last");
    int calls = 0;
    for (; calls < OperationRecorder.IN_A_BURST + 100; calls++) {
      put("run/hot", "b" + calls).complete(ok("b" + calls));
    }
    underWay.complete(ok("last"));
    get("run/hot").complete(ok("last"));
    get("run/1").complete(ok("a"));
    get("run/new").complete(ok(null));

    List<Fact.OperationHistory> facts = recorder.drainCompleted();
    List<ClientOperation> all = operations(facts);
    List<ClientOperation> hot = new ArrayList<>(all);
    hot.removeIf(operation -> !operation.key().equals("run/hot"));
    assertThat(hot.getLast())
        .extracting(ClientOperation::argument, ClientOperation::ending)
        .containsExactly("last", OperationEnding.NOT_KNOWN);
    assertThat(all.getLast().key()).isEqualTo("run/1");
    assertThat(all.size() + facts.getLast().notFollowed()).isEqualTo(100 + calls + 5);
  }

  @Test
  void recordsRestoreAsWriteToEveryTrackedKey() {
    put("greeting", "a").complete(ok("a"));
    put("run/1", "a").complete(ok("a"));
    reported();
    Versioned old = new Versioned("b", 1, 1);
    recorder
        .recordRestore(
            List.of(new KeyValueEntry("greeting", old), new KeyValueEntry("foreign", old)))
        .accept(ok(null));
    get("foreign").complete(ok("b"));
    assertThat(reported())
        .extracting(each -> each.action() + " " + each.key() + " " + each.argument())
        .containsExactly("WRITE greeting b", "DELETE run/1 null");
  }

  @Test
  void inFlightOperationsAreUnknownAtEnd() {
    put("run/1", "a");
    get("run/1");
    Fact.OperationHistory rest = recorder.drainRemaining().getFirst();
    assertThat(rest.operations())
        .extracting(ClientOperation::ending)
        .containsExactly(OperationEnding.NOT_KNOWN);
  }

  @Test
  void tracksAllKeysAtTwoThousandOpsPerSecond() {
    assertThat(notFollowed(2_000, 100)).isZero();
  }

  @Test
  void dropsKeysAtFiveThousandOpsPerSecond() {
    assertThat(notFollowed(5_000, 100)).isPositive();
  }

  @Test
  void dropsSingleKeyAtTwoThousandOpsPerSecond() {
    assertThat(notFollowed(2_000, 1)).isPositive();
  }

  @Test
  void lateReportIsSplitAndNoPartClaimsLaterOperations() {
    Call slow = put("run/slow", "a");
    for (int i = 0; i < OperationRecorder.IN_A_FACT; i++) {
      put("run/" + i % 100, "v" + i).complete(ok("v" + i));
    }
    slow.complete(ok("a"));

    List<Fact.OperationHistory> facts = recorder.drainCompleted();
    assertThat(facts)
        .extracting(Fact.OperationHistory::number, fact -> fact.operations().size())
        .containsExactly(tuple(1L, OperationRecorder.IN_A_FACT), tuple(2L, 1));
    assertThat(facts.getFirst().completeUntilMicros()).isEqualTo(1);
    assertThat(facts.getLast().completeUntilMicros()).isEqualTo(now);
  }

  /** How many operations of one minute are not followed. */
  private long notFollowed(int perSecond, int keys) {
    for (int i = 0; i < 60 * perSecond; i++) {
      now = i * 1_000_000L / perSecond;
      put("run/" + i % keys, "v").complete(ok("v"));
    }
    return recorder.drainCompleted().getLast().notFollowed();
  }
}
