package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** What a test saw of a cluster, and how long it waits for more. */
public final class FactWatch {
  private static final Duration SIMULATED_LIMIT = Duration.ofSeconds(20);

  /** On a busy machine, the start of a node's process alone can take the simulated limit. */
  private static final Duration REAL_LIMIT = Duration.ofMinutes(1);

  private final List<FactRecord> seen = new CopyOnWriteArrayList<>();
  private final Poller poller;

  public FactWatch(Cluster cluster) {
    Duration limit = cluster.config().time() == TimeMode.REAL ? REAL_LIMIT : SIMULATED_LIMIT;
    poller = new Poller(cluster.environment(), limit, Duration.ofMillis(5));
    cluster.subscribe(seen::add);
  }

  public List<FactRecord> seen() {
    return List.copyOf(seen);
  }

  public <F extends Fact> List<F> all(Class<F> kind) {
    return seen.stream().map(FactRecord::fact).filter(kind::isInstance).map(kind::cast).toList();
  }

  public <F extends Fact> F await(Class<F> kind, Predicate<F> which) {
    return poller.untilPresent(
        kind.getSimpleName(), () -> all(kind).stream().filter(which).findFirst());
  }

  public long lastSequence() {
    return seen.isEmpty() ? 0 : seen.getLast().sequence();
  }

  /** The first such fact after that one. */
  public <F extends Fact> F awaitAfter(long sequence, Class<F> kind, Predicate<F> which) {
    return poller.untilPresent(
        kind.getSimpleName(),
        () ->
            seen.stream()
                .filter(record -> record.sequence() > sequence)
                .map(FactRecord::fact)
                .filter(kind::isInstance)
                .map(kind::cast)
                .filter(which)
                .findFirst());
  }

  /** The first such fact after that one; empty if none comes in time. */
  public Optional<FactRecord> pollAfter(long sequence, Predicate<Fact> which, long limitMs) {
    return new Poller(poller.environment(), Duration.ofMillis(limitMs), Duration.ofMillis(10))
        .pollFor(() ->
            seen.stream()
                .filter(record -> record.sequence() > sequence && which.test(record.fact()))
                .findFirst());
  }

  /** A leader of a higher term, once it is ready. */
  public Fact.LeaderReady awaitLeaderAfter(long term) {
    return await(Fact.LeaderReady.class, ready -> ready.term() > term);
  }

  Optional<FactRecord> record(Predicate<Fact> which) {
    return seen.stream().filter(record -> which.test(record.fact())).findFirst();
  }

  public static NodeId otherThan(NodeId node, int size) {
    return NodeId.of(node.number() % size + 1);
  }
}
