package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The state of a circuit breaker and the figures of its window.
 *
 * @param calls requests that ended in the window
 * @param failurePercent share of requests that failed or got no answer; null before there are
 *     enough requests
 * @param slowPercent share of slow requests; only in older recordings, whose breaker counted them
 * @param windowMillis the length of the window
 * @param minimumCalls how many requests the breaker needs for a decision
 * @param probeInMillis time until the first probe; null unless the breaker is open
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BreakerView(
    BreakerState state,
    int calls,
    @Nullable Double failurePercent,
    @Nullable Double slowPercent,
    long windowMillis,
    int minimumCalls,
    @Nullable Long probeInMillis) {}
