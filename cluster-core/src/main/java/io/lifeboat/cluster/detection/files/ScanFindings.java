package io.lifeboat.cluster.detection.files;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import io.lifeboat.cluster.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reports the results of scans as facts, and keeps the known damage. Thread-safe. */
public final class ScanFindings {
  private static final int FINDINGS_TOLD = 20;
  private static final int SEGMENTS_TOLD = 64;
  private static final long PROGRESS_EVERY_MICROS = 200_000;

  private final ClusterContext context;
  private final DamagedReplicas damaged;
  private final Map<NodeId, Damage> known = new ConcurrentHashMap<>();

  /**
   * Damage that is not repaired yet.
   *
   * @param foundMicros when it was found, on the clock of the facts
   */
  public record Damage(ScanResult scan, long foundMicros) {}

  public ScanFindings(ClusterContext context, DamagedReplicas damaged) {
    this.context = context;
    this.damaged = damaged;
  }

  /** Reports the progress of a scan a few times a second. */
  ScanProgressListener progress(NodeId node, ScanOccasion occasion) {
    long[] toldMicros = {context.facts.nowMicros()};
    return (bytes, ofBytes, records) -> {
      long now = context.facts.nowMicros();
      if (now - toldMicros[0] >= PROGRESS_EVERY_MICROS) {
        toldMicros[0] = now;
        context.facts.offer(node.value(), new Fact.ScrubProgress(node, occasion, bytes, ofBytes));
      }
    };
  }

  /** Stores and reports the result of a scan. */
  void publish(NodeId node, ScanOccasion occasion, ScanResult scan, @Nullable CommandId cause) {
    int from = Math.max(0, scan.segments().size() - SEGMENTS_TOLD);
    context.facts.offer(
        node.value(),
        cause,
        new Fact.NodeScrubbed(
            node,
            occasion,
            scan.verdict(),
            scan.totalFindings(),
            scan.records(),
            scan.bytes(),
            scan.firstIndex(),
            scan.lastIndex(),
            scan.snapshotIndex(),
            Math.round(scan.durationMs() * 1_000),
            scan.segments().subList(from, scan.segments().size())));
    if (scan.verdict() != ScanVerdict.DAMAGED) {
      clearDamage(node);
      return;
    }
    damaged.markFilesDamaged(node);
    Damage before = known.get(node);
    if (before != null && before.scan.findings().containsAll(scan.findings())) {
      return;
    }
    known.put(
        node, new Damage(scan, before == null ? context.facts.nowMicros() : before.foundMicros));
    context.facts.offer(
        node.value(),
        cause,
        new Fact.DamageFound(
            node,
            occasion,
            sortBySeverity(scan.findings()).stream().limit(FINDINGS_TOLD).toList(),
            scan.totalFindings()));
  }

  /** The known damage of a node's files. */
  public Optional<Damage> damage(NodeId node) {
    return Optional.ofNullable(known.get(node));
  }

  /** Forgets the damage of a node, because its files are intact or were replaced. */
  public void clearDamage(NodeId node) {
    known.remove(node);
    damaged.markFilesIntact(node);
  }

  /** Why a node with these files is not started, in one sentence. */
  public static Phrase refusalReason(ScanResult scan) {
    if (scan.findings().isEmpty()) {
      return Explanation.FILES_DAMAGED.of();
    }
    if (scan.findings().getFirst().kind() == FindingKind.EMPTY_DISK) {
      return Explanation.EMPTY_DISK.of(); // no files are left to be kept
    }
    Phrase first = describe(sortBySeverity(scan.findings()).getFirst());
    return scan.totalFindings() > 1
        ? Explanation.FILES_LEFT_WITH_FINDINGS.of(first, scan.totalFindings())
        : Explanation.FILES_LEFT.of(first);
  }

  static List<Finding> sortBySeverity(List<Finding> findings) {
    return findings.stream()
        .sorted(Comparator.comparing((Finding each) -> each.kind().weight()).reversed())
        .toList();
  }

  /** One finding, as part of a sentence. */
  public static Phrase describe(Finding finding) {
    if (finding.kind() == FindingKind.CHANGED_VALUE) {
      return Explanation.CHANGED_VALUE.of(finding.file());
    }
    if (finding.kind() == FindingKind.EMPTY_DISK) {
      return Explanation.EMPTY_DISK.of();
    }
    Long index = finding.index();
    Object where = index == null ? finding.file() : Explanation.AT_INDEX.of(finding.file(), index);
    Phrase damage =
        finding.file().equals(DataDirectory.PAXOS_LOG) && finding.kind() != FindingKind.MISSING_TAIL
            ? Explanation.PAXOS_FILE_DAMAGED.of(where, finding.offset())
            : explanation(finding.kind()).of(where);
    return finding.hidden() > 0 ? Explanation.RECORDS_BEHIND.of(damage, finding.hidden()) : damage;
  }

  private static Explanation explanation(FindingKind kind) {
    return switch (kind) {
      case CORRUPT_RECORD -> Explanation.CORRUPT_RECORD;
      case TORN_TAIL -> Explanation.TORN_TAIL;
      case BAD_SEGMENT_HEADER -> Explanation.BAD_SEGMENT_HEADER;
      case MISSING_SEGMENT -> Explanation.MISSING_SEGMENT;
      case MISSING_PREFIX -> Explanation.MISSING_PREFIX;
      case MISSING_TAIL -> Explanation.MISSING_TAIL;
      case BAD_SNAPSHOT -> Explanation.BAD_SNAPSHOT;
      case INCOMPLETE_SNAPSHOT -> Explanation.INCOMPLETE_SNAPSHOT;
      case BAD_VOTE -> Explanation.BAD_VOTE;
      case LOST_VOTE -> Explanation.LOST_VOTE;
      case BAD_CONFIGURATION -> Explanation.BAD_CONFIGURATION;
      case CHANGED_SINCE_SEALED -> Explanation.CHANGED_SINCE_STOP;
      case CHANGED_VALUE -> Explanation.CHANGED_VALUE;
      case EMPTY_DISK -> Explanation.EMPTY_DISK;
      case BAD_SEALS -> Explanation.BAD_CHECKSUMS;
    };
  }
}
