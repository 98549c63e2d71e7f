package io.lifeboat.cluster.degradation.gateway;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowType;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The circuit breaker between the gateway and the cluster. When most of the last requests got no
 * answer, it refuses new ones at once instead of after seconds, and a few probes show when the
 * cluster answers again. Thread-safe.
 */
final class Breaker {
  private static final long WINDOW_S = 10;
  private static final int MINIMUM_CALLS = 20;
  private static final float FAILURE_PERCENT = 50;
  private static final Duration WAIT = Duration.ofSeconds(2);

  /**
   * There is no time limit for probes: at a low request rate they take seconds to arrive, and a
   * limit would open the breaker again although every probe was answered.
   */
  private static final Duration PROBES_WITHIN = Duration.ZERO;

  private static final int PROBES = 5;

  static final int REFUSED = -1;

  private final CircuitBreaker breaker;
  private final InstantSource clock;
  private final AtomicInteger changes = new AtomicInteger();
  private volatile long openedMillis;
  private volatile long askedMillis;

  private static final class FailedCallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private FailedCallException() {
      super("no answer", null, false, false);
    }
  }

  /**
   * @param whenChanged called at each change of state, on the thread that caused it
   */
  Breaker(InstantSource clock, Consumer<BreakerView> whenChanged) {
    this.clock = clock;
    this.breaker =
        CircuitBreaker.of(
            "gateway",
            CircuitBreakerConfig.custom()
                .slidingWindow(
                    (int) WINDOW_S,
                    MINIMUM_CALLS,
                    SlidingWindowType.TIME_BASED,
                    CircuitBreakerConfig.SlidingWindowSynchronizationStrategy.SYNCHRONIZED)
                .failureRateThreshold(FAILURE_PERCENT)
                .waitDurationInOpenState(WAIT)
                .permittedNumberOfCallsInHalfOpenState(PROBES)
                .maxWaitDurationInHalfOpenState(PROBES_WITHIN)
                .clock(clock.withZone(ZoneOffset.UTC))
                .build());
    breaker
        .getEventPublisher()
        .onStateTransition(event -> {
          changes.incrementAndGet();
          openedMillis = clock.millis();
          whenChanged.accept(view());
        });
  }

  /**
   * Asks whether a request may be sent now. If so, {@link #recordResult} must follow.
   *
   * @return a pass for {@link #recordResult}, or {@link #REFUSED}
   */
  int tryAcquirePermit() {
    askedMillis = clock.millis();
    return breaker.tryAcquirePermission() ? changes.get() : REFUSED;
  }

  /**
   * Closes the breaker when no request has arrived for a whole window, because its figures are then
   * out of date. Call it regularly.
   */
  void resetIfIdle() {
    long idleMillis = clock.millis() - Math.max(askedMillis, openedMillis);
    if (state() != BreakerState.CLOSED && idleMillis > TimeUnit.SECONDS.toMillis(WINDOW_S)) {
      breaker.transitionToClosedState();
    }
  }

  /** A probe is always counted, because the breaker waits for it. */
  void ignoreOpenRequests() {
    if (state() == BreakerState.CLOSED) {
      changes.incrementAndGet();
    }
  }

  /** Closes the breaker and forgets all results, also those of requests that are still open. */
  void reset() {
    changes.incrementAndGet();
    breaker.reset();
  }

  /**
   * Reports how an allowed request ended. A request that was sent before the last change of state
   * does not count. The library gets no durations, because it would open for slow answers too.
   *
   * @param pass what {@link #tryAcquirePermit} returned
   */
  void recordResult(int pass, OperationResult result) {
    if (pass != changes.get()) {
      return;
    }
    switch (result) {
      case OperationResult.Ok _, OperationResult.Stale _ ->
          breaker.onSuccess(0, TimeUnit.NANOSECONDS);
      case OperationResult.NotKnown _ ->
          breaker.onError(0, TimeUnit.NANOSECONDS, new FailedCallException());
      case OperationResult.Fail fail -> {
        if (fail.reason() == OperationResult.Reason.NO_LEADER) {
          breaker.onError(0, TimeUnit.NANOSECONDS, new FailedCallException());
        } else if (fail.isRefusedByStore()) {
          breaker.onSuccess(0, TimeUnit.NANOSECONDS); // the cluster answers
        } else {
          // This result says nothing about the cluster's health, because nothing was sent.
          breaker.releasePermission();
        }
      }
    }
  }

  /** The current state. Reading it changes nothing. */
  BreakerView view() {
    BreakerState state = state();
    CircuitBreaker.Metrics metrics = breaker.getMetrics();
    return new BreakerView(
        state,
        metrics.getNumberOfBufferedCalls(),
        rateOrNull(metrics.getFailureRate()),
        /* slowPercent= */ null,
        TimeUnit.SECONDS.toMillis(WINDOW_S),
        MINIMUM_CALLS,
        state == BreakerState.OPEN
            ? Math.max(0, openedMillis + WAIT.toMillis() - clock.millis())
            : null);
  }

  /** Converts the library's −1, which means too few calls, to null. */
  private static @Nullable Double rateOrNull(float percent) {
    return percent < 0 ? null : Double.valueOf(percent);
  }

  private BreakerState state() {
    return switch (breaker.getState()) {
      case OPEN, FORCED_OPEN -> BreakerState.OPEN;
      case HALF_OPEN -> BreakerState.HALF_OPEN;
      case CLOSED, DISABLED, METRICS_ONLY -> BreakerState.CLOSED;
    };
  }
}
