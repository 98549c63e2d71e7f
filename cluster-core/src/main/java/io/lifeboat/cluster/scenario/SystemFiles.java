package io.lifeboat.cluster.scenario;

import com.google.common.io.Resources;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.KeywordMatcher;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the system that a name or a file stands for. */
public final class SystemFiles {
  public static final List<String> SHIPPED = List.of("two-sites", "three-sites", "four-sites");
  private static final String CLUSTER = "cluster";

  private SystemFiles() {}

  /** The text of the shipped system with this name. */
  public static Optional<String> findShippedText(String typed) {
    return KeywordMatcher.find(typed, SHIPPED)
        .map(name -> {
          try {
            return Resources.toString(
                Resources.getResource(SystemFiles.class, name + ".json"), StandardCharsets.UTF_8);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  public static Optional<SystemDescription> findShipped(String typed) {
    return findShippedText(typed)
        .map(text -> {
          try {
            return SystemFormat.parse(typed, text);
          } catch (BadScenarioException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  /** A layout to start from, with two to four sites. */
  public static SystemDescription exampleWith(int sites) {
    return findShipped(SHIPPED.get(sites - 2)).orElseThrow();
  }

  public static SystemDescription load(Path file) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(file)) {
      return SystemFormat.parse(
          file.toString(), JsonText.read(file.toString(), in, SystemFormat.MAX_KIB));
    }
  }

  /**
   * Replaces the name of a system's file by its content, because recordings and classes pass the
   * text on. All lines keep their numbers.
   *
   * @param owner the scenario, drill or demonstration that has this text
   */
  public static String inline(Path owner, String text) throws BadScenarioException {
    if (!text.contains('"' + ClusterFields.SYSTEM.name() + '"')) {
      return text;
    }
    Located document = Located.parse(owner.toString(), text);
    Located cluster = findField(document, CLUSTER).orElse(document);
    if (!(findField(cluster, ClusterFields.SYSTEM.name()).orElse(null)
            instanceof Located.Text(Located.Place place, String name))
        || !name.toLowerCase(Locale.ROOT).endsWith(".json")) {
      return text;
    }
    SystemDescription system;
    try {
      system = load(owner.resolveSibling(name));
    } catch (IOException | InvalidPathException e) {
      BadScenarioException bad =
          new BadScenarioException(
              owner.toString(), place.line(), place.column(), FileError.SYSTEM_UNREADABLE.of(name));
      bad.initCause(e);
      throw bad;
    }
    List<String> lines = new ArrayList<>(text.lines().toList());
    String line = lines.get(place.line() - 1);
    int start = place.column() - 1;
    lines.set(
        place.line() - 1,
        line.substring(0, start)
            + JsonMappers.tree(SystemFormat.write(system))
            + line.substring(line.indexOf('"', start + 1) + 1));
    return String.join("\n", lines);
  }

  private static Optional<Located> findField(Located owner, String name) {
    return owner instanceof Located.Obj object
        ? Optional.ofNullable(object.fields().get(name)).map(Located.Field::value)
        : Optional.empty();
  }
}
