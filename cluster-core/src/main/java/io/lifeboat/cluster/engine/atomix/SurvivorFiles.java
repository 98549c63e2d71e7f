package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.ChecksumWriter;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reads and changes the files of the stopped node from which a quorum is recovered. */
final class SurvivorFiles {

  private static final int META_BYTES = 12;

  private SurvivorFiles() {}

  /**
   * Stores a committed configuration at the end of the log, so that the {@link ConfigurationGuard}
   * ignores all configurations in the log. The log itself stays unchanged.
   */
  static void makeSoleMember(NodeId node, Path directory, long lastIndex, long leastTerm)
      throws IOException {
    ChecksumWriter.prepareForOpen(directory);
    Path meta = directory.resolve(node + ".meta");
    long term = Math.max(leastTerm, ByteBuffer.wrap(Files.readAllBytes(meta)).getLong());
    DurableFile.replace(meta, ByteBuffer.allocate(META_BYTES).putLong(term).array());
    try (AcknowledgedState acknowledged = AcknowledgedState.open(node, directory)) {
      acknowledged.recordTermAndVote(term, null);
    }
    Instant now = Environment.current().instant();
    List<RaftMember> members = new ArrayList<>();
    members.add(new DefaultRaftMember(ClusterNetwork.memberId(node), RaftMember.Type.ACTIVE, now));
    byte[] encoded =
        RaftNamespaces.RAFT_STORAGE.serialize(
            new Configuration(lastIndex, term, now.toEpochMilli(), members));
    DurableFile.replace(
        directory.resolve(node + ".conf"),
        ByteBuffer.allocate(1 + Integer.BYTES + encoded.length)
            .put((byte) 1)
            .putInt(encoded.length)
            .put(encoded)
            .array());
  }

  /** A log that does not lead to the snapshot is dropped by {@link AppendGuard#startIfAlone}. */
  static Fact.LogShape survivingLog(NodeId node, Path directory, ScanResult scan)
      throws IOException {
    JournalFiles journal = new JournalFiles(directory);
    long first = Math.max(1, scan.firstIndex());
    long last = scan.readableIndex();
    long snapshot = scan.snapshotIndex();
    if (snapshot >= first) {
      long term = SnapshotImage.read(directory.resolve(node + "-" + snapshot + ".snapshot")).term();
      if (last < snapshot || (term != 0 && term != termAt(journal, snapshot))) {
        return new Fact.LogShape(node, snapshot + 1, snapshot, snapshot, List.of());
      }
    }
    List<TermRun> runs = new ArrayList<>();
    for (long from = first; from <= last; from = endOf(runs.getLast(), last, journal) + 1) {
      runs.add(new TermRun(from, termAt(journal, from)));
    }
    return new Fact.LogShape(node, first, Math.max(last, snapshot), snapshot, runs);
  }

  /** A binary search, because terms never decrease along a log. */
  private static long endOf(TermRun run, long last, JournalFiles journal) {
    long low = run.fromIndex();
    long high = last;
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      if (termAt(journal, middle) == run.term()) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private static long termAt(JournalFiles journal, long index) {
    return journal.entries(index, 1, index).stream().mapToLong(LogEntry::term).findAny().orElse(0);
  }
}
