package io.lifeboat.cluster.degradation.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock is the test's, and the limit's own timer never runs. */
class CapacityLimitTest {
  private static final OperationResult OK = new OperationResult.Ok(null, NodeId.of(1), 1);
  private static final long TIMEOUT_MS = 5_000;

  private final List<String> sent = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, task -> null);
  private final CapacityLimit limit =
      new CapacityLimit(
          (operation, timeoutMs) -> {
            sent.add(operation.key());
            return CompletableFuture.completedFuture(OK);
          },
          timer,
          nanos::get,
          operation -> operation instanceof Operation.Scan ? 10 : 1);

  private List<CompletableFuture<OperationResult>> submit(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> limit.submit(new Operation.Get("k" + i), TIMEOUT_MS))
        .toList();
  }

  @Test
  void costlyRequestTakesTheCapacityOfSeveral() {
    limit.set(100);
    for (int i = 0; i < 50; i++) {
      var _ = limit.submit(new Operation.Scan("k"), TIMEOUT_MS);
    }

    pass(1_000, 20);

    assertThat(sent).hasSizeBetween(10, 11);
  }

  private void pass(long ms, long stepMs) {
    for (long passed = 0; passed < ms; passed += stepMs) {
      nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(stepMs));
      limit.release();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {20, 200})
  void sendsCapacityInOrderHoweverLateTheTicksAre(long stepMs) {
    limit.set(100);
    submit(500);

    pass(2_000, stepMs);

    assertThat(sent).hasSizeBetween(199, 200).startsWith("k0", "k1", "k2");
  }

  @Test
  void requestThatWaitedTooLongIsNeverSent() {
    limit.set(100);
    List<CompletableFuture<OperationResult>> results = submit(500);

    pass(TIMEOUT_MS, 20);

    assertThat(sent).hasSizeBetween(399, 400);
    assertThat(results.subList(sent.size(), 500))
        .allSatisfy(result ->
            assertThat(result).isCompletedWithValue(new OperationResult.Fail(Reason.EXPIRED)));
  }

  @Test
  void fullBacklogRefusesAtOnce() {
    limit.set(100);

    assertThat(submit(Gateway.MAX_BACKLOG + 1).getLast())
        .isCompletedWithValue(new OperationResult.Fail(Reason.OVERLOADED));
  }

  @Test
  void liftingLimitSendsBacklog() {
    limit.set(100);
    List<CompletableFuture<OperationResult>> results = submit(50);

    limit.set(0);

    assertThat(results).allSatisfy(result -> assertThat(result).isCompletedWithValue(OK));
    assertThat(submit(1).getFirst()).isCompletedWithValue(OK);
  }
}
