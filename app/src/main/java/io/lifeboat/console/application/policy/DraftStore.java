package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.files.UserFile;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/** Stores unsaved text, so that it survives a restart of the console. */
record DraftStore(Path file) {
  private static final Logger log = LoggerFactory.getLogger(DraftStore.class);
  private static final int MAX_BYTES = 1024 * 1024;
  private static final ObjectReader READER =
      JsonMappers.INDENTED
          .readerFor(UnsavedDraft.class)
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

  /**
   * An unsaved text.
   *
   * @param kept the text when it was last opened or saved
   * @param file the file in which it was saved; empty when there is none
   */
  record UnsavedDraft(
      String name, PolicyLanguage language, String text, String kept, String file) {}

  /** The stored text, or the problem with it; both null when there was none. */
  record LoadResult(@Nullable UnsavedDraft unsaved, @Nullable Text problem) {}

  LoadResult load() {
    try {
      UnsavedDraft unsaved = READER.readValue(TextFile.read(file, MAX_BYTES));
      new Draft(unsaved.name(), unsaved.language(), unsaved.text()).source();
      return new LoadResult(unsaved, null);
    } catch (NoSuchFileException e) {
      return new LoadResult(null, null);
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      log.warn("What was not saved cannot be read: {}: {}", file, e.getMessage());
      log.debug("Not read", e);
      return new LoadResult(
          null, Text.of(PolicyMsg.UNSAVED_REFUSED, UserFile.moveAside(file).toString()));
    }
  }

  /** Replaces the stored text, or deletes it when everything is saved. */
  void save(@Nullable UnsavedDraft unsaved) {
    try {
      if (unsaved == null) {
        Files.deleteIfExists(file);
      } else {
        AtomicFile.write(file, JsonMappers.INDENTED.writeValueAsString(unsaved) + "\n");
      }
    } catch (IOException e) {
      log.warn("What is not saved cannot be kept: {}", file, e);
    }
  }
}
