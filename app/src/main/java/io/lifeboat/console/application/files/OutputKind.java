package io.lifeboat.console.application.files;

import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * The kinds of files that the user can name for output. A new file may only replace an older one of
 * the same kind, so a mistyped name cannot destroy a scenario or a recording.
 */
public enum OutputKind {
  RECORDING("Lifeboat", "\\{[^\\n]*\"lifeboatHistory\""),
  JSON_REPORT("JSON", "\\{"),
  /** Reports of all versions have this content security policy, which other pages rarely have. */
  HTML_REPORT(
      "HTML", "(?is)<!doctype html.*content=\"default-src 'none'; style-src 'unsafe-inline'\""),
  HTML_TALK("HTML", "(?is)<!doctype html.*content=\"lifeboat present --export\""),
  CSV_REPORT("CSV", "\"?at_ms\"?[,;\\t]"),
  CSV_SCORES("CSV", "name.drill.title.date.seed.points.of.percent"),
  TEXT_SCORES("TXT", "(Drill results|演练成绩)\\R");

  /** How much is read to recognise a kind. */
  private static final int HEAD_BYTES = 64 * 1024;

  /**
   * Fields that occur in scenarios, drills, recordings, notes and settings, but never in a report.
   */
  private static final Set<String> NOT_OF_A_REPORT =
      Set.of(
          "at", "name", "id", "version", "versions", "lifeboatHistory", "lifeboatNotes", "theme");

  /** Every report has one of these fields. */
  private static final Set<String> OF_A_REPORT =
      Set.of("scenario", "runs", "drill", "lifeboatReport", "lifeboatScores");

  private static final JsonFactory FACTORY = new JsonFactory();

  /** The endings by which other programs expect a format. */
  private static final Pattern TELLING_SUFFIX =
      Pattern.compile("(?i).*\\.(csv|json|html|xlsx?|ods|docx?|pdf)\\s*");

  private final String format;
  private final Pattern start;

  OutputKind(String format, String start) {
    this.format = format;
    this.start = Pattern.compile("\\s*" + start);
  }

  String format() {
    return format;
  }

  /**
   * Whether a file of this kind may be written here. The target must be missing, empty, a device, a
   * pipe or a file of the same kind.
   */
  public boolean canOverwrite(Path file) throws IOException {
    return !Files.isRegularFile(file) || Files.size(file) == 0 || matches(file);
  }

  /** Whether a regular file starts like one of this kind. */
  public boolean matches(Path file) throws IOException {
    try (InputStream in = this == RECORDING ? Gzip.open(file) : Files.newInputStream(file)) {
      String head = TextFile.decodeLeniently(in.readNBytes(HEAD_BYTES));
      return start.matcher(head).lookingAt() && (this != JSON_REPORT || mayBeReport(head));
    }
  }

  /** The format of this kind, if a file of this name promises another one. */
  public Optional<String> formatUnlike(String fileName) {
    Matcher name = TELLING_SUFFIX.matcher(fileName);
    return name.matches() && !name.group(1).equalsIgnoreCase(format)
        ? Optional.of(format)
        : Optional.empty();
  }

  private static boolean mayBeReport(String head) {
    boolean marked = false;
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), head)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
        if (NOT_OF_A_REPORT.contains(parser.currentName())) {
          return false;
        }
        marked |= OF_A_REPORT.contains(parser.currentName());
        parser.nextToken();
        parser.skipChildren();
      }
      return marked;
    } catch (JacksonException e) {
      // Only the start of a long document is read, but the first fields of a report are known.
      return marked;
    }
  }

  /** Whether both paths refer to the same file, following links, even if it does not exist yet. */
  public static boolean isSameFile(Path one, Path other) throws IOException {
    if (Files.exists(one) && Files.exists(other)) {
      return Files.isSameFile(one, other);
    }
    return canonicalPath(one).equals(canonicalPath(other));
  }

  private static Path canonicalPath(Path file) throws IOException {
    Path whole = file.toAbsolutePath().normalize();
    Path parent = whole.getParent();
    Path name = whole.getFileName();
    return parent == null || name == null || !Files.isDirectory(parent)
        ? whole
        : parent.toRealPath().resolve(name);
  }
}
