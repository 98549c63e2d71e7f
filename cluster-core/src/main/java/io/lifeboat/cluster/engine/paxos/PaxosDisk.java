package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes a node's records to its {@link PaxosFile}, which compaction replaces. After each write,
 * and so before any message leaves, the node's mark gets the number of the last record. A torn
 * record above the mark was never acknowledged and is cut off. A file that ends below the mark has
 * lost promises or votes.
 */
final class PaxosDisk implements AutoCloseable {
  static final String FILE = DataDirectory.PAXOS_LOG;

  private final Path file;
  private final NodeId node;
  private final boolean flush;
  private final PaxosDurableState durableState;
  private final AcknowledgedState acknowledged;
  private FileChannel channel;
  private long lastRecord;
  private long sizeBytes;
  private @Nullable Replacement replacement;

  private PaxosDisk(Path directory, NodeId node, boolean flush, PaxosFile read) throws IOException {
    this.file = directory.resolve(FILE);
    this.node = node;
    this.flush = flush;
    this.durableState = read.memory();
    this.lastRecord = read.lastRecordNumber();
    this.sizeBytes = read.gaps().isEmpty() ? read.size() : read.gaps().getFirst().offset();
    this.acknowledged = AcknowledgedState.open(node, directory);
    this.channel = FileChannel.open(file, StandardOpenOption.WRITE);
    channel.truncate(sizeBytes).position(sizeBytes);
    acknowledged.recordAppended(lastRecord);
  }

  /**
   * Opens a node's file, or creates one. A file in the first format is converted.
   *
   * @param flush whether writes must survive a power failure, not only a process crash
   * @param tookPart whether the node has made promises: without its file it would break them
   * @throws IOException when the file is missing or damaged; the message can be shown to the user
   */
  static PaxosDisk open(Path directory, NodeId node, boolean flush, boolean tookPart)
      throws IOException {
    PaxosScan scan = PaxosScan.run(node, directory, ScanOptions.forStoppedNode(), tookPart);
    PaxosFile read = scan.file();
    Optional<Finding> damage = scan.damage();
    if (damage.isPresent()) {
      throw new ExplainedIOException(refusalReason(directory, node, damage.get(), read != null));
    }
    if (read == null || read.isFirstFormat()) {
      rewrite(directory, node, read == null ? List.of() : read.readableRecords());
      return open(directory, node, flush, true);
    }
    return new PaxosDisk(directory, node, flush, read);
  }

  private static Phrase refusalReason(Path directory, NodeId node, Finding damage, boolean exists) {
    Path file = directory.resolve(damage.file());
    if (!exists) {
      return Explanation.PAXOS_FILE_MISSING.of(directory.resolve(FILE));
    }
    return damage.kind() == FindingKind.BAD_SEGMENT_HEADER
        ? Explanation.PAXOS_FILE_FOREIGN.of(file, node)
        : Explanation.PAXOS_FILE_DAMAGED.of(file, damage.offset());
  }

  /**
   * Deletes the records of a stopped node. At its next start it rejoins, and only then votes.
   *
   * @param stopped the members that have had no process at some time since this node's ended
   */
  public static void wipe(Path directory, NodeId node, List<NodeId> stopped) throws IOException {
    rewrite(
        directory, node, List.of(new DiskRecord.Wiped(Environment.current().nextSeed(), stopped)));
  }

  /**
   * Takes the first damage for the end of the file, as Raft's engine does. This is unsafe, because
   * the node then votes without the records after it. A file with a damaged header is left alone.
   */
  public static void truncateAtDamage(Path directory, NodeId node) throws IOException {
    PaxosScan scan = PaxosScan.run(node, directory, ScanOptions.forStoppedNode(), true);
    PaxosFile read = scan.file();
    if (read == null) {
      rewrite(directory, node, List.of());
    } else if (scan.damage().isPresent() && read.owner().equals(Optional.of(node))) {
      rewrite(directory, node, read.readableRecords());
    }
  }

  /** Replaces the file of a stopped node. The numbers of the records continue after its mark. */
  private static void rewrite(Path directory, NodeId node, List<DiskRecord> records)
      throws IOException {
    try (AcknowledgedState acknowledged = AcknowledgedState.open(node, directory)) {
      long before = acknowledged.state().acknowledged();
      DurableFile.replace(directory.resolve(FILE), PaxosFile.encode(node, before + 1, records));
      acknowledged.recordAppended(before + records.size());
    }
  }

  /** The state recovered when the file was opened. */
  PaxosDurableState memory() {
    return durableState;
  }

  long size() {
    return sizeBytes;
  }

  /** Appends records, and returns when they may be acknowledged. */
  void append(List<DiskRecord> records) throws IOException {
    if (records.isEmpty()) {
      return;
    }
    DurableFile.append(channel, PaxosFile.encodeRecords(lastRecord + 1, records));
    sizeBytes = channel.position();
    if (replacement != null) {
      replacement.appendedSince.addAll(records);
    }
    if (flush) {
      DurableFile.flush(channel, /* metadata= */ false);
    }
    lastRecord += records.size();
    acknowledged.recordAppended(lastRecord);
  }

  /** Atomically replaces all records with an equivalent set. */
  void replace(List<DiskRecord> records) throws IOException {
    Replacement whole = startReplacement();
    whole.write(records);
    whole.complete();
  }

  /** Starts to replace the records so far. Only one replacement may be written at a time. */
  Replacement startReplacement() {
    replacement = new Replacement();
    return replacement;
  }

  /** A new file, which is written while the node goes on appending to the old one. */
  final class Replacement {
    private final long first = lastRecord + 1;
    private final List<DiskRecord> appendedSince = new ArrayList<>();
    private volatile int written;

    /** Writes records that are equivalent to those at the start. Callable from any thread. */
    void write(List<DiskRecord> records) throws IOException {
      DurableFile.write(DurableFile.nextOf(file), PaxosFile.encode(node, first, records));
      written = records.size();
    }

    /** Adds the records that came meanwhile, and atomically replaces the file. */
    void complete() throws IOException {
      replacement = null;
      try (FileChannel next =
          FileChannel.open(DurableFile.nextOf(file), StandardOpenOption.APPEND)) {
        DurableFile.append(next, PaxosFile.encodeRecords(first + written, appendedSince));
        if (flush) {
          DurableFile.flush(next, /* metadata= */ false);
        }
      }
      channel.close();
      try {
        DurableFile.replaceByNext(file);
      } finally {
        channel = FileChannel.open(file, StandardOpenOption.WRITE);
        sizeBytes = channel.size();
        channel.position(sizeBytes);
      }
      lastRecord += written;
      acknowledged.recordAppended(lastRecord);
    }

    /** Keeps the old file. Call this after {@link #write} has returned. */
    void abandon() throws IOException {
      replacement = null;
      Files.deleteIfExists(DurableFile.nextOf(file));
    }
  }

  @Override
  public void close() throws IOException {
    acknowledged.close();
    channel.close();
  }
}
