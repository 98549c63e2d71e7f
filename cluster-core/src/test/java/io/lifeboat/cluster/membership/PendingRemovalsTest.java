package io.lifeboat.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingRemovalsTest {
  private static final NodeId N4 = new NodeId("n4");

  private final Queue<Runnable> retries = new ArrayDeque<>();
  private CompletableFuture<Boolean> leadersAnswer =
      CompletableFuture.failedFuture(new IOException("no leader"));
  private final PendingRemovals removals =
      new PendingRemovals(_ -> leadersAnswer, Runnable::run, retries::add);

  @Test
  void retriesUntilLeaderResponds() {
    CompletableFuture<Boolean> member = removals.isStillMember(N4);
    retries.remove().run();
    assertThat(member).isNotDone();

    leadersAnswer = CompletableFuture.completedFuture(false);
    retries.remove().run();

    assertThat(member).isCompletedWithValue(false);
    assertThat(retries).isEmpty();
  }

  @Test
  void detectsLateCommitAfterSecondRemovalFails() {
    CompletableFuture<Boolean> member = removals.isStillMember(N4);
    Runnable resume = removals.suspend(N4);
    leadersAnswer = CompletableFuture.completedFuture(false);
    retries.remove().run();
    assertThat(member).as("while the second removal runs").isNotDone();

    resume.run();

    assertThat(member).isCompletedWithValue(false);
  }
}
