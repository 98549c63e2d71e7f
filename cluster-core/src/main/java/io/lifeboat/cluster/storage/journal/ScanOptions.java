package io.lifeboat.cluster.storage.journal;

/**
 * Options for the scan of a node's files.
 *
 * @param upTo the last index to scan; for a running node the last one that is certainly written,
 *     because later records change
 * @param running whether an engine may be writing, so that the end of the log is not checked
 * @param longestEntry the longest entry that the engine accepts, in bytes; it treats longer ones as
 *     the end of the log
 * @param maxFindings how many problems are listed; all are counted
 */
public record ScanOptions(
    long upTo, boolean running, int longestEntry, int maxFindings, ScanProgressListener progress) {
  private static final int LONGEST_ENTRY = 64 * 1024;
  private static final int MAX_FINDINGS = 100;

  /** Scans all files of a stopped node. */
  public static ScanOptions forStoppedNode() {
    return new ScanOptions(
        Long.MAX_VALUE, false, LONGEST_ENTRY, MAX_FINDINGS, ScanProgressListener.NONE);
  }

  /** Scans the files of a running node, up to an index that is certainly written. */
  public static ScanOptions running(long upTo) {
    return new ScanOptions(upTo, true, LONGEST_ENTRY, MAX_FINDINGS, ScanProgressListener.NONE);
  }

  public ScanOptions withProgress(ScanProgressListener next) {
    return new ScanOptions(upTo, running, longestEntry, maxFindings, next);
  }
}
