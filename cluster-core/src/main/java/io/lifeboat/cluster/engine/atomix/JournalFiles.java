package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.lifeboat.cluster.journal.SegmentFile;
import io.lifeboat.cluster.model.LogEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a node's log directly from its files, on any thread. To read an entry through the engine,
 * its Raft thread would scan the whole segment twice. Here only the lengths of the previous entries
 * are read.
 */
final class JournalFiles {
  private static final Logger LOG = LoggerFactory.getLogger(JournalFiles.class);

  private static final int ENTRY_HEADER = 8;

  private final SegmentFile.Source segments;

  /** For a stopped node. */
  JournalFiles(Path directory) {
    this(() -> SegmentFile.list(directory));
  }

  JournalFiles(SegmentFile.Source segments) {
    this.segments = segments;
  }

  /**
   * The existing entries of a range, described in English.
   *
   * @param lastIndex the end of the log; later bytes in the files do not belong to it
   */
  List<LogEntry> entries(long from, int count, long lastIndex) {
    try {
      return read(from, count, lastIndex);
    } catch (IOException e) {
      throw new UncheckedIOException("the journal's files cannot be read", e);
    }
  }

  private List<LogEntry> read(long from, int count, long lastIndex) throws IOException {
    List<SegmentFile.Name> files = segments.list();
    List<LogEntry> entries = new ArrayList<>();
    long to = Math.min(lastIndex, from + count - 1);
    for (int i = 0; i < files.size(); i++) {
      long begins = files.get(i).firstIndex();
      long ends = i == files.size() - 1 ? to : Math.min(to, files.get(i + 1).firstIndex() - 1);
      if (Math.max(from, begins) <= ends) {
        read(files.get(i), Math.max(from, begins), ends, entries);
      }
    }
    return entries;
  }

  private static void read(SegmentFile.Name file, long from, long to, List<LogEntry> entries)
      throws IOException {
    try (SegmentFile segment = SegmentFile.open(file)) {
      for (long index = from; index <= to; index++) {
        byte[] bytes = segment.entry(index);
        if (bytes == null) {
          return;
        }
        int size = bytes.length + ENTRY_HEADER;
        RaftLogEntry entry = decode(bytes);
        entries.add(
            new LogEntry(
                index,
                entry.term(),
                LogEntryFormatter.type(entry),
                size,
                LogEntryFormatter.summary(index, entry)));
      }
    } catch (NoSuchFileException compactedMeanwhile) {
      LOG.debug("Entries were compacted while they were read", compactedMeanwhile);
    }
  }

  private static RaftLogEntry decode(byte[] bytes) {
    return RaftNamespaces.RAFT_STORAGE.deserialize(bytes);
  }
}
