package io.lifeboat.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.ReadAudit;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.workload.WriteLedger.ReadBack;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WriteLedgerTest {
  private final WriteLedger ledger = new WriteLedger();

  @Test
  void reportsNoLossWhenAllAcknowledgedWritesArePresent() {
    acknowledge("a", 2);
    assertThat(audit("a", 2))
        .extracting(WriteAudit::lost, WriteAudit::doubled)
        .containsExactly(0L, 0L);
  }

  @Test
  void countsUnappliedAcknowledgedWriteAsLost() {
    acknowledge("a", 3);
    WriteAudit audit = audit("a", 2);
    assertThat(audit.lost()).isEqualTo(1);
    assertThat(audit.details())
        .containsExactly("Key a had 3 acknowledged writes, but 2 took effect.");
  }

  @Test
  void conditionalWriteCountsOnlyIfItTookEffect() {
    Operation create = new Operation.CompareAndSet("a", null, "v");
    NodeId leader = NodeId.of(1);
    ledger
        .recordCall(create, true)
        .accept(new OperationResult.Ok(new Versioned("v", 1, 1), leader, 1));
    ledger.recordCall(create, true).accept(new OperationResult.Ok(null, leader, 1));

    assertThat(ledger.writeCounts().acknowledged()).isEqualTo(1);
    assertThat(audit("a", 1).details()).isEmpty();
    assertThat(audit("a", 0).lost()).isEqualTo(1);
  }

  @Test
  void indeterminateWriteMayOrMayNotApply() {
    acknowledge("a", 2);
    ledger.recordWrite("a", "v", new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    assertThat(audit("a", 2).lost() + audit("a", 2).doubled()).isZero();
    assertThat(audit("a", 3).lost() + audit("a", 3).doubled()).isZero();
    assertThat(audit("a", 4).doubled()).isEqualTo(1);
  }

  @Test
  void restoreResetsBaselineWithoutCountingReplacedWritesAsLost() {
    acknowledge("a", 5);
    acknowledge("b", 2);
    ledger.onRestoreStarted(Map.of("a", 3L), 3);
    ledger.onRestoreFinished(true);
    assertThat(audit("a", 3).lost() + audit("a", 3).doubled()).isZero();
    assertThat(audit("a", 3).restoredOver()).isEqualTo(7);
    assertThat(audit("a", 3).acknowledged()).isEqualTo(7);

    acknowledgeAtRevision("a", 4);
    assertThat(audit("a", 4).lost() + audit("a", 4).doubled()).isZero();
    assertThat(audit("a", 3).lost()).as("planted: lost after the restore").isEqualTo(1);
    assertThat(audit("a", 5).doubled()).as("planted: done twice after it").isEqualTo(1);
  }

  @Test
  void lateAcknowledgedWriteReplacedByRestoreIsNotLost() {
    ledger.onRestoreStarted(Map.of("a", 1L), 5);
    ledger.onRestoreFinished(true);
    acknowledgeAtRevision("a", 2);
    assertThat(audit("a", 1))
        .extracting(WriteAudit::lost, WriteAudit::restoredOver)
        .containsExactly(0L, 1L);
  }

  @Test
  void detectsDuplicateWhenEffectsExceedWrites() {
    acknowledge("a", 2);
    assertThat(audit("a", 3).doubled()).isEqualTo(1);
  }

  @Test
  void countsRollbackOfObservedRevisionAsLost() {
    ledger.recordWrite("a", "v", new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    acknowledgeAtRevision("a", 2);
    assertThat(audit("a", 1).lost()).isEqualTo(1);
  }

  @Test
  void indeterminateWriteDoesNotMaskLostWrite() {
    acknowledge("a", 3);
    ledger.recordWrite("a", "v", new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    Versioned another = new Versioned("other", 99, 3);
    WriteAudit audit = ledger.audit(Map.of("a", new ReadBack.Found(another)));
    assertThat(audit.lost()).as("the write of revision 3 is another one now").isEqualTo(1);
  }

  @Test
  void revisionAcknowledgedTwiceCountsFirstWriteAsLost() {
    acknowledge("a", 3);
    acknowledgeAtRevision("a", 3);
    ledger.recordWrite("a", "v", new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    assertThat(audit("a", 4).lost()).isEqualTo(1);
  }

  @Test
  void countsMismatchWithAcknowledgedValueAsLost() {
    acknowledge("a", 2);
    Versioned wrong = new Versioned("w", 2, 2);
    WriteAudit audit = ledger.audit(Map.of("a", new ReadBack.Found(wrong)));
    assertThat(audit.lost()).isEqualTo(1);
    assertThat(audit.details()).containsExactly("Key a has \"w\", but \"v\" was acknowledged.");
  }

  @Test
  void comparesAgainstWrittenValueNotResponseValue() {
    ledger.recordWrite(
        "a", "v", new OperationResult.Ok(new Versioned("wrong", 1, 1), NodeId.of(1), 1));
    Versioned wrong = new Versioned("wrong", 1, 1);
    assertThat(ledger.audit(Map.of("a", new ReadBack.Found(wrong))).lost()).isEqualTo(1);
  }

  @Test
  void comparesLongValues() {
    String value = "12345" + ".".repeat(995);
    ledger.recordWrite(
        "a", value, new OperationResult.Ok(new Versioned(value, 1, 1), NodeId.of(1), 1));
    String backwards = new StringBuilder(value).reverse().toString();
    assertThat(lostOf(value)).isZero();
    assertThat(lostOf(backwards)).isEqualTo(1);
  }

  @Test
  void countsValueUnexplainedByIndeterminateWritesAsLost() {
    acknowledge("a", 1);
    ledger.recordWrite("a", "perhaps", new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    assertThat(lost(new Versioned("perhaps", 2, 2))).isZero();
    assertThat(lost(new Versioned("never", 2, 2))).isEqualTo(1);
  }

  private long lostOf(String value) {
    return lost(new Versioned(value, 1, 1));
  }

  private long lost(Versioned found) {
    return ledger.audit(Map.of("a", new ReadBack.Found(found))).lost();
  }

  @Test
  void ignoresRejectedWrite() {
    ledger.recordWrite("a", "v", new OperationResult.Fail(OperationResult.Reason.READ_ONLY));
    WriteAudit audit = ledger.audit(Map.of("a", new ReadBack.Found(null)));
    assertThat(audit.acknowledged() + audit.lost() + audit.doubled() + audit.notKnown()).isZero();
  }

  @Test
  void unreadableKeyIsNeitherLostNorKept() {
    acknowledge("a", 2);
    WriteAudit audit = ledger.audit(Map.of("a", new ReadBack.Unreadable()));
    assertThat(audit.unreadable()).isEqualTo(1);
    assertThat(audit.lost()).isZero();
  }

  @Test
  void outdatedReadIsWrongUnlessMarkedStale() {
    assertThat(ledger.acknowledgedRevision("a")).isZero();
    acknowledge("a", 3);
    long floor = ledger.acknowledgedRevision("a");
    assertThat(floor).isEqualTo(3);

    ledger.recordRead(floor, ok(3));
    ledger.recordRead(floor, ok(4));
    assertThat(ledger.readAudit()).isEqualTo(new ReadAudit(2, 0, 0, 0));
    ledger.recordRead(floor, ok(2));
    ledger.recordRead(floor, new OperationResult.Ok(null, NodeId.of(1), 1));
    assertThat(ledger.readAudit()).isEqualTo(new ReadAudit(4, 2, 0, 0));
    ledger.recordRead(floor, stale(3));
    ledger.recordRead(floor, stale(2));
    ledger.recordRead(floor, new OperationResult.Stale(null, NodeId.of(2), 0));
    assertThat(ledger.readAudit()).isEqualTo(new ReadAudit(4, 2, 3, 2));
  }

  @Test
  void unansweredOrEarlierReadIsNotViolation() {
    long floor = ledger.acknowledgedRevision("a");
    acknowledge("a", 1);
    ledger.recordRead(floor, new OperationResult.Ok(null, NodeId.of(1), 1));
    ledger.recordRead(floor, new OperationResult.Stale(null, NodeId.of(1), 0));
    ledger.recordRead(1, new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    ledger.recordRead(1, new OperationResult.Fail(OperationResult.Reason.NO_LEADER));
    assertThat(ledger.readAudit()).isEqualTo(new ReadAudit(1, 0, 1, 0));
  }

  private static OperationResult ok(long revision) {
    return new OperationResult.Ok(new Versioned("v", revision, revision), NodeId.of(1), 1);
  }

  private static OperationResult stale(long revision) {
    return new OperationResult.Stale(new Versioned("v", revision, revision), NodeId.of(2), 0);
  }

  private void acknowledge(String key, int times) {
    for (int revision = 1; revision <= times; revision++) {
      acknowledgeAtRevision(key, revision);
    }
  }

  private void acknowledgeAtRevision(String key, long revision) {
    ledger.recordWrite(
        key, "v", new OperationResult.Ok(new Versioned("v", revision, revision), NodeId.of(1), 1));
  }

  private WriteAudit audit(String key, long revision) {
    return ledger.audit(Map.of(key, new ReadBack.Found(new Versioned("v", revision, revision))));
  }

  @Test
  void countsDuplicateRevisionAsLostImmediately() {
    acknowledge("a", 3);
    assertThat(ledger.writeCounts()).isEqualTo(new Fact.WritesCounted(3, 0L, 3L, null));

    acknowledgeAtRevision("a", 3);
    assertThat(ledger.writeCounts()).isEqualTo(new Fact.WritesCounted(4, 1L, 3L, null));
  }

  @Test
  void lossCountIsUnknownAfterReadMissesWrite() {
    acknowledge("a", 3);
    ledger.recordRead(3, new OperationResult.Ok(null, NodeId.of(1), 1));
    assertThat(ledger.writeCounts().lost()).isNull();
  }

  @Test
  void lossCountIsUnknownAfterRestore() {
    acknowledge("a", 5);
    ledger.onRestoreStarted(Map.of("a", 3L), 3);
    ledger.onRestoreFinished(true);
    assertThat(ledger.writeCounts()).isEqualTo(new Fact.WritesCounted(5, null, 5L, true));
  }

  @Test
  void undoneRestoreBringsBackTheWritesBeforeItAndLosesThoseAfterIt() {
    acknowledge("a", 5);
    ledger.onRestoreStarted(Map.of("a", 4L), 5);
    ledger.onRestoreFinished(true);
    ledger.recordWrite("a", "w", new OperationResult.Ok(new Versioned("w", 9, 5), NodeId.of(1), 1));

    assertThat(ledger.onQuorumRecovered(5, 1, Map.of())).isEqualTo(1);
    assertThat(audit("a", 5))
        .extracting(
            WriteAudit::acknowledged,
            WriteAudit::lost,
            WriteAudit::doubled,
            WriteAudit::restoredOver)
        .containsExactly(6L, 1L, 0L, 0L);
  }

  @Test
  void retriedWriteSurvivesWithItsFirstAttempt() {
    acknowledge("a", 2);
    ledger.recordWrite(
        "a", "retried", new OperationResult.Ok(new Versioned("retried", 5, 3), NodeId.of(2), 2));
    ledger.recordWrite(
        "a", "later", new OperationResult.Ok(new Versioned("later", 6, 4), NodeId.of(2), 2));
    Map<Long, Operation.Put> uncommitted =
        Map.of(3L, new Operation.Put("a", "retried"), 4L, new Operation.Put("b", "later"));

    assertThat(ledger.onQuorumRecovered(2, 0, uncommitted)).isEqualTo(1);
    assertThat(
            ledger
                .audit(Map.of("a", new WriteLedger.ReadBack.Found(new Versioned("retried", 3, 3))))
                .lost())
        .isEqualTo(1);
    assertThat(ledger.onQuorumRecovered(2, 0, Map.of())).isEqualTo(1);
  }

  @Test
  void restoreMayBringBackWhatRecoveryLost() {
    acknowledge("a", 2);
    ledger.onQuorumRecovered(1, 0, Map.of());
    assertThat(ledger.writeCounts().lost()).isEqualTo(1);

    ledger.onBackupRestored(new BackupInfo("b", 2, 1, 9, ""), 5);
    assertThat(ledger.writeCounts().lost()).isNull();
  }

  @Test
  void unreadKeyLeavesTheLossUnknownUnlessOneIsProved() {
    acknowledge("a", 2);
    assertThat(audit("a", 2).lostIfKnown()).isZero();
    assertThat(ledger.audit(Map.of()).lostIfKnown()).isNull();

    ledger.onQuorumRecovered(1, 0, Map.of());
    assertThat(ledger.audit(Map.of()).lostIfKnown()).isEqualTo(1);
  }

  @Test
  void restartedHistoryLacksTheWritesAfterItsSnapshot() {
    WriteLedger counted = new WriteLedger();
    Versioned early = acknowledge(counted, "a", 2, 1);
    Versioned late = acknowledge(counted, "b", 3, 2);
    acknowledge(counted, "c", 4, 3);
    assertThat(counted.onHistoryRestarted(Map.of("k", early))).isEqualTo(2);

    // The versions are used again, and then jump.
    Versioned second = acknowledge(counted, "d", 3, 2);
    assertThat(counted.writeCounts().lost()).isEqualTo(2);
    assertThat(counted.onHistoryRestarted(Map.of("k", late))).isEqualTo(2);
    Versioned bumped = acknowledge(counted, "e", 10_000_000_000L, 3);
    acknowledge(counted, "f", 10_000_000_001L, 4);
    assertThat(counted.onHistoryRestarted(Map.of("k", bumped))).isEqualTo(3);
    assertThat(counted.onHistoryRestarted(Map.of("k", second))).isEqualTo(4);
    assertThat(counted.onHistoryRestarted(Map.of())).isEqualTo(6);
    assertThat(counted.writeCounts().acknowledged()).isEqualTo(6);
  }

  private static Versioned acknowledge(WriteLedger to, String value, long version, long revision) {
    Versioned entry = new Versioned(value, version, revision);
    to.recordWrite("k", value, new OperationResult.Ok(entry, NodeId.of(1), 1));
    return entry;
  }
}
