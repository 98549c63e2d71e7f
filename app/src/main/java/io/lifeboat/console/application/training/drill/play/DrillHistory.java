package io.lifeboat.console.application.training.drill.play;

import com.google.common.base.Utf8;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/**
 * The results of everyone's drills: a file with one line of JSON for each, oldest first. Lines are
 * only appended. When there are more than {@value #MAX_LINES}, the older half is moved to another
 * file. Unreadable lines are kept and counted.
 *
 * <p>Results without a name belong to the owner, who used the folder first. A file next to the
 * history keeps that name, because the owner may have no named result, or only archived ones.
 */
public final class DrillHistory {
  static final int MAX_LINES = 2_000;

  private static final long MAX_BYTES = 4L * 1024 * 1024;
  private static final byte[] BREAK = {'\n'};

  /** The replacement character for bytes that cannot be decoded. */
  private static final char UNKNOWN = '\uFFFD';

  private static final Logger log = LoggerFactory.getLogger(DrillHistory.class);
  private static final ObjectReader READER =
      JsonMappers.ONE_LINE
          .readerFor(Attempt.class)
          .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

  private final Path file;
  private final TraineeName ownerFile;

  public DrillHistory(Path file) {
    this.file = file;
    ownerFile = new TraineeName(file.resolveSibling(file.getFileName() + ".owner"));
  }

  /** The history in a user's data folder. */
  public static DrillHistory in(Path data) {
    return new DrillHistory(data.resolve("drill-history.jsonl"));
  }

  /**
   * The result of one drill.
   *
   * @param at when it ended, such as "2026-11-23T17:02:00Z"
   * @param end why it ended, such as "done"
   * @param name the name of the trainee, or null
   * @param passed null in the lines of versions without a pass mark
   * @param helped whether the trainee took a hint or paused the clock; null in lines up to 1.1.0
   */
  public record Attempt(
      String at,
      String drill,
      long seed,
      int points,
      int of,
      String end,
      @Nullable Double acknowledgeSeconds,
      @Nullable Double diagnoseSeconds,
      @Nullable Double restoreSeconds,
      @Nullable String name,
      @Nullable Boolean passed,
      @Nullable Boolean helped) {

    static Attempt of(DrillScore score, boolean tookHint, Instant at, @Nullable String name) {
      return new Attempt(
          at.toString(),
          score.drill(),
          score.seed(),
          score.points(),
          score.of(),
          String.valueOf(score.end()).toLowerCase(Locale.ROOT).replace('_', '-'),
          seconds(score.times().acknowledgeMicros()),
          seconds(score.times().diagnoseMicros()),
          seconds(score.times().restoreMicros()),
          name == null || name.isBlank() ? null : TraineeName.clean(name),
          score.passed(),
          tookHint || score.times().pausedMicros() > 0);
    }

    private static @Nullable Double seconds(@Nullable Long micros) {
      return micros == null ? null : (Double) (Math.round(micros / 1e4) / 1e2);
    }

    /** Whether the drill ran to its end, and was not ended early by someone. */
    public boolean wasCompleted() {
      return !end.equals("given-up");
    }

    public boolean wasPassed() {
      return passed == null ? wasCompleted() && percent() >= Drill.USUAL_PASS_PERCENT : passed;
    }

    /** Empty if the line was edited and holds no time. */
    public Optional<Instant> endedAt() {
      try {
        return Optional.of(Instant.parse(at));
      } catch (DateTimeParseException e) {
        log.debug("An attempt has no time", e);
        return Optional.empty();
      }
    }

    /** The end in local time, to the minute; empty when it is not known. */
    public String date() {
      return endedAt().map(DrillResult::formatDate).orElse("");
    }

    /** The score from 0 to 100. */
    public int percent() {
      return of == 0 ? 0 : points * 100 / of;
    }
  }

  /**
   * The content of the file.
   *
   * @param unreadable how many lines cannot be read
   * @param owner whose the results without a name are; empty until that user gives a name
   */
  public record LoadResult(List<Attempt> done, int unreadable, String owner) {
    static final LoadResult EMPTY = new LoadResult(List.of(), 0, "");

    public LoadResult {
      done = List.copyOf(done);
    }

    /** The person that a name stands for. A user without one adds to the owner's results. */
    String personOf(@Nullable String name) {
      return name == null || name.isBlank() ? owner : name;
    }

    /** Only one person's results. Those that nobody owns yet are the asker's. */
    public LoadResult of(String trainee) {
      String key = TraineeName.key(personOf(trainee));
      List<Attempt> own =
          done.stream()
              .filter(each -> {
                String person = personOf(each.name());
                return person.isEmpty() || TraineeName.key(person).equals(key);
              })
              .toList();
      return new LoadResult(own, unreadable, owner);
    }
  }

