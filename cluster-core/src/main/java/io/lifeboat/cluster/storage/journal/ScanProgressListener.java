package io.lifeboat.cluster.storage.journal;

/**
 * Receives the progress of a scan every few MiB, on the scanning thread. It may wait to slow the
 * scan down, or throw {@link java.util.concurrent.CancellationException} to end it.
 */
@FunctionalInterface
public interface ScanProgressListener {
  ScanProgressListener NONE = (bytes, ofBytes, records) -> {};

  /**
   * Reports the progress.
   *
   * @param bytes how much of the journal was scanned
   * @param ofBytes the size of the journal's files, including unused space
   */
  void onProgress(long bytes, long ofBytes, long records);
}
