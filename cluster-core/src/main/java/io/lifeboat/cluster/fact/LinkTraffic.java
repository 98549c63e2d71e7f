package io.lifeboat.cluster.fact;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lifeboat.cluster.model.MessageCounts;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The number of messages on one link since the last count, by kind, and how many were lost: dropped
 * by a fault, refused, or not answered in time. Counts are exact.
 *
 * @param rttMicros mean time from a Raft request between servers to its response, or null without a
 *     response; it includes the work of the other node
 * @param rttMaxMicros the longest of these times, or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LinkTraffic(
    NodeId from,
    NodeId to,
    Map<MessageKind, Long> sent,
    long lost,
    @Nullable Long rttMicros,
    @Nullable Long rttMaxMicros) {
  public LinkTraffic {
    sent = MessageCounts.copyOf(sent);
  }
}
