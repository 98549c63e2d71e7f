package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.FakeCluster;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ConsoleStoreTest {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  @Test
  void publishesLatestStateOnDedicatedThread() {
    FakeCluster cluster = new FakeCluster();
    List<String> threads = new CopyOnWriteArrayList<>();
    try (ConsoleStore store =
        ConsoleStore.of(cluster, state -> threads.add(Thread.currentThread().getName()))) {
      assertThat(store.latest()).isSameAs(ConsoleState.BLANK);
      List<FactRecord> records = Facts.healthy(3).records();
      cluster.tell(records);
      await().atMost(LIMIT).until(() -> store.latest().lastSequence() == records.size());
      assertThat(store.latest().service().leader()).isEqualTo(NodeId.of(1));
    }
    assertThat(threads).isNotEmpty().containsOnly("console-state");
  }

  @Test
  void closeStopsThreadAndUnsubscribes() {
    FakeCluster cluster = new FakeCluster();
    ConsoleStore store = ConsoleStore.of(cluster);
    cluster.tell(Facts.healthy(3).records());
    store.close();
    store.close();
    assertThat(cluster.listeners()).isZero();
    assertThat(store.latest().nodes()).as("what had come is folded in").hasSize(3);
    assertThat(Thread.getAllStackTraces().keySet())
        .extracting(Thread::getName)
        .doesNotContain("console-state");
  }

  @Test
  void showsUnprocessableFactAsGap() {
    FakeCluster cluster = new FakeCluster();
    try (ConsoleStore store = ConsoleStore.of(cluster)) {
      Fact broken = new Fact.Traffic(0, List.of());
      cluster.tell(Facts.healthy(3).records());
      cluster.tell(
          List.of(new FactRecord(99, 0, "test", null, new Fact.NodeKilled(nobody(), null))));
      cluster.tell(List.of(new FactRecord(100, 0, "test", null, broken)));
      await().atMost(LIMIT).until(() -> store.latest().lastSequence() == 100);
      assertThat(store.latest().events().getLast().severity())
          .isEqualTo(ClusterEvent.Severity.ABNORMAL);
    }
  }

  @Test
  void raisesAndAcknowledgesAlarmsWithoutNewFacts() {
    FakeCluster cluster = new FakeCluster();
    try (ConsoleStore store = ConsoleStore.of(cluster)) {
      cluster.tell(Facts.healthy(5).pause(5_000).add(new Fact.NodeFrozen(NodeId.of(1))).records());
      await().atMost(LIMIT).until(() -> store.latest().alarms().unacknowledgedCount() == 1);
      AlarmKey alarm = store.latest().alarms().active().getFirst().key();
      assertThat(alarm.kind()).isEqualTo(AlarmKind.NO_LEADER);
      assertThat(store.submit(new AlarmAction.Acknowledge(alarm))).isTrue();
      await().atMost(LIMIT).until(() -> store.latest().alarms().unacknowledgedCount() == 0);
      assertThat(store.latest().alarms().active()).hasSize(1);
      assertThat(store.latest().events().getLast().category())
          .isEqualTo(ClusterEvent.Category.ALARM);
    }
  }

  @Test
  void rejectsOperatorActionsAfterClose() {
    ConsoleStore store = ConsoleStore.of(new FakeCluster());
    store.close();
    assertThat(store.submit(new AlarmAction.AcknowledgeAll())).isFalse();
  }

  /** What no engine sends: a fact without its node. */
  @SuppressWarnings("NullAway")
  private static NodeId nobody() {
    return null;
  }

  @Test
  void showsOverflowOfNotesAsGap() {
    FakeCluster cluster = new FakeCluster();
    CompletableFuture<Void> blocked = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    try (ConsoleStore store =
        ConsoleStore.of(
            cluster,
            state -> {
              blocked.complete(null);
              released.join();
            })) {
      cluster.tell(Facts.healthy(3).records());
      blocked.join();

      for (int i = 0; i < 100; i++) {
        store.show(new HistoryNote(HistoryNote.Kind.CLOSED, 0));
      }
      released.complete(null);

      await()
          .atMost(LIMIT)
          .until(() ->
              store.latest().events().stream()
                  .anyMatch(event -> event.title().arguments().contains(84L)));
    }
  }
}
