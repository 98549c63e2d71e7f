package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleModeTest {
  private long micros;
  private boolean hasLeader = true;
  private boolean allWell = true;
  private int runs;
  private int standIns;
  private final IdleMode idleMode = new IdleMode(() -> micros, () -> hasLeader, () -> allWell);
  private final Runnable task = idleMode.throttled(() -> runs++);
  private final Runnable standIn = idleMode.whileThrottled(() -> standIns++);

  /** Calls everything ten times a second, and returns how often the throttled task ran. */
  private int runsIn(int seconds) {
    runs = 0;
    standIns = 0;
    for (int i = 0; i < seconds * 10; i++) {
      micros += 100_000;
      idleMode.check();
      task.run();
      standIn.run();
    }
    return runs;
  }

  @Test
  void taskRunsTwicePerSecondWhileIdle() {
    assertThat(runsIn(1)).isEqualTo(10);
    assertThat(standIns).isZero();
    runsIn(2);

    assertThat(runsIn(10)).isEqualTo(20);
    assertThat(standIns).isEqualTo(100);
  }

  @Test
  void commandWakesClusterBeforeExecuting() {
    List<Boolean> changes = new ArrayList<>();
    idleMode.onChange(() -> changes.add(idleMode.isIdle()));
    int before = runsIn(3);

    idleMode.wake();

    assertThat(changes).containsExactly(true, false);
    assertThat(runs).isEqualTo(before + 1);
    assertThat(runsIn(1)).isEqualTo(10);
  }

  @Test
  void leaderlessClusterIsNeverIdle() {
    runsIn(3);
    hasLeader = false;
    runsIn(5);

    assertThat(idleMode.isIdle()).isFalse();
    assertThat(runsIn(1)).isEqualTo(10);
  }

  @Test
  void doesNotThrottleDuringFault() {
    allWell = false;
    runsIn(3);

    assertThat(idleMode.isIdle()).isTrue();
    assertThat(runsIn(1)).isEqualTo(10);
    assertThat(standIns).isZero();
  }
}
