package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.concurrent.SamplingPace;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.storage.keyvalue.DigestVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Reports the members' {@code hashkv}. A hash covers all revisions since the last compaction, so
 * two can be compared only if both the revision and the compaction are the same.
 */
final class HashSampler {
  private static final Logger LOG = LoggerFactory.getLogger(HashSampler.class);
  private static final long ANSWER_MS = 2_000;
  private static final long ARRIVAL_MS = 2_000;
  private static final long RETRY_MS = 50;

  private final Supplier<List<EtcdMember>> running;
  private final Map<EtcdMember, Hash> reported = new HashMap<>();
  private final MemberList list;
  private final Supplier<NodeSet> wrong;
  private final FactSink facts;
  private List<List<NodeId>> reportedGroups = List.of();

  /** A new process starts without a verdict, so its difference is reported again. */
  private Set<EtcdMember> comparedProcesses = Set.of();

  private Position position = Position.NONE;
  private @Nullable Long compaction;
  private Position next = Position.NONE;
  private long notBeforeNanos = System.nanoTime();

  /**
   * @param compaction null for a member that lacks the revision, so that it differs in any case
   */
  private record Hash(String digest, @Nullable Long compaction) {}

  /** A member had this revision, and had committed no more than this index then. */
  private record Position(long revision, long index, @Nullable EtcdMember member) {
    static final Position NONE = new Position(0, 0, null);

    boolean isReachedBy(EtcdMember other) {
      return revision > 0
          && other
              .monitor
              .lastStatus()
              .filter(now -> now.revision() >= revision || isApplied(now))
              .isPresent();
    }

    /** After a restore the index means something else, and the member has ended by then. */
    private boolean isApplied(MemberStatus now) {
      return member != null && !member.hasEnded() && now.appliedIndex() >= index;
    }
  }

  HashSampler(
      Supplier<List<EtcdMember>> running,
      MemberList list,
      Supplier<NodeSet> wrong,
      FactSink facts) {
    this.wrong = wrong;
    this.list = list;
    this.facts = facts;
    this.running = running;
  }

