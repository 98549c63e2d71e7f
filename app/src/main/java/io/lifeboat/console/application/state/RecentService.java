package io.lifeboat.console.application.state;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.DegradationState.GatewaySample;
import java.util.List;
import java.util.OptionalLong;

/**
 * What clients get now. In an outage, requests stay open for seconds before they fail, so one that
 * has waited for a second counts as not served until its answer comes.
 *
 * @param requests those that were due in the last three seconds
 * @param aged those of them that have had a second for their answer
 * @param ended what entered the account in the same time, whenever it was due
 */
public record RecentService(Requests requests, Requests aged, Requests ended) {
  public static final long WINDOW_MICROS = 3_000_000;
  public static final long OVERDUE_MICROS = 1_000_000;

  public static RecentService of(ConsoleState state) {
    List<Requests> ended =
        newsUntil(state, state.nowMicros()).stream()
            .flatMap(each -> ServiceAccount.requestsOf(each.figures(), each.atMicros()))
            .toList();
    return of(state.client().account(), Requests.sum(ended), state.nowMicros());
  }

  private static RecentService of(ServiceAccount account, Requests ended, long nowMicros) {
    long from = nowMicros - WINDOW_MICROS;
    // Age counts up to the newest slot, so that a late report makes no request overdue.
    long reported = account.slots().isEmpty() ? from : account.slots().getLast().fromMicros();
    return new RecentService(
        account.between(from, nowMicros + ServiceAccount.SLOT_MICROS),
        account.between(from, Math.min(nowMicros, reported) - OVERDUE_MICROS),
        ended);
  }

  /**
   * As it was known at a moment of the last minute. Later outcomes may be due to what happened
   * then.
   */
  static RecentService at(ConsoleState state, long micros) {
    ServiceAccount news = ServiceAccount.EMPTY;
    for (GatewaySample each : newsUntil(state, micros)) {
      news = news.next(each.figures(), each.atMicros());
    }
    return of(news, news.total(), micros);
  }

  private static List<GatewaySample> newsUntil(ConsoleState state, long nowMicros) {
    return state.degradation().gateway().since(nowMicros - WINDOW_MICROS).stream()
        .filter(each -> each.atMicros() <= nowMicros)
        .toList();
  }

  /**
   * The time from the previous slot to this one. The lightest load has a request every second, so a
   * longer gap is a pause of the machine or of the load, and counts as one second.
   */
  public static long stepMicros(List<ServiceAccount.Slot> slots, int place) {
    return place == 0
        ? ServiceAccount.SLOT_MICROS
        : Math.min(1_000_000, slots.get(place).fromMicros() - slots.get(place - 1).fromMicros());
  }

  public RecentService only(RequestPriority priority) {
    return new RecentService(requests.only(priority), aged.only(priority), ended.only(priority));
  }

  public RecentService only(ShopRequest request) {
    return new RecentService(requests.only(request), aged.only(request), ended.only(request));
  }

  public RequestCounts counts() {
    return requests.counts();
  }

  /** The requests that have waited for over a second, and have no outcome yet. */
  public long overdue() {
    return aged.counts().open();
  }

  /** The requests that have an outcome or are overdue; 0 without a load. */
  public long judged() {
    return counts().ended() + overdue();
  }

  /** The requests that were not served or are overdue. */
  public long missed() {
    return counts().notServed() + overdue();
  }

  /** Behind a long queue, all recent requests are overdue although older ones are answered. */
  public boolean isBehind() {
    return overdue() > 0 && p99Ms().orElse(0) * 1_000 > OVERDUE_MICROS;
  }

  /** The answered share, rounded down; NaN without requests. */
  public double servedPercent() {
    return isBehind() ? Math.floor(ended.counts().answeredPercent()) : answeredPercent();
  }

  /** The same without the late answers to older requests. */
  public double answeredPercent() {
    return Math.floor(100.0 * counts().answered() / judged());
  }

  /** Empty without answers, and in older recordings. */
  public OptionalLong p99Ms() {
    return ended.latencies().percentileMs(99);
  }
}
