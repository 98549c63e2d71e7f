package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A scan of a node's files, compared with the state that the node acknowledged before ({@link
 * AcknowledgedState}), to detect missing data. A node that lost an acknowledged entry, its term or
 * its vote must not take part (Raft §5.2, §5.4).
 */
public final class NodeScanner {
  private NodeScanner() {}

  /**
   * Scans the files of a stopped node, before an engine opens them.
   *
   * @param mustHaveLog whether the node took part before, so that an empty folder means lost data
   */
  public static ScanResult scanBeforeStart(
      NodeId node, Path directory, ScanOptions options, boolean mustHaveLog) throws IOException {
    ScanResult scan = JournalScanner.scan(directory, options);
    AcknowledgedState.State reported;
    try {
      Optional<AcknowledgedState.State> kept = AcknowledgedState.read(node, directory);
      if (kept.isEmpty()) {
        return evaluateWithoutAcknowledgedState(node, directory, scan, mustHaveLog);
      }
      reported = withInterruptedChange(node, directory, kept.get());
    } catch (AcknowledgedState.MarkDamagedException e) {
      return withFinding(
          scan, finding(FilePart.SEALS, FindingKind.BAD_SEALS, node + ".mark", null));
    }
    ScanResult judged = withoutRefusedVote(scan, directory, reported);
    // A record that was never acknowledged could still be sent and committed.
    long last = Math.max(reported.acknowledged(), scan.readableIndex());
    judged = verifyRecordChecksums(node, directory, judged, last);
    Optional<Finding> forgotten = findLostEntries(node, judged, reported);
    if (forgotten.isPresent()) {
      judged = withFinding(judged, forgotten.get());
    }
    Optional<Finding> term = termFinding(directory, reported);
    return term.isPresent() && !hasFindingIn(judged, FilePart.VOTE)
        ? withFinding(judged, term.get())
        : judged;
  }

  /**
   * If the process ended while it wrote its term or vote, the engine's file may be ahead of the
   * mark. No message has reported that change yet.
   */
  private static AcknowledgedState.State withInterruptedChange(
      NodeId node, Path directory, AcknowledgedState.State reported) throws IOException {
    Long term = reported.term();
    if (term == null || !AcknowledgedState.wasChangingTerm(node, directory)) {
      return reported;
    }
    TermFiles kept = TermFiles.read(NodeFiles.list(directory));
    String vote = kept.vote();
    boolean isNextStep =
        vote == null ? kept.term() > term : kept.term() == term && reported.vote() == null;
    return isNextStep && !kept.metaIsImpossible()
        ? new AcknowledgedState.State(
            reported.acknowledged(), kept.term(), vote == null ? null : new NodeId(vote))
        : reported;
  }

  /** Compares the records before the first damage with their stored checksums. */
  public static ScanResult verifyRecordChecksums(
      NodeId node, Path directory, ScanResult scan, long upTo) throws IOException {
    ScanResult result = scan;
    for (Finding finding : RecordChecksums.compare(node, directory, upTo, scan.findings())) {
      result = withFinding(result, finding);
    }
    return result;
  }

  /**
   * Evaluates a scan without a stored acknowledged state. An incomplete record may have been
   * acknowledged, so it counts as such.
   */
  private static ScanResult evaluateWithoutAcknowledgedState(
      NodeId node, Path directory, ScanResult scan, boolean mustHaveLog) throws IOException {
    if (scan.verdict() == ScanVerdict.NO_JOURNAL && mustHaveLog) {
      boolean isEmpty = NodeFiles.list(directory).node().isEmpty();
      FindingKind kind = isEmpty ? FindingKind.EMPTY_DISK : FindingKind.MISSING_TAIL;
      return withFinding(scan, finding(FilePart.JOURNAL, kind, node + "-1.log", 1L));
    }
    if (scan.verdict() == ScanVerdict.TORN_TAIL) {
      return withFinding(
          scan,
          finding(
              FilePart.JOURNAL,
              FindingKind.MISSING_TAIL,
              scan.segments().getLast().file(),
              scan.readableIndex() + 1));
    }
    return scan;
  }

