package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.TextChecksum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The checksums that Lifeboat stores for files that the engine does not protect: a small text file
 * next to them, with its own checksum. {@link ChecksumWriter} says when they are stored and what
 * they do not cover.
 *
 * @param stopped whether the node was stopped, so that no file may have changed; otherwise only
 *     unchanging files are compared
 * @param committed the last index that was known to be committed and can never be removed; 0 when
 *     it was not known
 */
public record StoredChecksums(
    boolean stopped, long committed, List<Segment> segments, List<FileChecksum> files) {
  static final String NAME = "lifeboat.seals";
  private static final String TITLE = "lifeboat-seals 1";
  private static final Pattern HEAD = Pattern.compile("(stopped|running) committed ([0-9]{1,18})");
  private static final Pattern SEGMENT =
      Pattern.compile(
          "segment (n[1-9]-[0-9]+\\.log) first ([0-9]{1,18}) upto ([0-9]{1,18})"
              + " header ([0-9a-f]{8}) chain ([0-9a-f]{8})");
  private static final Pattern WHOLE =
      Pattern.compile("file ([-.a-z0-9]+) bytes ([0-9]{1,18}) sha256 ([0-9a-f]{64})");

  /**
   * The records of a segment up to an index.
   *
   * @param header CRC32C of its first 64 bytes, in hexadecimal
   * @param chain CRC32C of the lengths and checksums of all its records
   */
  public record Segment(String file, long first, long upTo, String header, String chain) {}

  /** A whole file. */
  public record FileChecksum(String file, long bytes, String sha256) {}

  public StoredChecksums {
    segments = List.copyOf(segments);
    files = List.copyOf(files);
  }

  /**
   * The stored checksums of a node; empty when there are none.
   *
   * @throws ChecksumFileDamagedException when the file was changed
   */
  public static Optional<StoredChecksums> read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    String text;
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException neverSealed) {
      return Optional.empty();
    }
    StoredChecksums checksums = parse(text);
    if (checksums == null || !checksums.toText().equals(text)) {
      throw new ChecksumFileDamagedException(file);
    }
    return Optional.of(checksums);
  }

  private static @Nullable StoredChecksums parse(String text) {
    List<String> lines = text.lines().toList();
    if (lines.size() < 3 || !lines.getFirst().equals(TITLE)) {
      return null;
    }
    Matcher head = HEAD.matcher(lines.get(1));
    if (!head.matches()) {
      return null;
    }
    List<Segment> segments = new ArrayList<>();
    List<FileChecksum> files = new ArrayList<>();
    for (String line : lines.subList(2, lines.size() - 1)) {
      Matcher segment = SEGMENT.matcher(line);
      Matcher whole = WHOLE.matcher(line);
      if (segment.matches()) {
        segments.add(
            new Segment(
                segment.group(1),
                Long.parseLong(segment.group(2)),
                Long.parseLong(segment.group(3)),
                segment.group(4),
                segment.group(5)));
      } else if (whole.matches()) {
        files.add(new FileChecksum(whole.group(1), Long.parseLong(whole.group(2)), whole.group(3)));
      } else {
        return null;
      }
    }
    return new StoredChecksums(
        head.group(1).equals("stopped"), Long.parseLong(head.group(2)), segments, files);
  }

  private String toText() {
    StringBuilder text = new StringBuilder(TITLE).append('\n');
    text.append(stopped ? "stopped" : "running")
        .append(" committed ")
        .append(committed)
        .append('\n');
    for (Segment segment : segments) {
      text.append("segment ").append(segment.file());
      text.append(" first ").append(segment.first()).append(" upto ").append(segment.upTo());
      text.append(" header ").append(segment.header());
      text.append(" chain ").append(segment.chain()).append('\n');
    }
    for (FileChecksum whole : files) {
      text.append("file ").append(whole.file()).append(" bytes ").append(whole.bytes());
      text.append(" sha256 ").append(whole.sha256()).append('\n');
    }
    return text + "crc32c " + TextChecksum.crc32c(text.toString()) + "\n";
  }

  /**
   * Returns once the checksums would survive a power failure. A crash leaves the old or the new
   * ones.
   */
  void write(Path directory) throws IOException {
    DurableFile.replace(directory.resolve(NAME), toText().getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The last index that is covered: the end of the log, or the last committed entry. */
  long lastCoveredIndex() {
    return stopped ? Math.max(committed, lastIndex()) : committed;
  }

  /** The end of the log when the checksums were stored; 0 for a running node. */
  long lastIndex() {
    long last = 0;
    for (Segment segment : segments) {
      last = Math.max(last, segment.upTo());
    }
    return stopped ? last : 0;
  }

  @Nullable Segment segment(String file) {
    for (Segment segment : segments) {
      if (segment.file().equals(file)) {
        return segment;
      }
    }
    return null;
  }

  @Nullable FileChecksum file(String name) {
    for (FileChecksum whole : files) {
      if (whole.file().equals(name)) {
        return whole;
      }
    }
    return null;
  }
}
