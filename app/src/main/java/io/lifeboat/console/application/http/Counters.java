package io.lifeboat.console.application.http;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * What a cluster has counted since the port began to follow it. The user's cluster comes back after
 * a drill, and Prometheus would take its earlier totals for new requests.
 */
final class Counters {
  private final LeaderChangeCounter leaderChanges = new LeaderChangeCounter();
  private final long earlierLeaderChanges;
  private final Requests earlier;

  Counters(ConsoleState start) {
    earlierLeaderChanges = leaderChanges.count(start.timeline());
    earlier = total(start);
  }

  long leaderChanges(ConsoleState now) {
    return leaderChanges.count(now.timeline()) - earlierLeaderChanges;
  }

  long requests(ConsoleState now, RequestPriority priority, ToLongFunction<RequestCounts> outcome) {
    return outcome.applyAsLong(total(now).only(priority).counts())
        - outcome.applyAsLong(earlier.only(priority).counts());
  }

  Latencies latencies(ConsoleState now, RequestPriority priority) {
    Map<Long, Long> ms = new HashMap<>(total(now).only(priority).latencies().ms());
    earlier.only(priority).latencies().ms().forEach((bucket, n) -> ms.merge(bucket, -n, Long::sum));
    return new Latencies(ms);
  }

  private static Requests total(ConsoleState state) {
    return state.client().account().total();
  }
}
