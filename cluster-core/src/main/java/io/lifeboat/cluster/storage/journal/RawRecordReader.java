package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.JournalRecord;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Reads records of a journal as stored in the files, damaged or not, to show them to the user. */
public final class RawRecordReader {
  private static final int SHOWN = 512;

  private RawRecordReader() {}

  /**
   * Reads the records that can be found. After an impossible length, the rest of the segment is
   * skipped, as is everything after the end of the log.
   */
  public static List<JournalRecord> read(Path directory, long from, int count) throws IOException {
    List<SegmentFile.Name> files = SegmentFile.list(directory);
    List<JournalRecord> records = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      long next = i + 1 < files.size() ? files.get(i + 1).firstIndex() : Long.MAX_VALUE;
      if (next > from && files.get(i).firstIndex() < from + count) {
        read(files.get(i), from, Math.min(next, from + count), records);
      }
    }
    return records;
  }

  private static void read(SegmentFile.Name name, long from, long to, List<JournalRecord> records)
      throws IOException {
    try (SegmentReader reader = new SegmentReader(name.file(), Integer.MAX_VALUE / 2)) {
      long at = SegmentHeader.BYTES;
      for (long index = name.firstIndex(); index < to && reader.isPlausibleAt(at); index++) {
        int length = reader.lengthAt(at);
        if (index >= from) {
          boolean intact = reader.isIntactAt(at) || reader.isIntactOnReread(at);
          int stored = reader.checksumAt(at);
          records.add(
              new JournalRecord(
                  index,
                  String.valueOf(name.file().getFileName()),
                  at,
                  length,
                  SegmentScanner.hex(stored),
                  SegmentScanner.hex(intact ? stored : reader.computeChecksumAt(at, length)),
                  readContentAsHex(name.file(), at, Math.min(SHOWN, length))));
        }
        at += SegmentReader.RECORD_HEADER + (long) length;
      }
    } catch (NoSuchFileException compactedMeanwhile) {
      throw new IOException("the records were compacted meanwhile", compactedMeanwhile);
    }
  }

  private static String readContentAsHex(Path file, long at, int length) throws IOException {
    return HexFormat.of()
        .formatHex(FileCorruptor.read(file, at + SegmentReader.RECORD_HEADER, length));
  }
}