  private static Optional<Finding> findLostEntries(
      NodeId node, ScanResult scan, AcknowledgedState.State reported) {
    long has = Math.max(scan.readableIndex(), scan.snapshotIndex());
    if (has >= reported.acknowledged() || scan.verdict() == ScanVerdict.DAMAGED) {
      return Optional.empty();
    }
    String file = scan.segments().isEmpty() ? node + "-1.log" : scan.segments().getLast().file();
    long offset = scan.segments().isEmpty() ? 0 : scan.segments().getLast().bytes();
    return Optional.of(
        new Finding(
            FilePart.JOURNAL,
            FindingKind.MISSING_TAIL,
            file,
            has + 1,
            offset,
            0,
            "last index " + has,
            "last index " + reported.acknowledged() + ": it acknowledged that",
            0));
  }

  /**
   * Whether the engine's file with term and vote differs from what the engine reported. A missing
   * vote is not a problem: the engine forgets its vote within a term, and Lifeboat's own file keeps
   * it.
   */
  public static Optional<Finding> termFinding(Path directory, AcknowledgedState.State reported)
      throws IOException {
    Long term = reported.term();
    NodeFiles files = NodeFiles.list(directory);
    TermFiles kept = TermFiles.read(files);
    if (term == null
        || kept.agreesWith(term, reported.vote())
        || kept.agreesWith(term, null)
        || (!kept.metaExists() && term == 0)) {
      return Optional.empty();
    }
    String expected =
        "term " + term + (reported.vote() == null ? ", no vote" : ", vote for " + reported.vote());
    return Optional.of(kept.asBadVote(files, expected));
  }

  /**
   * The engine's file may name a different candidate than Lifeboat's. In that case the guard
   * rejected a second vote of the engine, and both files are correct.
   */
  private static ScanResult withoutRefusedVote(
      ScanResult scan, Path directory, AcknowledgedState.State reported) throws IOException {
    Long term = reported.term();
    TermFiles kept = TermFiles.read(NodeFiles.list(directory));
    if (term == null || !kept.hasConflictingVotes() || !kept.agreesWith(term, reported.vote())) {
      return scan;
    }
    List<Finding> findings =
        scan.findings().stream()
            .filter(finding ->
                finding.kind() != FindingKind.BAD_VOTE || !kept.describe().equals(finding.stored()))
            .toList();
    int gone = scan.findings().size() - findings.size();
    return withFindings(scan, findings, scan.totalFindings() - gone);
  }

  private static boolean hasFindingIn(ScanResult scan, FilePart part) {
    return scan.findings().stream().anyMatch(finding -> finding.part() == part);
  }

  private static Finding finding(
      FilePart part, FindingKind kind, String file, @Nullable Long index) {
    return new Finding(part, kind, file, index, 0, 0, null, null, 0);
  }

  /** Adds one problem to a result. */
  public static ScanResult withFinding(ScanResult scan, Finding finding) {
    List<Finding> findings = new ArrayList<>(scan.findings());
    findings.add(finding);
    return withFindings(scan, findings, scan.totalFindings() + 1);
  }

  private static ScanResult withFindings(ScanResult scan, List<Finding> findings, long total) {
    ScanVerdict verdict =
        scan.verdict() == ScanVerdict.NO_JOURNAL ? scan.verdict() : ScanVerdict.SOUND;
    for (Finding finding : findings) {
      switch (finding.kind().weight()) {
        case DAMAGE -> verdict = ScanVerdict.DAMAGED;
        case TAIL -> verdict = verdict == ScanVerdict.DAMAGED ? verdict : ScanVerdict.TORN_TAIL;
        case HARMLESS -> {
          // No data is lost.
        }
      }
    }
    return new ScanResult(
        verdict,
        scan.records(),
        scan.bytes(),
        scan.firstIndex(),
        scan.lastIndex(),
        scan.readableIndex(),
        scan.snapshotIndex(),
        scan.durationMs(),
        scan.sealed(),
        scan.segments(),
        findings,
        total);
  }
}
