package io.lifeboat.cluster.recovery.backup;

import static io.lifeboat.cluster.recovery.backup.BackupSchedule.EVERY_MICROS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackupScheduleTest {
  private final BackupSchedule schedule = new BackupSchedule();

  @Test
  void largeBackupIsRepeatedLessOften() {
    schedule.onStarted(0);
    schedule.onWritten(0, 40_000_000, 600);
    assertThat(schedule.isDue(199_000_000, 601)).isFalse();
    assertThat(schedule.isDue(200_000_000, 601)).isTrue();
  }

  @Test
  void backupIsDueAfterAMinuteWithWrites() {
    schedule.onStarted(5);
    schedule.onWritten(5, 5, 600);
    assertThat(schedule.isDue(EVERY_MICROS + 4, 601)).isFalse();
    assertThat(schedule.isDue(EVERY_MICROS + 5, 599)).isFalse();
    assertThat(schedule.isDue(EVERY_MICROS + 5, 601)).isTrue();
  }

  @Test
  void scheduleContinuesAtLowerIndicesAfterRecovery() {
    schedule.onWritten(5, 5, 600);
    schedule.onQuorumRecovered(6);
    assertThat(schedule.isDue(EVERY_MICROS, 10)).isTrue();
    schedule.onWritten(7, 7, 11);
    assertThat(schedule.isDue(EVERY_MICROS, 10)).isFalse();
    assertThat(schedule.isDue(EVERY_MICROS, 12)).isTrue();
  }

  @Test
  void backupThatOverlapsRecoveryDoesNotStopSchedule() {
    schedule.onQuorumRecovered(6);
    schedule.onWritten(5, 5, 600);
    assertThat(schedule.isDue(EVERY_MICROS, 10)).isTrue();
  }
}
