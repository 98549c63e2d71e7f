package io.lifeboat.console.application.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
  @TempDir Path directory;

  @Test
  void createsDirectoryAndReplacesFile() throws IOException {
    Path file = directory.resolve("new/file.txt");

    AtomicFile.write(file, "first");
    AtomicFile.write(file, "second");

    assertThat(file).hasContent("second");
    assertThat(file.getParent().toFile().list()).containsExactly("file.txt");
  }

  @Test
  void failedWriteLeavesNoTemporaryFile() throws IOException {
    Path occupied = directory.resolve("occupied");
    Files.createDirectories(occupied.resolve("child"));

    assertThatIOException().isThrownBy(() -> AtomicFile.write(occupied, "text"));

    assertThat(directory.toFile().list()).containsExactly("occupied");
  }
}
