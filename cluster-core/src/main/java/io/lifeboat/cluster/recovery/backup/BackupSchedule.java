package io.lifeboat.cluster.recovery.backup;

/**
 * Decides when a scheduled backup is due: once a minute, if there were writes, and less often if it
 * is large. Thread-safe.
 */
final class BackupSchedule {
  static final long EVERY_MICROS = 60_000_000;

  /**
   * This gives backups about a fiftieth of the time. Their duration is no measure of their work,
   * because it includes the wait for nodes that do not answer, and any sleep of the machine.
   */
  private static final long INTERVAL_MICROS_PER_BYTE = 5;

  private long intervalMicros = EVERY_MICROS;

  private long startedMicros;
  private long savedIndex;
  private long recoveredMicros = -1;

  synchronized boolean isDue(long nowMicros, long lastWrite) {
    return nowMicros - startedMicros >= intervalMicros && lastWrite > savedIndex;
  }

  synchronized void onStarted(long nowMicros) {
    startedMicros = nowMicros;
  }

  /** A backup that began before a recovery may have an index of the abandoned log. */
  synchronized void onWritten(long beganMicros, long bytes, long index) {
    intervalMicros = Math.max(EVERY_MICROS, INTERVAL_MICROS_PER_BYTE * bytes);
    if (beganMicros > recoveredMicros) {
      savedIndex = index;
    }
  }

  /** The survivor's state is in no backup, whatever its index. */
  synchronized void onQuorumRecovered(long nowMicros) {
    recoveredMicros = nowMicros;
    savedIndex = 0;
  }
}
