package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentEventsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private final ClusterPicture picture = new ClusterPicture();
  private final RecentEvents events = new RecentEvents(picture);
  private long sequence;

  @Test
  void configurationCountsOnceForFirstNodeToHoldIt() {
    tell(new Fact.ConfigurationChanged(N2, 0, 0, List.of()), null);
    long appended = tell(new Fact.ConfigurationChanged(N1, 7, 1, List.of()), null);
    tell(new Fact.ConfigurationChanged(N2, 7, 1, List.of()), null);

    assertThat(first(EventKind.CONFIGURATION_APPENDED, 0).node()).isEqualTo(N1);
    assertThat(first(EventKind.CONFIGURATION_APPENDED, appended)).isNull();
  }

  @Test
  void restoreStartsWhenItsBackupIsVerified() {
    CommandId verify = new CommandId("c1");
    CommandId restore = new CommandId("c2");
    tell(new Fact.NodeStarted(N2, 1, 0), null);
    tell(new Fact.LeaderReady(N2, 1, 1), null);
    tell(
        new Fact.CommandRequested(verify, new OperatorCommand.VerifyBackup("latest"), null, null),
        verify);
    tell(
        new Fact.CommandRequested(
            restore, new OperatorCommand.RestoreBackup("latest", null), null, null),
        restore);
    tell(new Fact.BackupChecked("b", null), verify);
    assertThat(first(EventKind.RESTORE_STARTED, 0)).isNull();

    tell(new Fact.BackupChecked("b", null), restore);
    assertThat(first(EventKind.RESTORE_STARTED, 0).node()).isEqualTo(N2);
  }

  @Test
  void onlyRepairStartCountsAsEvent() {
    tell(
        new Fact.RepairChanged(N1, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null),
        null);
    tell(
        new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null),
        null);

    assertThat(first(EventKind.REPAIR_STARTED, 0).node()).isEqualTo(N2);
  }

  private RecentEvents.Event first(EventKind kind, long after) {
    return events.findFirst(new Trigger(kind, null, 1), after);
  }

  private long tell(Fact fact, CommandId cause) {
    FactRecord record = new FactRecord(++sequence, sequence, FactRecord.CONDUCTOR, cause, fact);
    picture.accept(record);
    events.accept(record);
    return sequence;
  }

  @Test
  void automaticCompactionCountsOnceAndReceivedSnapshotNever() {
    tell(new Fact.LogShape(N1, 1, 90, 80, List.of()), null);
    long compacted = tell(new Fact.LogShape(N1, 30, 90, 80, List.of()), null);
    tell(new Fact.LogShape(N1, 60, 90, 80, List.of()), null);
    tell(new Fact.LogShape(N1, 201, 210, 200, List.of()), null);

    assertThat(first(EventKind.LOG_COMPACTED, 0).sequence()).isEqualTo(compacted);
    assertThat(first(EventKind.LOG_COMPACTED, compacted)).isNull();
  }

  @Test
  void requestedCompactionCountsWhenItIsVerified() {
    CommandId id = new CommandId("c1");
    tell(new Fact.LogShape(N1, 1, 90, 0, List.of()), null);
    tell(new Fact.CommandRequested(id, new OperatorCommand.CompactLog(N1), null, null), id);
    tell(new Fact.LogShape(N1, 30, 90, 80, List.of()), null);
    long verified = tell(new Fact.LogCompacted(N1, 60, 80), id);

    assertThat(first(EventKind.LOG_COMPACTED, 0).sequence()).isEqualTo(verified);
  }

  @Test
  void configurationCountsAtLowerIndexAfterHistoryRestart() {
    tell(new Fact.ConfigurationChanged(N1, 700, 5, List.of()), null);
    long restarted = tell(new Fact.HistoryRestarted(N2, HistoryOrigin.SNAPSHOT), null);
    tell(new Fact.ConfigurationChanged(N2, 7, 2, List.of()), null);

    assertThat(first(EventKind.CONFIGURATION_APPENDED, restarted).node()).isEqualTo(N2);
  }
}
