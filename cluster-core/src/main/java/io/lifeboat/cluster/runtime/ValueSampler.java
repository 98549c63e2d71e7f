package io.lifeboat.cluster.runtime;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.concurrent.SamplingPace;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports a bounded number of keys from every replica at one index: those that differed, those used
 * by hand or written from outside, those searched for, and the first ones. Runs on the conductor's
 * thread.
 */
final class ValueSampler {
  private static final int MAX_PINNED = 6;
  private static final long ANSWER_MS = 1_000;

  private final ClusterContext context;
  private final String loadPrefix;
  private final Frontier frontier = new Frontier();
  private final SequencedSet<String> differing = new LinkedHashSet<>();
  private final SequencedSet<String> usedByHand = new LinkedHashSet<>();

  /** Guarded by itself. Apart from the others, so that a busy client cannot displace them. */
  private final SequencedSet<String> writtenOutside = new LinkedHashSet<>();

  /** A replica that does not answer is asked only once. */
  private final Map<Replica, CompletableFuture<Excerpt>> asked = new HashMap<>();

  private List<String> listed = List.of();
  private String search = "";
  private String listedSearch = "";
  private long notBeforeMicros;
  private Fact.@Nullable ValuesSampled reported;

  /**
   * @param loadPrefix the start of the load's keys, which a search may leave out
   */
  ValueSampler(ClusterContext context, String loadPrefix) {
    this.context = context;
    this.loadPrefix = loadPrefix;
  }

  /** Callable from any thread. */
  void onFact(Fact fact) {
    if (fact instanceof Fact.KeysDiffer differ) {
      context.run(
          () -> differ.differences().reversed().forEach(each -> pin(differing, each.key())));
    } else if (fact instanceof Fact.DamageFound found
        && found.findings().getFirst().part() == FilePart.STATE) {
      context.run(() -> pin(differing, found.findings().getFirst().file()));
    }
  }

  void onUsedByHand(String key) {
    pin(usedByHand, key);
  }

  /** Callable from any thread. */
  void onWrittenOutside(String key) {
    synchronized (writtenOutside) {
      pin(writtenOutside, key);
    }
  }

  private List<String> outsideKeys() {
    synchronized (writtenOutside) {
      return List.copyOf(writtenOutside);
    }
  }

  private static void pin(SequencedSet<String> keys, String key) {
    if (key.length() <= Excerpt.MAX_KEY_CHARS) {
      keys.addFirst(key);
    }
    if (keys.size() > MAX_PINNED) {
      keys.removeLast();
    }
  }

  CompletableFuture<Outcome> find(String prefix) {
    if (prefix.length() > Excerpt.MAX_KEY_CHARS) {
      return Outcomes.fail(
          FailReason.BAD_ARGUMENT, Explanation.SEARCH_TOO_LONG, Excerpt.MAX_KEY_CHARS);
    }
    search = prefix;
    return Outcomes.ok();
  }

  /** Call this about twice a second. */
  void sample() {
    long began = context.facts.nowMicros();
    if (began < notBeforeMicros) {
      return;
    }
    notBeforeMicros = Long.MAX_VALUE;
    List<Replica> replicas = context.replicas();
    asked
        .entrySet()
        .removeIf(each -> each.getValue().isDone() || !replicas.contains(each.getKey()));
    long index =
        frontier.advance(replicas.stream().map(each -> each.probe().excerptIndex()).toList());
    String searched = search;
    List<String> prefixes =
        searched.isEmpty() ? List.of("") : List.of("", searched, loadPrefix + searched);
    List<String> keys =
        Stream.of(differing, usedByHand, outsideKeys(), listed)
            .flatMap(Collection::stream)
            .distinct()
            .toList();
    Map<NodeId, CompletableFuture<Excerpt>> answers = new TreeMap<>();
    Collection<Long> answerMicros = new ConcurrentLinkedQueue<>();
    for (Replica replica : replicas) {
      if (!asked.containsKey(replica)) {
        long reached = Math.min(index, replica.probe().excerptIndex());
        long askedMicros = context.facts.nowMicros();
        CompletableFuture<Excerpt> answer =
            replica
                .probe()
                .excerpt(new Excerpt.Query(reached, keys, prefixes, ""))
                .thenApply(excerpt -> {
                  answerMicros.add(context.facts.nowMicros() - askedMicros);
                  return excerpt;
                });
        asked.put(replica, answer);
        answers.put(replica.node(), answer);
      }
    }
    context
        .environment
        .completeOnTimeout(
            Futures.allOf(answers.values().stream()), null, Duration.ofMillis(ANSWER_MS))
        .whenCompleteAsync(
            (done, error) -> {
              answers.values().removeIf(answer -> answer.state() != Future.State.SUCCESS);
              notBeforeMicros = began + SamplingPace.intervalMicros(answerMicros);
              report(index, keys, Maps.transformValues(answers, CompletableFuture::resultNow));
              listedSearch = searched;
            },
            context::run);
  }

  private void report(long index, List<String> keys, Map<NodeId, Excerpt> all) {
    Map<NodeId, Excerpt> usable = Maps.filterValues(all, excerpt -> excerpt.index() <= index);
    Optional<Excerpt> newest =
        usable.values().stream().max(Comparator.comparingLong(Excerpt::index));
    listed = newest.map(Excerpt::listed).orElse(listed);
    Map<Boolean, List<NodeId>> isCurrent =
        usable.entrySet().stream()
            .collect(
                Collectors.partitioningBy(
                    each -> each.getValue().index() == index,
                    Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    var sampled =
        new Fact.ValuesSampled(
            index,
            isCurrent.getOrDefault(true, List.of()),
            isCurrent.getOrDefault(false, List.of()),
            newest.map(Excerpt::keyCount).orElse(0L),
            listedSearch,
            keys.stream()
                .map(key -> group(key, usable))
                .filter(key -> !key.values().isEmpty())
                .toList());
    if (!sampled.equals(reported)) {
      reported = sampled;
      context.publish(sampled, null);
    }
  }

  private static KeySample group(String key, Map<NodeId, Excerpt> excerpts) {
    Map<Versioned, List<NodeId>> holders = new LinkedHashMap<>();
    excerpts.forEach((node, excerpt) -> {
      Versioned held = excerpt.values().get(key);
      if (held != null) {
        holders.computeIfAbsent(held, _ -> new ArrayList<>()).add(node);
      }
    });
    return new KeySample(
        key,
        holders.entrySet().stream()
            .map(each ->
                new KeySample.Held(each.getKey().value(), each.getKey().version(), each.getValue()))
            .toList());
  }
}