  /** Hashes at the revision that the previous call chose, which all healthy members have by now. */
  void sample() {
    long startNanos = System.nanoTime();
    if (startNanos - notBeforeNanos < 0) {
      return;
    }
    boolean isIdle = next.revision == position.revision;
    if (!isIdle) {
      compaction = null;
      reported.clear();
    }
    position = next;
    reported.keySet().removeIf(EtcdMember::hasEnded);
    List<Long> answerMicros = new ArrayList<>();
    for (EtcdMember member : running.get()) {
      long askedNanos = System.nanoTime();
      Hash hash = ask(member, position);
      if (reportSize(member, isIdle ? null : hash)) {
        answerMicros.add(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - askedNanos));
      }
      if (hash != null
          && !hash.equals(reported.get(member))
          && (compaction == null
              || hash.compaction == null
              || compaction.equals(hash.compaction))) {
        compaction = compaction == null ? hash.compaction : compaction;
        reported.put(member, hash);
        member.monitor.offer(new Fact.ReplicaDigest(member.node, position.revision, hash.digest));
      }
    }
    reportVerdict();
    next = latestPosition();
    notBeforeNanos =
        startNanos + TimeUnit.MICROSECONDS.toNanos(SamplingPace.intervalMicros(answerMicros));
  }

  /** From the first difference on, also one of an earlier run, reports which members agree. */
  private void reportVerdict() {
    Map<NodeId, String> hashes = new TreeMap<>();
    reported.forEach((member, hash) -> hashes.put(member.node, hash.digest));
    if (hashes.size() < running.get().size()) {
      return;
    }
    DigestVerdict verdict = judge(hashes);
    List<List<NodeId>> groups = verdict.groups().stream().map(DigestGroup::nodes).toList();
    if (groups.equals(reportedGroups) && comparedProcesses.equals(reported.keySet())) {
      return;
    }
    comparedProcesses = Set.copyOf(reported.keySet());
    if (verdict.kind() == DigestVerdict.Kind.DIFFER) {
      reportedGroups = groups;
      offer(new Fact.ReplicasDiffer(position.revision, verdict.groups(), verdict.suspects()));
    } else if (verdict.kind() == DigestVerdict.Kind.AGREE
        && !(reportedGroups.isEmpty() && wrong.get().isEmpty())) {
      reportedGroups = groups;
      DigestGroup all = verdict.groups().getFirst();
      offer(new Fact.ReplicasAgree(position.revision, all.digest(), all.nodes()));
    }
  }

  /** A member that has never started has no data, and a learner has a copy of the leader's. */
  private DigestVerdict judge(Map<NodeId, String> hashes) {
    List<MemberList.Entry> started =
        list.entries().orElse(List.of()).stream()
            .filter(entry -> !entry.name().isEmpty() || hashes.containsKey(entry.node()))
            .toList();
    return DigestVerdict.of(
        hashes,
        Math.max(started.size(), hashes.size()),
        started.stream()
            .filter(MemberList.Entry::learner)
            .map(MemberList.Entry::node)
            .collect(Collectors.toSet()));
  }

  private void offer(Fact fact) {
    facts.offer(FactRecord.CONDUCTOR, fact);
  }

  /**
   * Only a hash names the last compaction. For the compacted revision itself, etcd has none or one
   * from before, so without a new revision this asks for the latest.
   *
   * @return whether the member has answered
   */
  private static boolean reportSize(EtcdMember member, @Nullable Hash hash) {
    MemberStatus status = member.monitor.lastStatus().orElse(null);
    try {
      Long compacted = status == null ? null : (hash == null ? ask(member, 0) : hash).compaction;
      if (status != null && compacted != null) {
        member.monitor.offerIfNew(
            new Fact.StoreMeasured(
                member.node, status.storeBytes(), member.quotaBytes, Math.max(0, compacted)));
        return true;
      }
    } catch (IOException e) {
      LOG.debug("{} has no hash: {}", member.node, e.toString());
    }
    return false;
  }

  /** Hashes at the latest revision, and waits a little for members that lack it. It blocks. */
  ExternalCluster.Hashes hashAll() {
    Position latest = latestPosition();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ARRIVAL_MS);
    while (!running.get().stream().allMatch(latest::isReachedBy)
        && System.nanoTime() - deadline < 0) {
      Polling.pause(RETRY_MS);
    }
    Map<Long, Map<NodeId, String>> byCompaction = new HashMap<>();
    Map<NodeId, String> compared = new TreeMap<>();
    for (EtcdMember member : running.get()) {
      Hash hash = ask(member, latest);
      if (hash != null) {
        (hash.compaction == null
                ? compared
                : byCompaction.computeIfAbsent(hash.compaction, _ -> new TreeMap<>()))
            .put(member.node, hash.digest);
      }
    }
    byCompaction.values().stream()
        .max(Comparator.comparingInt(Map::size))
        .ifPresent(compared::putAll);
    return new ExternalCluster.Hashes(latest.revision, judge(compared));
  }

  private Position latestPosition() {
    return running.get().stream()
        .flatMap(member ->
            member
                .monitor
                .lastStatus()
                .map(now -> new Position(now.revision(), now.commitIndex(), member))
                .stream())
        .max(Comparator.comparingLong(Position::revision))
        .orElse(Position.NONE);
  }

  /**
   * A member that has applied the same entries and still lacks the revision holds other data, as
   * after a restore from an older snapshot. Its hash is then that of all it has.
   */
  private static @Nullable Hash ask(EtcdMember member, Position at) {
    if (!at.isReachedBy(member)) {
      return null;
    }
    try {
      try {
        return ask(member, at.revision);
      } catch (EtcdApi.ErrorAnswer e) {
        if (!e.says("future revision")) {
          throw e;
        }
        return new Hash(ask(member, 0).digest, null);
      }
    } catch (IOException e) {
      LOG.debug("{} has no hash at revision {}: {}", member.node, at.revision, e.toString());
      return null;
    }
  }

  /** The gateway of 3.4 lacks this call, so it asks as a peer does in its corruption check. */
  private static Hash ask(EtcdMember member, long revision) throws IOException {
    JsonNode answer =
        member.api.getAsPeer("members/hashkv", Map.of("revision", revision), ANSWER_MS);
    return new Hash(
        HexFormat.of().toHexDigits((int) EtcdApi.number(answer.path("hash"))),
        EtcdApi.number(answer.path("compact_revision")));
  }
}
