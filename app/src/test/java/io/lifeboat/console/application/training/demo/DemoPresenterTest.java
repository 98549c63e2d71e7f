package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.reducer.RecentFactsFixture;
import io.lifeboat.console.application.text.Language;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What an audience sees and reads of a leader that was killed. */
class DemoPresenterTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long SILENCE_MS = 500;

  private final DemoRun run = new DemoRun(SampleDemo.failover(), 7);
  private final RecentFactsFixture recent = new RecentFactsFixture();
  private final DemoPresenter pictures = new DemoPresenter(run, recent.facts());
  private long now = SECOND;

  /** Goes on to this part, in which the cluster is as given. */
  private void goTo(int number, ConsoleState state) {
    for (int i = 0; i < 200 && run.number() < number; i++) {
      if (run.number() > 0) {
        run.skipToNext();
      }
      look(state, 1);
    }
    assertThat(run.number()).isEqualTo(number);
  }

  private @Nullable ConsoleState look(ConsoleState state, double seconds) {
    now += (long) (seconds * SECOND);
    assertThat(run.next(state, now)).isNotNull();
    pictures.observe(state);
    return pictures.stateAt(state, now);
  }

  private static Facts killed(Facts facts) {
    long since = facts.add(new Fact.ServiceAvailable(0)).killed(1).state().nowMicros();
    return facts
        .pause(SILENCE_MS)
        .add(new Fact.ServiceUnavailable(since))
        .asks(2, 3, MessageKind.POLL, 1)
        .answers(2, 3, MessageKind.POLL, 1, true)
        .pause(100)
        .ready(2, 2)
        .add(new Fact.ServiceAvailable(600))
        .pause(2_000)
        .elected(2, 2);
  }

  private static NodeStatus first(@Nullable ConsoleState state) {
    assertThat(state).isNotNull();
    return state.nodes().getFirst().status();
  }

  @Test
  void replayMatchesCaptionAndCountsTimeWithoutService() {
    Facts facts = Facts.healthy(5).pause(1_500);
    ConsoleReducer before = recent.fold(facts);
    goTo(1, before.state());
    assertThat(look(before.state(), 0.1)).as("the cluster as it is").isNull();
    assertThat(pictures.caption(Language.ENGLISH)).contains("n1, with the crown");

    ConsoleState after = recent.fold(killed(facts)).state();
    goTo(4, after);
    assertThat(run.part().again()).isEqualTo(Demo.ReplayPoint.SILENCE);
    ConsoleState silent = Objects.requireNonNull(pictures.stateAt(after, now));
    assertThat(first(silent)).as("the caption says that it is dead").isEqualTo(NodeStatus.KILLED);
    assertThat(DemoMetrics.of(silent).unservedMicros()).as("not reported yet").isNull();
    ConsoleState later = look(after, 4.5);
    assertThat(first(later)).isEqualTo(NodeStatus.KILLED);
    assertThat(pictures.slowdownFactor()).isGreaterThanOrEqualTo(4);
    assertThat(pictures.caption(Language.ENGLISH)).contains("n1 is dead");
    assertThat(later.service().leader()).as("not elected yet").isNull();

    goTo(5, after);
    ConsoleState won = look(after, 12);
    assertThat(won).isNotNull();
    assertThat(won.service().leader()).isEqualTo(NodeId.of(2));
    assertThat(DemoMetrics.of(won).unservedMicros()).isBetween(600_000L, 620_000L);
    assertThat(pictures.playbackSpeed()).as("it stays at its end").isZero();

    run.goBack();
    assertThat(first(pictures.stateAt(after, now)))
        .as("again from its start")
        .isEqualTo(NodeStatus.KILLED);
    run.goBack();
    run.goBack();
    run.goBack();
    assertThat(first(pictures.stateAt(after, now)))
        .as("the first part as it was")
        .isEqualTo(NodeStatus.RUNNING);
  }

  @Test
  void showsLiveClusterWithoutRetainedFacts() {
    ConsoleState after = killed(Facts.healthy(5)).state();
    goTo(4, after);
    assertThat(pictures.stateAt(after, now)).isNull();
    assertThat(pictures.slowdownFactor()).isZero();
  }
}
