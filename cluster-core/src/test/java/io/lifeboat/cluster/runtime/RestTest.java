package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestTest {
  private long micros;
  private boolean hasLeader = true;
  private boolean allWell = true;
  private int runs;
  private int standIns;
  private final Rest rest = new Rest(() -> micros, () -> hasLeader, () -> allWell);
  private final Runnable task = rest.slowing(() -> runs++);
  private final Runnable standIn = rest.whileSlow(() -> standIns++);

  /** Calls everything ten times a second, and returns how often the slowed task ran. */
  private int runsIn(int seconds) {
    runs = 0;
    standIns = 0;
    for (int i = 0; i < seconds * 10; i++) {
      micros += 100_000;
      rest.check();
      task.run();
      standIn.run();
    }
    return runs;
  }

  @Test
  void aTaskRunsTwiceASecondAtRest() {
    assertThat(runsIn(1)).isEqualTo(10);
    assertThat(standIns).isZero();
    runsIn(2);

    assertThat(runsIn(10)).isEqualTo(20);
    assertThat(standIns).isEqualTo(100);
  }

  @Test
  void aCommandEndsTheRestBeforeItIsCarriedOut() {
    List<Boolean> changes = new ArrayList<>();
    rest.onChange(() -> changes.add(rest.isResting()));
    int before = runsIn(3);

    rest.disturb();

    assertThat(changes).containsExactly(true, false);
    assertThat(runs).isEqualTo(before + 1);
    assertThat(runsIn(1)).isEqualTo(10);
  }

  @Test
  void aClusterWithoutALeaderNeverRests() {
    runsIn(3);
    hasLeader = false;
    runsIn(5);

    assertThat(rest.isResting()).isFalse();
    assertThat(runsIn(1)).isEqualTo(10);
  }

  @Test
  void nothingIsSlowedDuringAFault() {
    allWell = false;
    runsIn(3);

    assertThat(rest.isResting()).isTrue();
    assertThat(runsIn(1)).isEqualTo(10);
    assertThat(standIns).isZero();
  }
}
