package io.lifeboat.cluster.storage.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The positions of records in a log's files. */
public final class RecordLocations {
  private RecordLocations() {}

  /**
   * One record.
   *
   * @param offset the position of its length field in the file
   * @param bytes the size of length field, checksum and content
   */
  public record Location(Path file, long index, long offset, long bytes) {
    /** The position of the content. */
    public long contentOffset() {
      return offset + SegmentReader.RECORD_HEADER;
    }

    /** The length of the content. */
    public int contentBytes() {
      return (int) bytes - SegmentReader.RECORD_HEADER;
    }

    /** The content, read from the file. */
    public byte[] content() throws IOException {
      return FileCorruptor.read(file, contentOffset(), contentBytes());
    }
  }

  /** All records with a plausible length, in order, by segment. */
  public static List<Location> of(Path directory) throws IOException {
    List<Location> places = new ArrayList<>();
    for (NodeFiles.NumberedFile segment : NodeFiles.list(directory).segments()) {
      try (SegmentReader reader = new SegmentReader(segment.file(), Integer.MAX_VALUE / 2)) {
        SegmentHeader header = SegmentHeader.of(reader.header());
        if (header == null) {
          continue;
        }
        long index = header.index();
        long at = SegmentHeader.BYTES;
        while (reader.isPlausibleAt(at)) {
          long length = SegmentReader.RECORD_HEADER + (long) reader.lengthAt(at);
          if (!reader.isIntactAt(at) && !reader.canEndAt(at + length)) {
            break;
          }
          places.add(new Location(segment.file(), index, at, length));
          at += length;
          index++;
        }
      }
    }
    return places;
  }

  /**
   * The content of one record.
   *
   * @throws IOException when it is missing or damaged
   */
  public static byte[] content(Path directory, long index) throws IOException {
    for (Location place : of(directory)) {
      if (place.index() == index) {
        return place.content();
      }
    }
    throw new IOException("no sound record at index " + index);
  }
}
