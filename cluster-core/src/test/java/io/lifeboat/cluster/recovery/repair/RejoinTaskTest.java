package io.lifeboat.cluster.recovery.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RejoinTaskTest {
  private static final NodeId N3 = NodeId.of(3);

  private final Queue<Runnable> planned = new ArrayDeque<>();
  private Outcome answer =
      new Outcome.Fail(FailReason.NO_LEADER, Explanation.NO_LEADER_TO_ADD.of(N3));
  private boolean missing = true;
  private boolean votes;
  private final RejoinTask rejoining =
      new RejoinTask(
          N3,
          () -> missing,
          () -> votes,
          () -> CompletableFuture.completedFuture(answer),
          (ms, task) -> planned.add(task));

  @Test
  void keepsRetryingAfterRebuildReportsOutcome() {
    CompletableFuture<Outcome> rebuild = rejoining.start();
    for (int tries = 1; tries < RejoinTask.FIRST_TRIES; tries++) {
      assertThat(rebuild).isNotDone();
      planned.remove().run();
    }
    assertThat(rebuild.resultNow().detail()).endsWith("; Lifeboat will keep trying to add n3 back");

    planned.remove().run();
    answer = Outcome.Ok.PLAIN;
    planned.remove().run();
    assertThat(rejoining.whenJoined()).isCompleted();
    assertThat(planned).isEmpty();
  }

  @Test
  void noticesPromotionAfterOutcomeWasNotKnown() {
    answer = new Outcome.Info(Explanation.NOT_VOTING_YET.of(N3, 30_000));
    assertThat(rejoining.start()).isCompletedWithValue(answer);
    missing = false;
    planned.remove().run();
    assertThat(rejoining.whenJoined()).isNotDone();

    votes = true;
    planned.remove().run();
    assertThat(rejoining.whenJoined()).isCompleted();
    assertThat(planned).isEmpty();
  }

  @Test
  void stopsRetryingOnceOperatorAddsNode() {
    rejoining.start();
    missing = false;
    planned.remove().run();
    assertThat(planned).isEmpty();
    assertThat(rejoining.whenJoined()).isNotDone();
  }
}
