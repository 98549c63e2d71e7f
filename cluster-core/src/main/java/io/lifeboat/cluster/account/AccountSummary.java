package io.lifeboat.cluster.account;

import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The account of a whole run, as reports store it. The names in JSON never change. */
public record AccountSummary(Row all, Row critical, Row normal, Row batch) {

  /**
   * The requests of one priority, or of all.
   *
   * @param p99Ms counted from the time at which a request was due; null without answers
   */
  public record Row(RequestCounts counts, @Nullable Long p99Ms) {
    static Row of(Requests requests) {
      OptionalLong p99 = requests.latencies().percentileMs(99);
      return new Row(requests.counts(), p99.isPresent() ? Long.valueOf(p99.getAsLong()) : null);
    }
  }

  /** Null if the facts do not say which requests were due. */
  public static @Nullable AccountSummary of(ServiceAccount account) {
    Requests total = account.total();
    if (!account.knowsDueTimes() || total.counts().ended() == 0) {
      return null;
    }
    return of(total);
  }

  /** The summary of a part of a run. */
  public static AccountSummary of(Requests total) {
    return new AccountSummary(
        Row.of(total),
        Row.of(total.only(RequestPriority.CRITICAL)),
        Row.of(total.only(RequestPriority.NORMAL)),
        Row.of(total.only(RequestPriority.BATCH)));
  }
}
