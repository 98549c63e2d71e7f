package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Plants each fault that the rules must find. */
@EnabledOnOs(OS.LINUX)
@ExtendWith(OpenFileRules.class)
class OpenFileRulesTest {
  @TempDir Path folder;

  @Test
  void detectsChangesToOpenFile() throws IOException {
    Path file = Files.writeString(Files.createDirectory(folder.resolve("n1")).resolve("a"), "a");
    Path next = Files.writeString(folder.resolve("b"), "b");
    try (var _ = FileChannel.open(file);
        var _ = FileChannel.open(next)) {
      Path moved = Files.move(folder.resolve("n1"), folder.resolve("n2")).resolve("a");
      assertFound("RENAMED while open");
      Files.move(next, moved, StandardCopyOption.ATOMIC_MOVE);
      assertFound("REPLACED while open");
      Files.delete(moved);
      assertFound("DELETED while open");
    }
  }

  @Test
  void detectsChangesToMappedFile() throws IOException {
    Path file = Files.writeString(folder.resolve("a"), "abc");
    try (Arena arena = Arena.ofConfined()) {
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        channel.map(FileChannel.MapMode.READ_ONLY, 0, 3, arena);
        channel.truncate(1);
      }
      assertFound("TRUNCATED while mapped");
      assertThat(file.toFile().delete()).isTrue();
      assertFound("DELETED while mapped");
    }
  }

  private static void assertFound(String start) {
    assertThat(OpenFileRules.takeBroken()).singleElement().asString().startsWith(start);
  }
}
