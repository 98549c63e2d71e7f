package io.lifeboat.cluster.recovery.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class DiskSpaceMonitorTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final long NEEDED = 3 * 64 * 1_024;
  private static final long SECOND = 1_000_000;

  private final Map<NodeId, Long> free = new HashMap<>(Map.of(N1, 10 * NEEDED, N2, 10 * NEEDED));
  private final List<Fact> told = new ArrayList<>();
  private final List<NodeId> restarted = new ArrayList<>();
  private CompletableFuture<Outcome> restart = new CompletableFuture<>();
  private long now;
  private boolean allRun = true;
  private boolean served = true;

  private final DiskSpaceMonitor watch =
      new DiskSpaceMonitor(
          64,
          new DiskSpaceMonitor.Gauge() {
            @Override
            public long freeBytes(NodeId node) {
              return free.getOrDefault(node, 0L);
            }

            @Override
            public String disk(NodeId node) {
              return "/data (disk-of-" + node + ")";
            }
          },
          new DiskSpaceMonitor.Nodes() {
            @Override
            public List<NodeId> running() {
              return List.of(N2, N1);
            }

            @Override
            public boolean areAllRunning() {
              return allRun;
            }

            @Override
            public boolean hasReadyLeader() {
              return served;
            }

            @Override
            public void publish(Fact fact) {
              told.add(fact);
            }

            @Override
            public CompletionStage<Outcome> restart(CommandId id, NodeId node) {
              restarted.add(node);
              restart = new CompletableFuture<>();
              return restart;
            }
          });

  private void after(long micros) {
    now += micros;
    watch.sample(now);
  }

  @Test
  void reportsFullDiskOnceWithNameAndNode() {
    after(SECOND);
    free.put(N1, NEEDED - 1);
    after(SECOND);
    after(SECOND);
    assertThat(told)
        .containsExactly(new Fact.DiskSpace(N1, "/data (disk-of-n1)", NEEDED - 1, NEEDED));
    assertThat(restarted).as("there is no space for it to start").isEmpty();
  }

  @Test
  void restartsNodesSequentiallyWhenSpaceIsFreed() {
    free.replaceAll((node, bytes) -> 0L);
    after(SECOND);
    free.replaceAll((node, bytes) -> 2 * NEEDED);
    after(SECOND);
    assertThat(told).hasSize(4);
    assertThat(restarted).as("files may still change").isEmpty();
    after(SECOND);
    after(SECOND);
    assertThat(restarted).as("the leader first, and the other waits").containsExactly(N2);
    restart.complete(Outcome.Ok.PLAIN);
    after(SECOND);
    restart.complete(Outcome.Ok.PLAIN);
    after(SECOND);
    assertThat(restarted).containsExactly(N2, N1);
  }

  @Test
  void nearlyFullDiskDoesNotCauseRestartLoop() {
    for (int i = 0; i < 10; i++) {
      free.put(N1, 0L);
      after(SECOND);
      free.put(N1, 2 * NEEDED);
      after(SECOND);
      after(SECOND);
      restart.complete(Outcome.Ok.PLAIN);
    }
    assertThat(restarted).containsExactly(N1);
    after(60 * SECOND);
    assertThat(restarted).as("the last time is not forgotten").containsExactly(N1, N1);
  }

  @Test
  void defersRestartWhileAnotherNodeIsDown() {
    free.put(N1, 0L);
    after(SECOND);
    free.put(N1, 2 * NEEDED);
    allRun = false;
    after(SECOND);
    after(SECOND);
    assertThat(restarted).isEmpty();
    allRun = true;
    after(SECOND);
    assertThat(restarted).containsExactly(N1);
  }

  @Test
  void restartsNeverReadyLeaderEvenWithAnotherNodeDown() {
    after(SECOND);
    free.put(N2, 0L);
    after(SECOND);
    free.put(N2, 2 * NEEDED);
    allRun = false;
    served = false;
    after(SECOND);
    after(5 * SECOND);
    assertThat(restarted).as("an election may be under way").isEmpty();
    after(5 * SECOND);
    assertThat(restarted).containsExactly(N2);
  }

  @Test
  void doesNotResumeWithMarginalFreeSpace() {
    free.put(N1, 0L);
    after(SECOND);
    free.put(N1, NEEDED + 1);
    after(SECOND);
    assertThat(told).hasSize(1);
  }
}
