package io.lifeboat.console.application.training.drill.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsavedDrillTest {
  @TempDir Path folder;

  @Test
  void textPassesFromEditorToEditorUntilItIsSaved() {
    Path file = folder.resolve("drills/unsaved.draft");
    UnsavedDrill first = new UnsavedDrill(file);
    assertThat(first.handTo(() -> "草稿")).isEmpty();
    first.takeBack().run();
    assertThat(first.handTo(() -> "草稿")).isEqualTo("草稿");

    UnsavedDrill second = new UnsavedDrill(file);
    second.takeBack().run();
    assertThat(second.handTo(() -> "")).as("kept while the editor stays closed").isEqualTo("草稿");
    second.takeBack().run();

    assertThat(file).doesNotExist();
  }

  @Test
  void unreadableDraftIsMovedAsideInsteadOfDeleted() throws IOException {
    byte[] utf16 = "草稿".getBytes(StandardCharsets.UTF_16);
    UnsavedDrill unsaved = new UnsavedDrill(Files.write(folder.resolve("unsaved.draft"), utf16));

    assertThat(unsaved.handTo(() -> "")).isEmpty();
    unsaved.takeBack().run();

    assertThat(folder.resolve("unsaved.draft.refused")).hasBinaryContent(utf16);
  }
}
