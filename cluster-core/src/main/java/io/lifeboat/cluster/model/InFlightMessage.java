package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message that a fault delays or holds, or that a step of the clock is about. Other messages
 * arrive within microseconds and are never seen in flight.
 *
 * @param id unique within a run
 * @param answer false for a request, true for a response
 * @param term the Raft term that it contains, or null
 * @param bytes its size without the framing of the transport
 * @param sinceMicros when it was sent, on the clock of the facts
 * @param dueMicros when it will arrive, or null while it is held until released
 * @param faults the faults that delay or hold it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record InFlightMessage(
    long id,
    NodeId from,
    NodeId to,
    MessageKind kind,
    boolean answer,
    @Nullable Long term,
    int bytes,
    long sinceMicros,
    @Nullable Long dueMicros,
    List<String> faults) {

  /** Stands among the faults of a message that a step shows on its link. */
  public static final String HELD_BY_STEP = "step";

  public InFlightMessage {
    faults = List.copyOf(faults);
  }
}
