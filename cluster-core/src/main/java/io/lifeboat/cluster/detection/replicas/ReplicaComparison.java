package io.lifeboat.cluster.detection.replicas;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.storage.keyvalue.DigestVerdict;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares the states of the running replicas at one index: on demand, as soon as a scrub of their
 * memory or their running digests give a reason, after every {@value #EVERY_ENTRIES} entries, and
 * every {@value #EVERY_MS} ms. The state of a replica that does not reach the index in time is not
 * known; it does not count as different. Runs on the conductor's thread.
 */
public final class ReplicaComparison {
  static final int EVERY_ENTRIES = 1_000;
  static final long EVERY_MS = 30_000;

  /** What routine comparisons read of each replica on average: 500 usual entries a second. */
  private static final long CHARACTERS_PER_MS = 64;

  /** The shortest pause between comparisons, because recomputing a digest takes time. */
  private static final long NOT_MORE_OFTEN_THAN_MS = 1_000;

  /** A returning member or a new write can end a dispute at any time. */
  private static final long WHILE_DISPUTED_MS = 2_000;

  private static final int MAX_KEYS_REPORTED = 50;
  private static final int MAX_PAIRS_REPORTED = 6;

  private final ClusterContext context;
  private final DigestBarrier barrier;
  private final DamagedReplicas damaged;
  private final ReplicaArbiter arbiter;
  private final Predicate<SwitchName> isOn;
  private CompletableFuture<?> underWay = CompletableFuture.completedFuture(null);
  private long lastIndex;
  private long lastMicros;
  private long lastCost;
  private final Executor digestExecutor;
  private CompletableFuture<?> scrubbed = CompletableFuture.completedFuture(null);

  /** The replicas that the last comparison saw, and those that were suspicious at its start. */
  private List<Replica> compared = List.of();

  private List<Symptom> wereSuspicious = List.of();

  /** The difference that was reported last, or null when the replicas have agreed since. */
  private @Nullable ReportedDifference reported;

  public ReplicaComparison(
      ClusterContext context,
      DigestBarrier barrier,
      DamagedReplicas damaged,
      ReplicaArbiter arbiter,
      Executor digestExecutor,
      Predicate<SwitchName> isOn) {
    this.context = context;
    this.barrier = barrier;
    this.damaged = damaged;
    this.arbiter = arbiter;
    this.isOn = isOn;
    this.digestExecutor = digestExecutor;
  }

  /**
   * Identifies a difference without its index and digests, which change while it persists. A new
   * process starts without a verdict, so its difference is a new one.
   */
  private record ReportedDifference(
      List<List<NodeId>> groups,
      List<NodeId> suspects,
      List<List<String>> keys,
      List<Replica> processes) {}

  /** The keys that differ between two replicas. */
  private record PairDifference(
      NodeId node, NodeId reference, KeyDifferences differences, int keys) {
    Fact.KeysDiffer asFact(long index) {
      return new Fact.KeysDiffer(
          node,
          reference,
          index,
          differences.differences().stream().limit(MAX_KEYS_REPORTED).toList(),
          differences.differences().size(),
          differences.compared(),
          keys);
    }
  }

  /** Call this a few times a second. */
  public void tick() {
    List<Replica> replicas = context.replicas();
    if (isOn.test(SwitchName.SCRUBBING) && scrubbed.isDone()) {
      scrubbed =
          CompletableFuture.runAsync(
              () -> replicas.forEach(each -> each.probe().scrub()), digestExecutor);
    }
    boolean possible = replicas.size() > 1 && context.leader().isPresent();
    if (!isOn.test(SwitchName.SCRUBBING) || !underWay.isDone() || !possible) {
      return;
    }
    long applied = replicas.stream().mapToLong(each -> each.probe().lastIndex()).max().orElse(0);
    long sinceMs = (context.facts.nowMicros() - lastMicros) / 1_000;
    boolean due =
        isRoutineDue(sinceMs, applied - lastIndex, lastCost)
            || (sinceMs >= WHILE_DISPUTED_MS && !arbiter.disputed().isEmpty())
            || isVerdictOutdated(replicas);
    if (applied > 0 && sinceMs >= NOT_MORE_OFTEN_THAN_MS && due) {
      lastIndex = applied;
      startComparison(null);
    }
  }

  /** The survivor's log may end before the index that was compared last. */
  public void onQuorumRecovered() {
    lastIndex = 0;
  }

  /** A restore replaces what the replicas differed on. Callable from any thread. */
  public void onFact(Fact fact) {
    if (fact instanceof Fact.BackupRestored) {
      arbiter.onBackupRestored();
      context.run(() -> {
        if (reported != null) {
          var _ = compare(null);
        }
      });
    }
  }

  /** A larger store is compared less often, so that the cost per second stays the same. */
  static boolean isRoutineDue(long sinceMs, long newEntries, long cost) {
    return sinceMs >= cost / CHARACTERS_PER_MS
        && (sinceMs >= EVERY_MS || newEntries >= EVERY_ENTRIES);
  }

  /** Whether a symptom came or went, or a repaired or returning replica can settle a difference. */
  private boolean isVerdictOutdated(List<Replica> replicas) {
    return !suspicious(replicas).equals(wereSuspicious)
        || ((reported != null || !wereSuspicious.isEmpty() || !arbiter.outvoted().isEmpty())
            && replicas.stream()
                .anyMatch(
                    each -> !compared.contains(each) && each.probe().lastIndex() >= lastIndex));
  }

  private record Symptom(Replica replica, boolean isCorrupted, long contradictions) {}

  private static List<Symptom> suspicious(List<Replica> replicas) {
    return replicas.stream()
        .map(each ->
            new Symptom(
                each,
                each.probe().isCorrupted(),
                replicas.stream().map(Replica::probe).filter(each.probe()::contradicts).count()))
        .filter(each -> each.isCorrupted || each.contradictions > 0)
        .toList();
  }

  public CompletableFuture<Outcome> compare(@Nullable CommandId id) {
    if (underWay.isDone()) {
      return startComparison(id);
    }
    return underWay
        .handleAsync((done, error) -> compare(id), context::run)
        .thenCompose(compared -> compared)
        .exceptionally(error -> new Outcome.Info(Outcomes.reasonOf(error)));
  }

  private CompletableFuture<Outcome> startComparison(@Nullable CommandId cause) {
    lastMicros = context.facts.nowMicros();

    List<Replica> processes = context.replicas();
    wereSuspicious = suspicious(processes);
    CompletableFuture<Outcome> result =
        barrier
            .mark()
            .whenComplete((marked, _) -> Optional.ofNullable(marked).ifPresent(MarkResult::close))
            .handleAsync(
                (marked, error) ->
                    error == null
                        ? publishResult(evaluate(marked, processes), cause)
                        : new Outcome.Info(Outcomes.reasonOf(error)),
                context::run);
    underWay = result;
    return result;
  }

  // Judging

  /** A verdict with the states that it is based on. */
  private record ComparisonResult(
      MarkResult marked, DigestVerdict verdict, List<PairDifference> pairs) {}

  private ComparisonResult evaluate(MarkResult all, List<Replica> processes) {
    // The state of a process that has ended meanwhile says nothing about its successor.
    Map<NodeId, ReplicaTree> states = new TreeMap<>(all.replicas());
    states
        .keySet()
        .retainAll(
            context.replicas().stream().filter(processes::contains).map(Replica::node).toList());
    compared = processes.stream().filter(each -> states.containsKey(each.node())).toList();
    lastCost = states.values().stream().mapToLong(each -> each.summary().cost()).max().orElse(0);
    MarkResult result = all.withOnly(states);
    NodeSet witnesses =
        NodeSet.copyOf(context.topology().voters()).or(NodeSet.copyOf(states.keySet()));
    DigestVerdict verdict = arbiter.judge(states, witnesses.size());
    return new ComparisonResult(result, verdict, comparePairs(result, verdict));
  }

  private static List<PairDifference> comparePairs(MarkResult result, DigestVerdict verdict) {
    List<PairDifference> pairs = new ArrayList<>();
    DigestGroup majority = verdict.majority();
    if (majority != null) {
      NodeId reference = majority.nodes().getFirst();
      verdict.suspects().forEach(suspect -> pairs.add(comparePair(result, suspect, reference)));
      return pairs;
    }
    List<NodeId> one = verdict.groups().stream().map(group -> group.nodes().getFirst()).toList();
    for (int i = 0; i < one.size(); i++) {
      for (int j = i + 1; j < one.size() && pairs.size() < MAX_PAIRS_REPORTED; j++) {
        pairs.add(comparePair(result, one.get(j), one.get(i)));
      }
    }
    return pairs;
  }

  private static PairDifference comparePair(MarkResult result, NodeId node, NodeId reference) {
    ReplicaTree there = result.replica(reference);
    return new PairDifference(
        node,
        reference,
        KeyDifferences.between(result.replica(node), there),
        there.summary().keys());
  }

  // Reporting

  public boolean hasReportedDifference() {
    return reported != null;
  }

  private Outcome publishResult(ComparisonResult judged, @Nullable CommandId cause) {
    MarkResult result = judged.marked;
    DigestVerdict verdict = judged.verdict;
    long index = result.index();
    lastIndex = Math.max(lastIndex, index);
    DigestGroup majority = verdict.majority();
    if (majority != null) {
      majority.nodes().forEach(damaged::markStateIntact);
    }
    return switch (verdict.kind()) {
      case NOT_KNOWN -> inconclusiveOutcome(result);
      case AGREE -> {
        DigestGroup all = verdict.groups().getFirst();
        clearIfResolved(all.nodes());
        context.publish(new Fact.ReplicasAgree(index, all.digest(), all.nodes()), cause);
        Explanation same =
            all.nodes().size() < context.members().size()
                ? Explanation.SAME_STATE_OTHERS_UNKNOWN
                : Explanation.SAME_STATE;
        yield new Outcome.Ok(appendDamageNote(same.of(index, sorted(all.nodes())), result));
      }
      case DIFFER -> {
        publishDifference(judged, cause);
        List<NodeId> suspects = verdict.suspects();
        yield new Outcome.Ok(
            appendDamageNote(
                suspects.isEmpty()
                    ? Explanation.REPLICAS_DIFFER.of(index)
                    : Explanation.DIFFERS_FROM_MAJORITY.of(index, sorted(suspects)),
                result));
      }
    };
  }

  private void publishDifference(ComparisonResult judged, @Nullable CommandId cause) {
    DigestVerdict verdict = judged.verdict;
    ReportedDifference now =
        new ReportedDifference(
            verdict.groups().stream().map(DigestGroup::nodes).toList(),
            verdict.suspects(),
            judged.pairs.stream()
                .map(pair ->
                    pair.differences.differences().stream().map(each -> each.key()).toList())
                .toList(),
            compared);
    if (cause == null && now.equals(reported)) {
      return;
    }
    reported = now;
    long index = judged.marked.index();
    context.publish(new Fact.ReplicasDiffer(index, verdict.groups(), verdict.suspects()), cause);

    judged.pairs.forEach(pair -> context.publish(pair.asFact(index), cause));
  }

  /**
   * Clears the reported difference once all replicas involved agree. It is not enough that the
   * differing replica is silent and the others agree.
   */
  private void clearIfResolved(List<NodeId> agreeing) {
    ReportedDifference before = reported;
    if (before != null) {
      List<NodeId> concerned = before.groups.stream().flatMap(List::stream).toList();
      if (context.members().stream().filter(concerned::contains).allMatch(agreeing::contains)) {
        reported = null;
      }
    }
  }

  private static Outcome inconclusiveOutcome(MarkResult result) {
    if (result.answer() instanceof OperationResult.Fail) {
      return Outcomes.of(result.answer());
    }
    if (result.replicas().isEmpty()) {
      return new Outcome.Info(Explanation.NO_REPLICA_AT_MARK.of());
    }
    return result.absent().isEmpty()
        ? new Outcome.Fail(FailReason.NOTHING_TO_DO, Explanation.ONE_REPLICA_RUNNING.of())
        : new Outcome.Info(Explanation.ONLY_SOME_AT_MARK.of(sorted(result.replicas().keySet())));
  }

  /**
   * If a replica's own digest was wrong, its memory was changed by something other than log
   * entries.
   */
  private static Phrase appendDamageNote(Phrase compared, MarkResult result) {
    List<NodeId> nodes =
        result.replicas().entrySet().stream()
            .filter(each -> each.getValue().summary().digestError() != 0)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return nodes.isEmpty() ? compared : Explanation.MEMORY_CHANGED.of(compared, nodes);
  }

  private static List<NodeId> sorted(Collection<NodeId> nodes) {
    return nodes.stream().sorted().toList();
  }
}
