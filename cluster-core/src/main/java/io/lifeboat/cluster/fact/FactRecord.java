package io.lifeboat.cluster.fact;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lifeboat.cluster.command.CommandId;
import org.jspecify.annotations.Nullable;

/**
 * A fact with its sequence number, time, observer and cause.
 *
 * @param sequence 1, 2, 3 … without gaps within a run
 * @param atMicros when it was observed, in microseconds since the run started (monotonic clock)
 * @param observer who observed it: a node ("n3"), "client", or "conductor" for actions from outside
 * @param cause the command that certainly caused it, or null when that is not known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FactRecord(
    long sequence, long atMicros, String observer, @Nullable CommandId cause, Fact fact) {

  public static final String CONDUCTOR = "conductor";
}
