package io.lifeboat.cluster.degradation.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RetryMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ImpatientClientsTest {
  private static final OperationResult OK = new OperationResult.Ok(null, NodeId.of(1), 1);

  private final Environment environment = Environment.simulated(1);
  private final List<CompletableFuture<OperationResult>> attempts = new ArrayList<>();
  private final List<Long> sentMs = new ArrayList<>();
  private final ImpatientClients clients = new ImpatientClients(environment.newExecutor("timer"));

  @AfterEach
  void stop() {
    environment.close();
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

    assertThat(gapsMs()).hasSize(3).allSatisfy(gap -> assertThat(gap).isBetween(1_000L, 1_010L));
    assertThat(clients.drain()).isEqualTo(new AttemptFigures(3, 0, 4));
  }

  @Test
  void budgetAllowsOneRetryForTenRequests() {
    for (int i = 0; i < 500; i++) {
      var _ = request(RetryMode.BUDGET);
      letTimePass();
    }

    assertThat(attempts).hasSize(500 + 50 + RetryBudget.LEAST_PER_SECOND);
    assertThat(gapsMs()).as("the patience and a backoff").allMatch(gap -> gap >= 1_250);
  }

  @Test
  void seedDecidesBackoff() {
    assertThat(timesOfAttempts(1))
        .hasSize(4)
        .isEqualTo(timesOfAttempts(1))
        .isNotEqualTo(timesOfAttempts(2));
  }

  private static List<Long> timesOfAttempts(long seed) {
    List<Long> times = new ArrayList<>();
    try (Environment seeded = Environment.simulated(seed)) {
      ImpatientClients impatient = new ImpatientClients(seeded.newExecutor("timer"));
      impatient.setMode(RetryMode.BUDGET);
      seeded.join(
          impatient.request(() -> {
            times.add(seeded.millis());
            return new CompletableFuture<>();
          }));
    }
    return times;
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
    environment.spend(Duration.ofMillis(1_500));
    return result;
  }

  private CompletableFuture<OperationResult> request(RetryMode mode) {
    clients.setMode(mode);
    return clients.request(() -> {
      sentMs.add(environment.millis());
      attempts.add(new CompletableFuture<>());
      return attempts.getLast();
    });
  }

  private List<Long> gapsMs() {
    return IntStream.range(1, sentMs.size())
        .mapToObj(i -> sentMs.get(i) - sentMs.get(i - 1))
        .toList();
  }

  /** Long enough for all attempts of a request. */
  private void letTimePass() {
    environment.spend(Duration.ofMinutes(1));
  }
}
