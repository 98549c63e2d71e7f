package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.engine.BehindLeaderException;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeadershipTransferTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId LEARNER = NodeId.of(4);
  private static final Duration LIMIT = Duration.ofMillis(100);

  private final FakeLog log = new FakeLog();
  private final LeadershipTransfer transfer = new LeadershipTransfer(N1, log, LIMIT);

  private CompletableFuture<String> toN3() {
    return transfer.transferTo(
        N3,
        () -> {
          log.leads = false;
          return CompletableFuture.completedFuture("stepped down");
        });
  }

  @Test
  void transfersImmediatelyToUpToDateNode() {
    log.matchIndex = 10;
    assertThat(toN3()).isCompletedWithValue("stepped down");
  }

  @Test
  void pausesWritesOnlyWhenTargetIsNearlyCaughtUp() {
    log.matchIndex = 4;
    CompletableFuture<String> handedOver = toN3();
    log.lastIndex = 12;
    log.commitIndex = 12;
    log.passes(2);
    assertThat(transfer.areWritesPaused()).isFalse();

    log.matchIndex = 10;
    log.passes(2);
    assertThat(transfer.areWritesPaused()).isTrue();
    assertThat(handedOver).isNotDone();
    log.matchIndex = 12;
    log.passes(2);
    assertThat(handedOver).isCompletedWithValue("stepped down");
    assertThat(transfer.areWritesPaused()).isFalse();
  }

  @Test
  void transferToLaggingNodeFailsAndWritesContinue() {
    log.matchIndex = 4;
    CompletableFuture<String> handedOver = toN3();
    log.passes(LIMIT.toMillis());

    assertThatThrownBy(handedOver::join)
        .hasCauseInstanceOf(BehindLeaderException.class)
        .hasMessageContaining("n3 is missing 6 log entries, so n1 remains the leader");
    assertThat(log.leads).isTrue();
    assertThat(transfer.areWritesPaused()).isFalse();
    log.matchIndex = 10;
    assertThat(toN3()).as("asked again").isCompletedWithValue("stepped down");
  }

  @Test
  void pausedWritesResumeAfterTimeout() {
    log.matchIndex = 9;
    CompletableFuture<String> handedOver = toN3();
    log.lastIndex = 11;
    log.matchIndex = 10;
    log.passes(2);
    assertThat(transfer.areWritesPaused()).isTrue();
    log.passes(LIMIT.toMillis() - 4);
    assertThat(transfer.areWritesPaused()).isTrue();
    log.passes(6);
    assertThat(transfer.areWritesPaused()).isFalse();
    assertThat(handedOver).isCompletedExceptionally();
    assertThat(log.leads).isTrue();
  }

  @Test
  void transferWaitsForUncommittedEntries() {
    log.matchIndex = 10;
    log.commitIndex = 9;
    CompletableFuture<String> handedOver = toN3();
    log.passes(2);
    assertThat(handedOver).isNotDone();
    log.commitIndex = 10;
    log.passes(2);
    assertThat(handedOver).isCompletedWithValue("stepped down");
  }

  @Test
  void rejectsConcurrentTransferNonLeaderAndNonVoter() {
    log.matchIndex = 4;
    CompletableFuture<String> first = toN3();
    assertThatThrownBy(toN3()::join).hasMessageContaining("is already transferring leadership");
    log.leads = false;
    log.passes(2);
    assertThatThrownBy(first::join).hasMessageContaining("is no longer the leader");
    assertThatThrownBy(toN3()::join).hasMessageContaining("is not the leader");
    log.leads = true;
    assertThatThrownBy(
            transfer.transferTo(LEARNER, () -> CompletableFuture.completedFuture("never"))::join)
        .hasMessageContaining("cannot vote");
  }

  private static final class FakeLog implements LeadershipTransfer.Log {
    boolean leads = true;
    long lastIndex = 10;
    long commitIndex = 10;
    long matchIndex;
    private long nanos;
    private final Deque<Runnable> timers = new ArrayDeque<>();

    /** In steps of the shortest timer. */
    void passes(long ms) {
      for (long step = 0; step < ms; step += 2) {
        nanos += Duration.ofMillis(2).toNanos();
        Runnable due = timers.poll();
        if (due != null) {
          due.run();
        }
      }
    }

    @Override
    public boolean isLeader() {
      return leads;
    }

    @Override
    public long lastIndex() {
      return lastIndex;
    }

    @Override
    public long commitIndex() {
      return commitIndex;
    }

    @Override
    public boolean isVoter(NodeId member) {
      return !member.equals(LEARNER);
    }

    @Override
    public long matchIndex(NodeId member) {
      return matchIndex;
    }

    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public void runOnRaftThread(Runnable task) {
      task.run();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
      timers.add(task);
    }
  }
}
