package io.lifeboat.console.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How much of a window is drawn, on a clock of the test. */
class FrameRatePolicyTest {
  private static final long MS = 1_000_000L;
  private static final ConsoleState CALM = Facts.healthy(5).state();

  private final FrameRatePolicy pace = new FrameRatePolicy();
  private long now = 1_000 * MS;

  /** Ten frames a second; says how many of them drew figures and lists. */
  private int drawn(ConsoleState state, int seconds) {
    int drawn = 0;
    for (int i = 0; i < seconds * 10; i++) {
      now += 100 * MS;
      pace.recordState(state, now);
      drawn += pace.isDue(now) ? 1 : 0;
    }
    return drawn;
  }

  @Test
  void drawsTwicePerSecondWhenCalm() {
    drawn(CALM, 10);

    assertThat(drawn(CALM, 10)).isEqualTo(20);
    assertThat(pace.shouldAnimateMessages(now)).isFalse();
  }

  @Test
  void costlyPanelsSkipAlternateFramesOnlyWhenCalm() {
    drawn(CALM, 10);
    assertThat(skippedDrawings(CALM, 4)).isEqualTo(4);

    assertThat(skippedDrawings(Facts.healthy(5).killed(1).state(), 4)).isZero();
  }

  private int skippedDrawings(ConsoleState state, int seconds) {
    int omitted = 0;
    for (int i = 0; i < seconds * 10; i++) {
      now += 100 * MS;
      pace.recordState(state, now);
      omitted += pace.isDue(now) && pace.shouldSkipCostlyPanels() ? 1 : 0;
    }
    return omitted;
  }

  @Test
  void drawsTenTimesPerSecondDuringActivity() {
    drawn(CALM, 10);

    assertThat(drawn(Facts.healthy(5).killed(1).ready(2, 2).state(), 5)).isEqualTo(50);
    assertThat(pace.shouldAnimateMessages(now)).isTrue();
  }

  @Test
  void drawsRarelyUntilFirstNodeStarts() {
    Facts waiting = new Facts();
    waiting.add(
        new Fact.ClusterStarting(
            List.of(NodeId.of(1)), 500, 100, false, 42, EngineKind.ATOMIX, false));
    waiting.add(new Fact.NodeStarting(NodeId.of(1)));

    assertThat(drawn(waiting.state(), 3)).isEqualTo(6);
    assertThat(drawn(Facts.starting(5).state(), 3)).isEqualTo(30);
  }

  @Test
  void leaderlessClusterIsNeverCalm() {
    ConsoleState leaderless = Facts.healthy(5).killed(1).state();
    drawn(leaderless, 30);

    assertThat(drawn(leaderless, 5)).isEqualTo(50);
  }

  @Test
  void respondsImmediatelyToUserInput() {
    drawn(CALM, 10);
    pace.recordInput(now);

    assertThat(drawn(CALM, 1)).isGreaterThanOrEqualTo(9);
    assertThat(pace.shouldAnimateMessages(now)).isFalse();
    assertThat(drawn(CALM, 5)).isEqualTo(10);
  }

  @Test
  void animatesMessagesWhileRingIsWatched() {
    drawn(CALM, 10);
    pace.recordRingHover(now);

    assertThat(pace.shouldAnimateMessages(now)).isTrue();
    drawn(CALM, 16);
    assertThat(pace.shouldAnimateMessages(now)).isFalse();
  }
}
