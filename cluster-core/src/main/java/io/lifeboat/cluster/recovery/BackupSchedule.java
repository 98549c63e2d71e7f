package io.lifeboat.cluster.recovery;

/** Decides when a scheduled backup is due: once a minute, if there were writes. Thread-safe. */
final class BackupSchedule {
  static final long EVERY_MICROS = 60_000_000;

  private long startedMicros;
  private long savedIndex;
  private long recoveredMicros = -1;

  synchronized boolean isDue(long nowMicros, long lastWrite) {
    return nowMicros - startedMicros >= EVERY_MICROS && lastWrite > savedIndex;
  }

  synchronized void onStarted(long nowMicros) {
    startedMicros = nowMicros;
  }

  /** A backup that began before a recovery may have an index of the abandoned log. */
  synchronized void onWritten(long beganMicros, long index) {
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
