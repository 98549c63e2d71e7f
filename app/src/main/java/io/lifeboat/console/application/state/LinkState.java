package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.MessageCounts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a link.
 *
 * @param cut whether all messages are lost
 * @param disturbances the effects of active faults, except cuts
 * @param last messages in the last counting period
 * @param total messages since the start of the run
 * @param lostLast lost messages in the last period
 * @param rttMicros mean time from a Raft request to its response in the last period, including the
 *     work of the other node; null when there was no response, which does not mean fast
 * @param rttMaxMicros the longest of these times, or null
 */
public record LinkState(
    Link link,
    boolean cut,
    List<LinkDisturbance> disturbances,
    MessageCounts last,
    MessageCounts total,
    long lostLast,
    @Nullable Long rttMicros,
    @Nullable Long rttMaxMicros) {
  public LinkState {
    disturbances = List.copyOf(disturbances);
  }

  public static LinkState empty(Link link) {
    return new LinkState(
        link, false, List.of(), MessageCounts.NONE, MessageCounts.NONE, 0, null, null);
  }

  /** Whether the link has no faults. */
  public boolean isHealthy() {
    return !cut && disturbances.isEmpty();
  }

  public LinkState withFaults(boolean isCut, List<LinkDisturbance> effects) {
    return new LinkState(link, isCut, effects, last, total, lostLast, rttMicros, rttMaxMicros);
  }

  /** The link after another counting period. */
  public LinkState plusPeriod(
      MessageCounts sent, long lost, @Nullable Long rtt, @Nullable Long rttMax) {
    return new LinkState(link, cut, disturbances, sent, total.plus(sent), lost, rtt, rttMax);
  }
}
