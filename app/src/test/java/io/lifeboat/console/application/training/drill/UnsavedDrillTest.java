package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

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
}
