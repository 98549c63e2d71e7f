package io.lifeboat.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UndoneWritesTest {
  private final WriteLedger ledger = new WriteLedger();
  private long index;

  @Test
  void countsOnlyAcknowledgedWritesAfterTheBackup() {
    write(3);
    BackupInfo backup = backUp("a");
    write(5);
    ledger.recordWrite("k", "v", new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    index++;
    ledger.recordCall(new Operation.Put("other", "v"), false).accept(answer(++index));

    assertThat(announced()).containsEntry("a", 6L);
    assertThat(restore(backup)).isEqualTo(6);
  }

  @Test
  void secondRestoreCountsNoWriteTwice() {
    write(3);
    BackupInfo first = backUp("first");
    write(5);
    BackupInfo replaced = backUp("replaced");
    restore(first);
    write(2);

    assertThat(announced()).isEqualTo(Map.of("first", 2L, "replaced", 2L));
    assertThat(restore(replaced)).isEqualTo(2);
    assertThat(restore(first)).isEqualTo(5);
    assertThat(restore(first)).isZero();
  }

  @Test
  void foreignDataIsNotCounted() {
    write(3);
    BackupInfo before = backUp("a");
    assertThat(restore(new BackupInfo("a", before.index(), 1, 1, "another time"))).isNull();
    BackupInfo after = backUp("b");
    write(2);

    assertThat(announced()).isEqualTo(Map.of("b", 2L));
    assertThat(restore(after)).isEqualTo(2);
    assertThat(restore(before)).isNull();
  }

  @Test
  void indicesThatARecoveryUsesAgainAreNotInTheBackup() {
    BackupInfo early = backUp("early");
    write(9);
    BackupInfo late = backUp("late");
    restore(early);
    index = 4;
    ledger.onQuorumRecovered(index, 1, Map.of());
    write(2);

    assertThat(announced()).isEqualTo(Map.of("early", 5L, "late", 2L));
    assertThat(restore(late)).isEqualTo(2);
    assertThat(restore(early)).isNull();
  }

  @Test
  void writeThatSurvivesAtAnotherIndexMakesLaterBackupsUnknown() {
    backUp("early");
    write(3);
    backUp("late");
    ledger.onQuorumRecovered(2, 0, Map.of(3L, new Operation.Put("k", "v")));

    assertThat(announced()).isEqualTo(Map.of("early", 2L));
  }

  @Test
  void backupWrittenWhileARestoreIsInDoubtFollowsIt() {
    BackupInfo first = backUp("first");
    write(5);
    long restoredAt = ++index;
    write(2);
    backUp("meanwhile");

    assertThat(ledger.onBackupRestored(first, restoredAt)).isEqualTo(5);
    assertThat(announced()).isEqualTo(Map.of("first", 2L, "meanwhile", 0L));
  }

  @Test
  void onlyALateAcknowledgementNeedsANewCount() {
    long slow = ++index;
    backUp("a");
    announced();
    write(2);
    assertThat(ledger.pollBackupCounts()).isEmpty();

    ledger.recordWrite("k", "v", answer(slow));
    assertThat(announced()).containsEntry("a", 2L);
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      ledger.recordWrite("k", "v", answer(++index));
    }
  }

  private static OperationResult answer(long at) {
    return new OperationResult.Ok(new Versioned("v", at, at), NodeId.of(1), 1);
  }

  private BackupInfo backUp(String name) {
    BackupInfo backup = new BackupInfo(name, ++index, 1, 1, "2026-01-01T00:00:00Z");
    ledger.onBackupWritten(backup);
    return backup;
  }

  private @Nullable Long restore(BackupInfo backup) {
    return ledger.onBackupRestored(backup, ++index);
  }

  private Map<String, Long> announced() {
    return ledger.pollBackupCounts().orElseThrow().missingWrites();
  }
}
