package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.RequestCounts;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a closing card, measured on one cluster or more.
 *
 * @param unservedMicros the sum of all times without service
 * @param critical the critical requests of the overloads that a policy has handled
 * @param foundAfterMicros how long it took to find the last wrong value; null without one
 * @param electedAfterMicros the length of the first failover with a quorum; null without one
 * @param lost of the acknowledged writes; null if that is not known for one of the clusters
 */
public record TalkFigures(
    int clusters,
    long unservedMicros,
    RequestCounts requests,
    RequestCounts critical,
    @Nullable Long foundAfterMicros,
    @Nullable Long electedAfterMicros,
    long written,
    @Nullable Long lost) {
  static final TalkFigures NONE =
      new TalkFigures(0, 0, RequestCounts.NONE, RequestCounts.NONE, null, null, 0, 0L);

  TalkFigures plus(TalkFigures later) {
    return new TalkFigures(
        clusters + later.clusters,
        unservedMicros + later.unservedMicros,
        requests.plus(later.requests),
        critical.plus(later.critical),
        later.foundAfterMicros == null ? foundAfterMicros : later.foundAfterMicros,
        electedAfterMicros == null ? later.electedAfterMicros : electedAfterMicros,
        written + later.written,
        lost == null || later.lost == null ? null : Long.valueOf(lost + later.lost));
  }

  /** The share of those critical requests that was served in full; null without any. */
  public @Nullable Double criticalShare() {
    return critical.ended() == 0 ? null : (double) critical.served() / critical.ended();
  }
}
