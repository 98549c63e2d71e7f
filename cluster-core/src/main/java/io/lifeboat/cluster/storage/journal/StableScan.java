package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a scan if a file shrank, or if a compaction or a leader's snapshot removed files
 * meanwhile. Such a scan sees a log without its snapshot, or fails, although nothing is damaged.
 */
public final class StableScan {
  private static final Logger LOG = LoggerFactory.getLogger(StableScan.class);
  private static final int ATTEMPTS = 10;

  private StableScan() {}

  /** One scan. */
  public interface Scan {
    ScanResult run() throws IOException;
  }

  /** Returns a result without damage, or one during which no file shrank or was removed. */
  public static ScanResult of(Path directory, Scan scan) throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      NodeFiles before = NodeFiles.list(directory);
      LogPrefix prefix = LogPrefix.read(directory);
      try {
        ScanResult result = scan.run();
        if (result.verdict() != ScanVerdict.DAMAGED || isUnchanged(before, prefix)) {
          return result;
        }
      } catch (NoSuchFileException e) {
        if (isUnchanged(before, prefix)) {
          throw e;
        }
      } catch (FileShrankException e) {
        LOG.debug("The next attempt judges what is left of the file", e);
      }
    }
    throw new IOException("the files were replaced during every scan");
  }

  /** The names do not suffice: a log that a snapshot replaces starts again with the same name. */
  private static boolean isUnchanged(NodeFiles before, LogPrefix prefix) throws IOException {
    NodeFiles now = NodeFiles.list(before.directory());
    return now.snapshots().equals(before.snapshots())
        && now.segments().containsAll(before.segments())
        && prefix.equals(LogPrefix.read(before.directory()));
  }
}
