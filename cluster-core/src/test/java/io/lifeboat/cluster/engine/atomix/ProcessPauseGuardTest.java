package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProcessPauseGuardTest implements ProcessPauseGuard.Follower {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Deque<Runnable> looks = new ArrayDeque<>();
  private long nanos;
  private long heardAtMicros;
  private int woundUp;

  @BeforeEach
  void start() {
    new ProcessPauseGuard(this, HEARTBEAT, PAUSE).start();
  }

  private void nextLookAfter(int ms) {
    nanos += Duration.ofMillis(ms).toNanos();
    looks.remove().run();
  }

  @Test
  void slightlyLateCheckDoesNotCountAsPause() {
    nextLookAfter(100);
    nextLookAfter(340);
    assertThat(woundUp).isZero();
  }

  @Test
  void pauseResetsElectionTimer() {
    nextLookAfter(100);
    nextLookAfter(1_200);
    assertThat(woundUp).isEqualTo(1);
    nextLookAfter(100);
    assertThat(woundUp).isEqualTo(1);
  }

  @Test
  void silentLeaderGetsOnlyOneGracePeriod() {
    nextLookAfter(1_200);
    nextLookAfter(1_200);
    assertThat(woundUp).isEqualTo(1);
    heardAtMicros = 5;
    nextLookAfter(1_200);
    assertThat(woundUp).isEqualTo(2);
  }

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    looks.add(task);
  }

  @Override
  public long lastContactMicros() {
    return heardAtMicros;
  }

  @Override
  public void resetElectionTimer() {
    woundUp++;
  }
}
