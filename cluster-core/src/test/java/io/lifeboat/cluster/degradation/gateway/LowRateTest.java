package io.lifeboat.cluster.degradation.gateway;

import static io.lifeboat.cluster.degradation.gateway.AskedSessions.NOT_KNOWN;
import static io.lifeboat.cluster.degradation.gateway.AskedSessions.NO_LEADER;
import static io.lifeboat.cluster.degradation.gateway.AskedSessions.OK;
import static io.lifeboat.cluster.degradation.gateway.AskedSessions.fail;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of the gateway when hardly a request comes: none may refuse for want of requests. */
class LowRateTest {
  private static final int SECONDS = 60;

  private final Environment environment = Environment.simulated(1);
  private final AskedSessions sessions = new AskedSessions(environment);
  private final SerialExecutor timer = environment.newExecutor("timer");
  private final List<BreakerView> breakerNews = new ArrayList<>();
  private final Breaker breaker =
      new Breaker(() -> Instant.ofEpochMilli(sessions.millis()), breakerNews::add);
  private final RequestDispatcher dispatch =
      new RequestDispatcher(
          sessions,
          read ->
              CompletableFuture.completedFuture(
                  new OperationResult.Stale(null, AskedSessions.N1, 0)),
          request -> false,
          timer,
          5_000,
          breaker,
          sessions::nanos);

  @AfterEach
  void stop() {
    environment.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 10})
  void breakerClosesAfterSuccessfulProbesAtAnyRate(int perSecond) {
    dispatch.configure(true, false);
    openBreaker();
    sessions.answerAtOnce(operation -> OK);
    long refused = 0;
    for (int i = 0; i < SECONDS * perSecond; i++) {
      passMs(1_000 / perSecond);
      refused += write().join().equals(fail(Reason.BREAKER_OPEN)) ? 1 : 0;
    }
    assertThat(breaker.view().state()).isEqualTo(BreakerState.CLOSED);
    assertThat(refused)
        .as("only those of the first two seconds")
        .isLessThanOrEqualTo(2L * perSecond);
    assertThat(breakerNews)
        .extracting(BreakerView::state)
        .containsExactly(BreakerState.OPEN, BreakerState.HALF_OPEN, BreakerState.CLOSED);
  }

  @Test
  void openBreakerClosesAfterIdlePeriod() {
    dispatch.configure(true, false);
    openBreaker();
    passMs(10_000);
    assertThat(breaker.view().state()).isEqualTo(BreakerState.OPEN);
    passMs(100);
    assertThat(breaker.view().state()).isEqualTo(BreakerState.CLOSED);
    passMs(60_000);
    assertThat(breakerNews)
        .extracting(BreakerView::state)
        .containsExactly(BreakerState.OPEN, BreakerState.CLOSED);
  }

  @Test
  void halfOpenBreakerClosesWhenLoadStops() {
    dispatch.configure(true, false);
    openBreaker();
    passMs(2_100);
    CompletableFuture<OperationResult> probe = write();
    assertThat(breaker.view().state()).isEqualTo(BreakerState.HALF_OPEN);
    passMs(10_100);
    assertThat(breaker.view().state()).isEqualTo(BreakerState.CLOSED);
    sessions.answerAll(NOT_KNOWN);
    assertThat(probe).isCompletedWithValue(NOT_KNOWN);
    assertThat(breaker.view().calls()).as("it was sent before").isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void everyRequestGetsAllAttemptsDuringLongOutage(int perSecond) {
    dispatch.configure(false, true);
    sessions.answerAtOnce(operation -> NO_LEADER);
    for (int i = 0; i < SECONDS * perSecond; i++) {
      sessions.sent.clear();
      long next = sessions.millis() + 1_000 / perSecond;
      environment.join(write());
      assertThat(sessions.sent).as("attempts of request %d", i).hasSize(4);
      passMs(next - sessions.millis());
    }
  }

  @Test
  void timeBasedRetryBudgetIsCapped() {
    RetryBudget budget = new RetryBudget(sessions::nanos);
    sessions.passMs(3_600_000);
    int taken = 0;
    while (budget.tryAcquire()) {
      taken++;
    }
    assertThat(taken).isEqualTo(RetryBudget.LEAST_PER_SECOND);
    sessions.passMs(99);
    assertThat(budget.tryAcquire()).isFalse();
    sessions.passMs(1);
    assertThat(budget.tryAcquire()).isTrue();
  }

  private void openBreaker() {
    for (int i = 0; i < 20; i++) {
      write();
      sessions.answer(NOT_KNOWN);
    }
    assertThat(breaker.view().state()).isEqualTo(BreakerState.OPEN);
  }

  /** As the conductor does, which looks every few tens of milliseconds. */
  private void passMs(long ms) {
    for (long passed = 0; passed < ms; passed += 100) {
      sessions.passMs(Math.min(100, ms - passed));
      dispatch.expire();
    }
  }

  private CompletableFuture<OperationResult> write() {
    return dispatch.submit(
        new RequestClass(RequestKind.WRITE, RequestPriority.NORMAL), new Operation.Put("k", "v"));
  }
}
