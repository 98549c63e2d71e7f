package io.lifeboat.console.application.state.reducer;

import com.google.common.collect.Lists;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.PriorityFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Combines two periods of the gateway's figures: counts are added, other values come from the later
 * period.
 */
final class GatewayFiguresMerger {
  private static final int MAX_REPORTS = 4_096;

  private GatewayFiguresMerger() {}

  static Fact.GatewayFigures merge(Fact.GatewayFigures earlier, Fact.GatewayFigures later) {
    List<ClassFigures> classes =
        Stream.concat(
                later.classes().stream()
                    .map(now ->
                        earlier.classes().stream()
                            .filter(was -> isSameClass(was, now))
                            .findFirst()
                            .map(was -> sum(was, now))
                            .orElse(now)),
                earlier.classes().stream()
                    .filter(
                        was -> later.classes().stream().noneMatch(now -> isSameClass(was, now))))
            .toList();
    List<PriorityFigures> priorities =
        later.priorities().stream()
            .map(now ->
                earlier.priorities().stream()
                    .filter(was -> was.priority() == now.priority())
                    .findFirst()
                    .map(was -> sum(was, now))
                    .orElse(now))
            .toList();
    List<DueRequests> before = earlier.requests();
    List<DueRequests> after = later.requests();
    return new Fact.GatewayFigures(
        earlier.periodMs() + later.periodMs(),
        classes,
        priorities,
        later.breaker(),
        later.inFlight(),
        later.inFlightLimit(),
        earlier.retries() + later.retries(),
        later.retryBudget(),
        before == null || after == null ? null : sum(before, after),
        Stream.concat(Stream.ofNullable(earlier.attempts()), Stream.ofNullable(later.attempts()))
            .reduce(AttemptFigures::plus)
            .orElse(null),
        later.capacity());
  }

  /** Beyond the limit, requests go to the last slot of their class, so that none is lost. */
  private static List<DueRequests> sum(List<DueRequests> earlier, List<DueRequests> later) {
    List<DueRequests> all = new ArrayList<>(earlier);
    for (DueRequests news : later) {
      int place =
          all.size() < MAX_REPORTS
              ? -1
              : Lists.transform(
                      all, each -> each.priority() == news.priority() && each.kind() == news.kind())
                  .lastIndexOf(true);
      if (place < 0) {
        all.add(news);
      } else {
        DueRequests last = all.get(place);
        all.set(
            place,
            new DueRequests(
                last.slotMs(),
                last.priority(),
                last.counts().plus(news.counts()),
                last.latencies().plus(news.latencies()),
                last.kind(),
                news.staleMs() == null ? last.staleMs() : news.staleMs()));
      }
    }
    return all;
  }

  private static boolean isSameClass(ClassFigures one, ClassFigures other) {
    return one.kind() == other.kind() && one.priority() == other.priority();
  }

  private static ClassFigures sum(ClassFigures was, ClassFigures now) {

    return new ClassFigures(
        now.kind(),
        now.priority(),
        was.full() + now.full(),
        was.stale() + now.stale(),
        was.queued() + now.queued(),
        was.refused() + now.refused(),
        was.failed() + now.failed(),
        was.notKnown() + now.notKnown(),
        was.arrived() + now.arrived());
  }

  /** The larger percentile is an upper limit for both periods together. */
  private static PriorityFigures sum(PriorityFigures was, PriorityFigures now) {
    return new PriorityFigures(
        now.priority(),
        now.waiting(),
        was.answered() + now.answered(),
        Math.max(was.p99Micros(), now.p99Micros()));
  }
}
