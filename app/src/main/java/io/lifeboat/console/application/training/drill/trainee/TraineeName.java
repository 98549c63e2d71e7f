package io.lifeboat.console.application.training.drill.trainee;

import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The name that the user entered for drills. An empty file means that they chose to give none. */
public record TraineeName(Path file) {
  private static final Logger log = LoggerFactory.getLogger(TraineeName.class);
  private static final int MAX_CHARS = 60;

  private static final int MAX_BYTES = 1024;

  /** The name in a user's data folder. */
  public static TraineeName in(Path data) {
    return new TraineeName(data.resolve("trainee-name.txt"));
  }

  /** Equal for the names of one person, who may type them in another case, width or spacing. */
  public static String key(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFKC)
        .toLowerCase(Locale.ROOT)
        .strip()
        .replaceAll("\\s+", " ");
  }

  /** One line of limited length without control characters; empty for no name. */
  public static String clean(String typed) {
    String line = PlainLine.of(typed).replace("\ufeff", "").strip();
    int length = Math.min(MAX_CHARS, line.codePointCount(0, line.length()));
    return line.substring(0, line.offsetByCodePoints(0, length)).strip();
  }

  /** Null if the user has not been asked yet. */
  public @Nullable String load() {
    try {
      return clean(TextFile.read(file, MAX_BYTES));
    } catch (IOException e) {
      log.debug("No name is saved: {}", e.toString());
      return null;
    }
  }

  public void save(String name) {
    try {
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      DurableFile.replace(file, name.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      log.warn("LB-008: the name could not be saved", e);
    }
  }
}
