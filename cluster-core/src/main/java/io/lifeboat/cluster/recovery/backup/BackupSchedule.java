package io.lifeboat.cluster.recovery.backup;

/**
 * Decides when a scheduled backup is due: once a minute, if there were writes, and less often if it
 * takes long. Thread-safe.
 */
final class BackupSchedule {
  static final long EVERY_MICROS = 60_000_000;

  /** Backups take one part in this many of the time, at most. */
  private static final int TIME_SHARE = 50;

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
  synchronized void onWritten(long beganMicros, long endedMicros, long index) {
    intervalMicros = Math.max(EVERY_MICROS, TIME_SHARE * (endedMicros - beganMicros));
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
