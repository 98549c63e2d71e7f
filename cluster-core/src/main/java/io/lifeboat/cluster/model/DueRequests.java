package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What is new about the requests of one priority that were due in one slot of time. A request is
 * reported when it becomes due and when it ends, so the reports of a slot must be added up.
 *
 * @param slotMs the start of the slot on the clock of the facts, a multiple of {@link #SLOT_MS}
 * @param counts {@code due} is negative for requests that are withdrawn, because a sleep of the
 *     machine ended them
 * @param latencies of the answers, from the time at which each request was due
 * @param kind null unless the load is a shop's; the report then covers only this kind
 * @param staleMs how old the data of a replica's answer may have been; null without such an answer
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DueRequests(
    long slotMs,
    RequestPriority priority,
    RequestCounts counts,
    Latencies latencies,
    @Nullable RequestKind kind,
    @Nullable Long staleMs) {
  public static final long SLOT_MS = 250;

  /** The slot that contains this time. */
  public static long slotMsOf(long atMicros) {
    return Math.floorDiv(atMicros, SLOT_MS * 1_000) * SLOT_MS;
  }
}