  /**
   * The name under which a console starts. The saved name was here before one that is given for
   * this run, so it has the first claim on the results without a name.
   *
   * @return null if the user has yet to be asked
   */
  public @Nullable String nameAtStart(TraineeName saved, @Nullable String given) {
    String earlier = saved.load();
    String name = given == null ? earlier : TraineeName.clean(given);
    Stream.concat(Stream.ofNullable(earlier), Stream.ofNullable(name)).forEach(this::claim);
    return name;
  }

  /**
   * Makes this user the owner, unless there is one. An empty name reserves the results for the name
   * that the user gives later, so that a guest in an exercise does not get them.
   */
  synchronized void claim(String user) {
    String kept = ownerFile.load();
    if ((kept != null && !kept.isEmpty()) || !Files.exists(file)) {
      return;
    }
    String first = load().owner();
    String owner = first.isEmpty() ? user : first;
    if (!owner.equals(kept)) {
      ownerFile.save(owner);
    }
  }

  /** Reads the file. A missing file is empty. */
  public synchronized LoadResult load() {
    List<Attempt> done = new ArrayList<>();
    int unreadable = 0;
    for (String line : lines()) {
      if (line.isBlank()) {
        continue;
      }
      Attempt read = read(line);
      if (read == null) {
        unreadable++;
      } else {
        done.add(read);
      }
    }
    String kept = done.isEmpty() ? "" : ownerFile.load();
    return new LoadResult(done, unreadable, kept == null ? firstName(done) : kept);
  }

  private static String firstName(List<Attempt> done) {
    return done.stream()
        .map(each -> TraineeName.clean(Objects.requireNonNullElse(each.name(), "")))
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("");
  }

  /**
   * Adds a result.
   *
   * @throws IOException when the file cannot be written
   */
  synchronized void add(Attempt one) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    if (bytes.length > MAX_BYTES) {
      log.warn("The history of drills was too large and is now {}", RejectedFile.moveAside(file));
      bytes = new byte[0];
    }
    List<String> lines = lines(bytes);
    if (lines.size() >= MAX_LINES) {
      archiveOlderHalf(lines, isValidText(lines));
      bytes = BREAK;
    } else if (!Utf8.isWellFormed(bytes) && isValidText(lines)) {
      // It was saved as UTF-16. New lines are in UTF-8, so the whole file must be.
      replace(lines);
      bytes = BREAK;
    }
    boolean torn = bytes.length > 0 && bytes[bytes.length - 1] != '\n';
    Files.writeString(
        file,
        (torn ? "\n" : "") + JsonMappers.ONE_LINE.writeValueAsString(one) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Moves the older half to the second file, after the lines that are already there. */
  private void archiveOlderHalf(List<String> lines, boolean isExact) throws IOException {
    int half = lines.size() / 2;
    if (isExact) {
      Files.write(
          file.resolveSibling(file.getFileName() + ".old"),
          lines.subList(0, half),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } else {
      log.warn(
          "The history of drills is not all UTF-8 and is now {}", RejectedFile.moveAside(file));
    }
    replace(lines.subList(half, lines.size()));
  }

  private void replace(List<String> lines) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".part");
    Files.write(next, lines);
    Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
  }

  private List<String> lines() {
    try {
      if (Files.exists(file) && Files.size(file) > MAX_BYTES) {
        log.warn("The history of drills is larger than it can be: {}", file);
        return List.of();
      }
      return lines(Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      log.debug("No drill was done yet: {}", file, e);
      return List.of();
    } catch (IOException e) {
      log.warn("The history of drills cannot be read: {}", file, e);
      return List.of();
    }
  }

  /** A line in another encoding, or an incomplete one, does not affect the others. */
  private static List<String> lines(byte[] bytes) {
    String text;
    try {
      text = TextFile.decode(bytes);
    } catch (NotTextException e) {
      log.debug("Not all of the history of drills is text", e);
      text = new String(bytes, StandardCharsets.UTF_8);
    }
    return text.lines().toList();
  }

  /** Whether the whole file is valid text. */
  private static boolean isValidText(List<String> lines) {
    return lines.stream().noneMatch(line -> line.indexOf(UNKNOWN) >= 0);
  }

  private static @Nullable Attempt read(String line) {
    if (line.indexOf(UNKNOWN) >= 0) {
      return null;
    }
    try {
      if (!(JsonMappers.ONE_LINE.readTree(line) instanceof ObjectNode fields)) {
        return null;
      }
      fields.putIfAbsent("passed", fields.nullNode());
      fields.putIfAbsent("helped", fields.nullNode());
      Attempt done = READER.readValue(fields);
      boolean isValid =
          done != null
              && done.drill() != null
              && done.at() != null
              && done.end() != null
              && done.of() >= 0
              && done.points() >= 0
              && done.points() <= done.of();
      return isValid ? done : null;
    } catch (JacksonException e) {
      log.debug("A line of the history of drills is not as it should be: {}", line, e);
      return null;
    }
  }
}
