package io.lifeboat.cluster.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ElectionTimerMonitorTest {
  private static final NodeId N1 = NodeId.of(1);

  private final List<Fact> facts = new ArrayList<>();
  private long nowMs;
  private final ElectionTimerMonitor timer =
      new ElectionTimerMonitor(
          N1,
          100,
          new FactSink() {
            @Override
            public void offer(String observer, @Nullable CommandId cause, Fact fact) {
              facts.add(fact);
            }

            @Override
            public long nowMicros() {
              return nowMs * 1_000;
            }
          });

  private void runs(long atMs, long elapsedMs) {
    nowMs = atMs;
    timer.onRunning(700, elapsedMs);
  }

  @Test
  void heartbeatsMakeNoFacts() {
    runs(100, 100);
    timer.onReset();
    runs(300, 200);
    timer.onReset();

    assertThat(facts).isEmpty();
  }

  @Test
  void reportsLongTimerOnceAndItsReset() {
    runs(250, 250);
    runs(355, 350);
    timer.onReset();
    timer.onReset();

    assertThat(facts)
        .containsExactly(new Fact.ElectionTimer(N1, 700, 450), new Fact.ElectionTimer(N1, 0, 0));
  }

  @Test
  void reportsAgainWhenTimerFallsBehind() {
    runs(250, 250);
    runs(400, 275);
    timer.onRanOut(700);
    timer.onReset();

    assertThat(facts)
        .containsExactly(
            new Fact.ElectionTimer(N1, 700, 450),
            new Fact.ElectionTimer(N1, 700, 425),
            new Fact.ElectionTimer(N1, 700, 0));
  }
}
