package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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

  /** Hashing a large store takes long, and may use one part in this many of the time. */
  private static final int TIME_SHARE = 10;

  private final Supplier<List<EtcdMember>> running;
  private final Set<EtcdMember> reported = new HashSet<>();
  private long revision;
  private @Nullable Long compaction;
  private long nextRevision;
  private long notBeforeNanos = System.nanoTime();

  private record Hash(String digest, long compaction) {}

  HashSampler(Supplier<List<EtcdMember>> running) {
    this.running = running;
  }

  /** Hashes at the latest revision of the previous call, which all healthy members have by now. */
  void sample() {
    long startNanos = System.nanoTime();
    if (startNanos - notBeforeNanos < 0) {
      return;
    }
    if (nextRevision != revision) {
      revision = nextRevision;
      compaction = null;
      reported.clear();
    }
    reported.removeIf(EtcdMember::hasEnded);
    for (EtcdMember member : running.get()) {
      Hash hash =
          revision > 0 && revisionOf(member) >= revision && !reported.contains(member)
              ? ask(member, revision)
              : null;
      if (hash != null && (compaction == null || compaction == hash.compaction)) {
        compaction = hash.compaction;
        reported.add(member);
        member.monitor.offer(new Fact.ReplicaDigest(member.node, revision, hash.digest));
      }
    }
    nextRevision = latestRevision();
    notBeforeNanos =
        startNanos
            + Math.min(
                (System.nanoTime() - startNanos) * TIME_SHARE,
                TimeUnit.SECONDS.toNanos(TIME_SHARE));
  }

  /** Hashes at the latest revision, and waits a little for members that lack it. It blocks. */
  ExternalCluster.Hashes hashAll() {
    long latest = latestRevision();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ARRIVAL_MS);
    while (running.get().stream().anyMatch(member -> revisionOf(member) < latest)
        && System.nanoTime() - deadline < 0) {
      Polling.pause(RETRY_MS);
    }
    Map<Long, Map<NodeId, String>> byCompaction = new HashMap<>();
    for (EtcdMember member : running.get()) {
      Hash hash = latest > 0 && revisionOf(member) >= latest ? ask(member, latest) : null;
      if (hash != null) {
        byCompaction
            .computeIfAbsent(hash.compaction, _ -> new TreeMap<>())
            .put(member.node, hash.digest);
      }
    }
    return new ExternalCluster.Hashes(
        latest,
        byCompaction.values().stream().max(Comparator.comparingInt(Map::size)).orElse(Map.of()));
  }

  private long latestRevision() {
    return running.get().stream().mapToLong(HashSampler::revisionOf).max().orElse(0);
  }

  private static long revisionOf(EtcdMember member) {
    return member.monitor.lastStatus().map(MemberStatus::revision).orElse(0L);
  }

  /** The gateway of 3.4 lacks this call, so it asks as a peer does in its corruption check. */
  private static @Nullable Hash ask(EtcdMember member, long at) {
    try {
      JsonNode answer = member.api.getAsPeer("members/hashkv", Map.of("revision", at), ANSWER_MS);
      return new Hash(
          HexFormat.of().toHexDigits((int) EtcdApi.number(answer.path("hash"))),
          EtcdApi.number(answer.path("compact_revision")));
    } catch (IOException e) {
      LOG.debug("{} has no hash at revision {}: {}", member.node, at, e.toString());
      return null;
    }
  }
}
