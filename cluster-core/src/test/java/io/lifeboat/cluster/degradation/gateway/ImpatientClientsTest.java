package io.lifeboat.cluster.degradation.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RetryMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ImpatientClientsTest {
  private static final OperationResult OK = new OperationResult.Ok(null, NodeId.of(1), 1);

  private final Deque<Runnable> scheduled = new ArrayDeque<>();
  private final List<Long> delaysMs = new ArrayList<>();
  private final List<CompletableFuture<OperationResult>> attempts = new ArrayList<>();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
          scheduled.add(task);
          delaysMs.add(unit.toMillis(delay));
          return super.schedule(() -> {}, 0, unit);
        }
      };
  private final ImpatientClients clients = new ImpatientClients(timer);

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void abandonedAttemptIsNotKnownAndItsAnswerIsLate() {
    CompletableFuture<OperationResult> result = request(RetryMode.NONE);
    letTimePass();
    assertThat(clients.drain()).isEqualTo(new AttemptFigures(0, 0, 1));

    attempts.getFirst().complete(OK);

    assertThat(result.getNow(OK)).isInstanceOf(OperationResult.NotKnown.class);
    assertThat(clients.drain()).isEqualTo(new AttemptFigures(0, 1, 0));
  }

  @Test
  void eagerClientMakesThreeMoreAttemptsAtOnce() {
    var _ = request(RetryMode.EAGER);
    letTimePass();

    assertThat(delaysMs).containsExactly(1_000L, 0L, 1_000L, 0L, 1_000L, 0L, 1_000L);
    assertThat(clients.drain()).isEqualTo(new AttemptFigures(3, 0, 4));
  }

  @Test
  void budgetAllowsOneRetryForTenRequests() {
    for (int i = 0; i < 500; i++) {
      var _ = request(RetryMode.BUDGET);
      letTimePass();
    }

    assertThat(attempts).hasSize(500 + 50 + RetryBudget.LEAST_PER_SECOND);
    assertThat(delaysMs).doesNotContain(0L);
  }

  @Test
  void retryServesRequest() {
    CompletableFuture<OperationResult> result = secondAttempt();
    attempts.getLast().complete(OK);

    assertThat(result).isCompletedWithValue(OK);
  }

  @Test
  void refusalEndsRequestButLeavesAbandonedWriteNotKnown() {
    CompletableFuture<OperationResult> result = secondAttempt();
    attempts.getLast().complete(new OperationResult.Fail(Reason.SHED));
    letTimePass();

    assertThat(attempts).hasSize(2);
    assertThat(result.getNow(OK)).isInstanceOf(OperationResult.NotKnown.class);
  }

  @Test
  void endOfOverloadEndsRetriesAndFigures() {
    CompletableFuture<OperationResult> result = request(RetryMode.EAGER);
    clients.setMode(null);
    attempts.getFirst().complete(new OperationResult.Fail(Reason.EXPIRED));

    assertThat(result).isCompletedWithValue(new OperationResult.Fail(Reason.EXPIRED));
    assertThat(clients.drain()).isNull();
  }

  private CompletableFuture<OperationResult> secondAttempt() {
    CompletableFuture<OperationResult> result = request(RetryMode.EAGER);
    while (attempts.size() < 2) {
      scheduled.removeFirst().run();
    }
    return result;
  }

  private CompletableFuture<OperationResult> request(RetryMode mode) {
    clients.setMode(mode);
    return clients.request(() -> {
      attempts.add(new CompletableFuture<>());
      return attempts.getLast();
    });
  }

  private void letTimePass() {
    while (!scheduled.isEmpty()) {
      scheduled.removeFirst().run();
    }
  }
}
