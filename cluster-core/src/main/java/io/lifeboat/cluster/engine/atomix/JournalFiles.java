package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.log.entry.OperationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a node's log directly from its files, on any thread. To read an entry through the engine,
 * its Raft thread would scan the whole segment twice. Here only the lengths of the previous entries
 * are read.
 */
record JournalFiles(SegmentFile.Source segments) {
  private static final Logger LOG = LoggerFactory.getLogger(JournalFiles.class);

  private static final int ENTRY_HEADER = 8;

  /** For a stopped node. */
  JournalFiles(Path directory) {
    this(() -> SegmentFile.list(directory));
  }

  /**
   * The existing entries of a range, described in English.
   *
   * @param lastIndex the end of the log; later bytes in the files do not belong to it
   */
  List<LogEntry> entries(long from, int count, long lastIndex) {
    return map(from, Math.min(lastIndex, from + count - 1), JournalFiles::describe);
  }

  /** The clients' writes in a range, by index. */
  Map<Long, Operation.Put> puts(long from, long to) {
    Map<Long, Operation.Put> puts = new TreeMap<>();
    for (Map.Entry<Long, byte[]> each : map(from, to, Map::entry)) {
      if (decode(each.getValue()) instanceof OperationEntry entry
          && entry.operation().id().id().equals(KeyValueOperations.PUT.id())) {
        puts.put(
            each.getKey(), KeyValueCodec.decodePut(entry.operation().value(), Operation.Put::new));
      }
    }
    return puts;
  }

  private <T> List<T> map(long from, long to, BiFunction<Long, byte[], T> convert) {
    try {
      List<T> entries = new ArrayList<>();
      read(from, to, (index, bytes) -> entries.add(convert.apply(index, bytes)));
      return entries;
    } catch (IOException e) {
      throw new UncheckedIOException("the journal's files cannot be read", e);
    }
  }

  private void read(long from, long to, BiConsumer<Long, byte[]> entries) throws IOException {
    List<SegmentFile.Name> files = segments.list();

    for (int i = 0; i < files.size(); i++) {
      long begins = files.get(i).firstIndex();
      long ends = i == files.size() - 1 ? to : Math.min(to, files.get(i + 1).firstIndex() - 1);
      if (Math.max(from, begins) <= ends) {
        read(files.get(i), Math.max(from, begins), ends, entries);
      }
    }
  }

  private static void read(
      SegmentFile.Name file, long from, long to, BiConsumer<Long, byte[]> entries)
      throws IOException {
    try (SegmentFile segment = SegmentFile.open(file)) {
      for (long index = from; index <= to; index++) {
        byte[] bytes = segment.entry(index);
        if (bytes == null) {
          return;
        }
        entries.accept(index, bytes);
      }
    } catch (NoSuchFileException compactedMeanwhile) {
      LOG.debug("Entries were compacted while they were read", compactedMeanwhile);
    }
  }

  private static LogEntry describe(long index, byte[] bytes) {
    RaftLogEntry entry = decode(bytes);
    return new LogEntry(
        index,
        entry.term(),
        LogEntryFormatter.type(entry),
        bytes.length + ENTRY_HEADER,
        LogEntryFormatter.summary(index, entry));
  }

  private static RaftLogEntry decode(byte[] bytes) {
    return RaftNamespaces.RAFT_STORAGE.deserialize(bytes);
  }
}
