package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.GzipInput;
import io.lifeboat.cluster.text.JsonMappers;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A trainee's ticket for a class, and the recordings and results of its drills. It is kept in a
 * file, so that a console that is started again returns to its seat and sends what is missing. Used
 * by one thread.
 */
final class RecordingOutbox {
  private static final Logger log = LoggerFactory.getLogger(RecordingOutbox.class);
  private static final int MAX_BYTES = 256 * 1024;
  private static final JsonMapper MAPPER = JsonMappers.strict(MAX_BYTES).build();

  private final Path file;

  /** How much of each recording the instructor has, as far as it is known. */
  private final Map<Entry, Long> stored = new HashMap<>();

  private final Map<Entry, Long> unpackedLengths = new HashMap<>();

  private Saved saved;

  /**
   * @param results those that the instructor has not confirmed
   */
  record Saved(
      String fingerprint, String ticket, List<Entry> recordings, List<TraineeProgress> results) {}

  record Entry(String file, int round) {}

  /** Reads the outbox of this name, or starts an empty one if that belongs to another class. */
  RecordingOutbox(Path folder, JoinLine line, String name) {
    file = folder.resolve(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)) + ".json");
    saved =
        read(file)
            .filter(found -> found.fingerprint().equals(line.fingerprint()))
            .orElseGet(() ->
                new Saved(line.fingerprint(), UUID.randomUUID().toString(), List.of(), List.of()));
  }

  private static Optional<Saved> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.ofNullable(MAPPER.readValue(in.readNBytes(MAX_BYTES), Saved.class));
    } catch (IOException | JacksonException e) {
      log.debug("There is no earlier seat: {}", e.toString());
      return Optional.empty();
    }
  }

  String ticket() {
    return saved.ticket();
  }

  void add(Entry recording) {
    saved =
        new Saved(
            saved.fingerprint(),
            saved.ticket(),
            Stream.concat(saved.recordings().stream(), Stream.of(recording)).toList(),
            saved.results());
    save();
  }

  /** Keeps a result, in place of an earlier one of its round, until it is confirmed. */
  void add(TraineeProgress result) {
    setResults(
        Stream.concat(
                saved.results().stream().filter(each -> each.round() != result.round()),
                Stream.of(result))
            .toList());
  }

  List<TraineeProgress> unconfirmedResults() {
    return saved.results();
  }

  void confirmResults() {
    setResults(List.of());
  }

  private void setResults(List<TraineeProgress> results) {
    if (!results.equals(saved.results())) {
      saved = new Saved(saved.fingerprint(), saved.ticket(), saved.recordings(), results);
      save();
    }
  }

  /** The instructor's machine may have lost the end of a file in a power failure. */
  void forgetConfirmedBytes() {
    stored.clear();
  }

  void save() {
    try {
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      DurableFile.replace(file, MAPPER.writeValueAsBytes(saved));
    } catch (IOException e) {
      log.warn("The seat in the class is not saved, so a restart will take a new one", e);
    }
  }

  /** The next piece that the instructor lacks, oldest recording first; null when there is none. */
  ClassMessage.@Nullable Chunk next() {
    for (Entry entry : saved.recordings()) {
      long offset = stored.getOrDefault(entry, 0L);
      try {
        if (offset >= 0 && offset < length(entry)) {
          return chunk(entry, offset);
        }
      } catch (IOException e) {
        log.warn("A recording cannot be sent to the instructor", e);
        stored.put(entry, ClassMessage.Orders.NO_MORE);
      }
    }
    return null;
  }

  /** Offsets count unpacked bytes, because the recording may be compressed between two pieces. */
  private long length(Entry entry) throws IOException {
    Path recording = Path.of(entry.file());
    long bytes = recording.toFile().length();
    if (!unpackedLengths.containsKey(entry) && Gzip.isCompressed(recording)) {
      try (GzipInput in = new GzipInput(Files.newInputStream(recording))) {
        unpackedLengths.put(entry, in.measure(HistoryWriter.DEFAULT_MAX_BYTES));
      }
    }
    return unpackedLengths.getOrDefault(entry, bytes);
  }

  private static ClassMessage.Chunk chunk(Entry entry, long offset) throws IOException {
    try (InputStream in = Gzip.open(Path.of(entry.file()))) {
      in.skipNBytes(offset);
      return new ClassMessage.Chunk(
          run(entry),
          entry.round(),
          offset,
          Base64.getEncoder().encodeToString(in.readNBytes(ClassMessage.Chunk.MAX_BYTES)));
    }
  }

  /** The folder stays on this machine. */
  private static String run(Entry entry) {
    return new File(entry.file()).getName();
  }

  void confirm(ClassMessage.Chunk chunk, long storedBytes) {
    saved.recordings().stream()
        .filter(entry -> run(entry).equals(chunk.run()))
        .forEach(entry -> stored.put(entry, storedBytes));
  }
}
