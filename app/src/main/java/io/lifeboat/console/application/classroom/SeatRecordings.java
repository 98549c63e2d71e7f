package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.recording.Recordings;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The recordings of one trainee on the instructor's machine. Thread-safe. */
final class SeatRecordings {
  private static final Logger log = LoggerFactory.getLogger(SeatRecordings.class);
  private static final int MAX_RUN_CHARS = 100;
  private static final int MAX_NAME_CHARS = 30;

  private final Path folder;
  private final String prefix;
  private final ClassLimits limits;
  private final Map<String, Stored> runs = new HashMap<>();

  private long bytes;

  // Read without the lock, which is held while a file is written.
  private volatile List<Stored> all = List.of();
  private volatile boolean cutOff;

  /** A recording, under the name that the trainee's console gave it. */
  record Run(String id, int round) {}

  private static final class Stored {
    private final Path file;
    private final Run run;
    private volatile long size;

    Stored(Path file, Run run) {
      this.file = file;
      this.run = run;
    }
  }

  /** The seat's number keeps names apart, and away from those that Windows reserves. */
  SeatRecordings(Path folder, int seat, String name, ClassLimits limits) {
    this.folder = folder;
    this.prefix = String.format(Locale.ROOT, "%02d-%s", seat, toFileName(name));
    this.limits = limits;
  }

  private static String toFileName(String text) {
    String start =
        text.codePoints()
            .limit(MAX_NAME_CHARS)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();
    return start.replaceAll("[^\\p{L}\\p{N}]+", "-").replaceAll("^-|-$", "");
  }

  /**
   * Appends a chunk if it starts where the file ends.
   *
   * @return the size of the file, or {@link ClassMessage.Orders#NO_MORE}
   */
  synchronized long store(ClassMessage.Chunk chunk, String drill) throws ProtocolException {
    byte[] content = decode(chunk);
    Stored run = runs.get(chunk.run());
    if (chunk.offset() != (run == null ? 0 : run.size)) {
      return run == null ? 0 : run.size;
    }
    if (bytes + content.length > limits.bytesPerTrainee()
        || (run == null && runs.size() >= limits.recordingsPerTrainee())) {
      cutOff = true;
      return ClassMessage.Orders.NO_MORE;
    }
    if (run == null) {
      run = add(new Run(chunk.run(), chunk.round()), drill);
    }
    try (FileChannel file =
        FileChannel.open(run.file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (ByteBuffer rest = ByteBuffer.wrap(content); rest.hasRemaining(); ) {
        file.write(rest, run.size + rest.position());
      }
    } catch (IOException e) {
      log.warn("{} cannot be written: {}", run.file.getFileName(), e.toString());
      cutOff = true;
      return ClassMessage.Orders.NO_MORE;
    }
    bytes += content.length;
    run.size += content.length;
    return run.size;
  }

  private Stored add(Run run, String drill) {
    Stored added = new Stored(newFile(drill), run);
    runs.put(run.id(), added);
    all = Stream.concat(all.stream(), Stream.of(added)).toList();
    return added;
  }

  /** Continues a recording of a resumed class where its file ends. Call this in their order. */
  synchronized void restore(Run run, String drill) {
    Stored restored = add(run, drill);
    restored.size = restored.file.toFile().length();
    bytes += restored.size;
  }

  List<Run> runs() {
    return all.stream().map(each -> each.run).toList();
  }

  private static byte[] decode(ClassMessage.Chunk chunk) throws ProtocolException {
    try {
      byte[] content = Base64.getDecoder().decode(chunk.base64());
      if (content.length <= ClassMessage.Chunk.MAX_BYTES && chunk.run().length() <= MAX_RUN_CHARS) {
        return content;
      }
    } catch (IllegalArgumentException e) {
      log.debug("Not Base64", e);
    }
    throw new ProtocolException("not a piece of a recording");
  }

  private Path newFile(String drill) {
    String name = prefix + "_" + (runs.size() + 1) + "_" + toFileName(drill) + Recordings.SUFFIX;
    try {
      return folder.resolve(name);
    } catch (InvalidPathException e) {
      log.debug("The encoding of file names lacks a letter of this name", e);
      return folder.resolve(name.replaceAll("\\P{ASCII}", ""));
    }
  }

  int attempts(int round) {
    return (int) all.stream().filter(each -> each.run.round() == round).count();
  }

  /** The latest recording that is not empty, or null. */
  @Nullable Path latest() {
    return all.reversed().stream()
        .filter(run -> run.size > 0)
        .map(run -> run.file)
        .findFirst()
        .orElse(null);
  }

  boolean isCutOff() {
    return cutOff;
  }
}
