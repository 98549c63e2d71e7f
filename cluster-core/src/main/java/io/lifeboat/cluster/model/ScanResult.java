package io.lifeboat.cluster.model;

import java.util.List;

/**
 * The result of a scan of a node's files. A scan only reads.
 *
 * @param records the number of intact records
 * @param bytes the size of all records whose checksum was computed
 * @param firstIndex the first log index, 0 when there is none
 * @param lastIndex the index of the last intact record
 * @param readableIndex the last index that the engine could read, before the first damage
 * @param snapshotIndex the highest index that an intact and complete snapshot covers, 0 when there
 *     is none
 * @param sealed whether there were stored checksums to compare with
 * @param findings the first problems, in the order of the files
 * @param totalFindings the number of all problems
 */
public record ScanResult(
    ScanVerdict verdict,
    long records,
    long bytes,
    long firstIndex,
    long lastIndex,
    long readableIndex,
    long snapshotIndex,
    double durationMs,
    boolean sealed,
    List<SegmentSummary> segments,
    List<Finding> findings,
    long totalFindings) {

  public ScanResult {
    segments = List.copyOf(segments);
    findings = List.copyOf(findings);
  }
}
