package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.storage.journal.JournalScanner;
import io.lifeboat.cluster.storage.journal.RecordAccess;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.StoredChecksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's log as a source of records for one repair. Each record has a checksum, so it counts
 * even if the member is down or other records are damaged. Not thread-safe.
 */
final class PeerLog {
  private final Path directory;
  private final long reportedCommitIndex;
  private @Nullable List<Finding> findings;

  /**
   * @param reportedCommitIndex 0 for a member without a process
   */
  PeerLog(Path directory, long reportedCommitIndex) {
    this.directory = directory;
    this.reportedCommitIndex = reportedCommitIndex;
  }

  /** The intact records at this index that equal one which its holder knows to be committed. */
  static List<ByteBuffer> committedCopies(List<PeerLog> peers, long index) {
    List<ByteBuffer> copies = new ArrayList<>();
    List<ByteBuffer> committed = new ArrayList<>();
    for (PeerLog peer : peers) {
      ByteBuffer content = peer.read(index);
      if (content != null) {
        copies.add(content);
        if (index <= peer.reportedCommitIndex || index <= storedCommitIndex(peer.directory)) {
          committed.add(content);
        }
      }
    }
    copies.retainAll(committed);
    return copies;
  }

  /** The commit index in a node's stored checksums; 0 if they cannot be read. */
  static long storedCommitIndex(Path directory) {
    try {
      return StoredChecksums.read(directory).map(StoredChecksums::committed).orElse(0L);
    } catch (IOException unreadable) {
      return 0;
    }
  }

  private @Nullable ByteBuffer read(long index) {
    try {
      ByteBuffer content = RecordAccess.readContent(directory, index);
      return content == null ? readBehindDamage(index) : content;
    } catch (IOException unreadable) {
      return null; // the other members may still be a majority
    }
  }

  private @Nullable ByteBuffer readBehindDamage(long index) throws IOException {
    if (findings == null) {
      findings = JournalScanner.scan(directory, ScanOptions.forStoppedNode()).findings();
    }
    for (Finding finding : findings.reversed()) {
      Long damaged = finding.index();
      if (finding.kind() == FindingKind.CORRUPT_RECORD && damaged != null && damaged < index) {
        return RecordAccess.readContentBehind(directory, finding, index);
      }
    }
    return null;
  }
}
