package io.lifeboat.cluster.recovery.backup;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.workload.OperationRecorder;
import io.lifeboat.cluster.workload.OutsideWrites;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WriteLedger;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Pauses the clients while a backup replaces the state, and records the restore for the checks. */
public record RestoreClientGate(
    WorkloadGenerator workload,
    OutsideWrites outside,
    OperationRecorder operations,
    WriteLedger writes)
    implements RestoreCoordinator.Clients {
  private static final long LIMIT_MS = 10_000;
  private static final long GLANCE_MS = 10;

  @Override
  public int pause() throws InterruptedException {
    workload.pause();
    outside.pause();

    for (long waited = 0; inFlight() > 0 && waited < LIMIT_MS; waited += GLANCE_MS) {
      Environment.current().sleep(Duration.ofMillis(GLANCE_MS));
    }
    return inFlight();
  }

  private int inFlight() {
    return workload.inFlight() + outside.inFlight();
  }

  @Override
  public Consumer<OperationResult> beforeCommit(List<KeyValueEntry> entries, long unchangedSince) {
    writes.onRestoreStarted(
        entries.stream()
            .collect(Collectors.toMap(KeyValueEntry::key, each -> each.entry().revision())),
        unchangedSince);
    return operations.recordRestore(entries);
  }

  @Override
  public void onCommitResolved(boolean restored) {
    writes.onRestoreFinished(restored);
  }

  @Override
  public @Nullable Long onRestored(BackupInfo backup, long index) {
    return writes.onBackupRestored(backup, index);
  }

  @Override
  public void resume() {
    outside.resume();
    workload.resume();
  }
}
