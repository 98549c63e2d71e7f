package io.lifeboat.cluster.storage.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacedFilesTest {

  private static final NodeId N2 = NodeId.of(2);

  @TempDir Path root;

  private Path write(String content) throws IOException {
    return Files.writeString(Files.createDirectories(root.resolve("n2")).resolve("log"), content);
  }

  @Test
  void keepsNewestFoldersAndForeignFiles() throws IOException {
    Files.createDirectories(root.resolve("replaced/mine"));
    for (int i = 1; i <= 11; i++) {
      write("life " + i);
      ReplacedFiles.move(DataDirectory.ofParent(root), N2);
    }

    assertThat(root.resolve("n2")).doesNotExist();
    assertThat(root.resolve("replaced").toFile().list())
        .containsExactlyInAnyOrder("mine", "7-n2", "8-n2", "9-n2", "10-n2", "11-n2");
    assertThat(root.resolve("replaced/11-n2/log")).hasContent("life 11");
  }

  @Test
  void oversizedFolderDisplacesOlderOnesButStays() throws IOException {
    Path log = write("small");
    ReplacedFiles.copy(DataDirectory.ofParent(root), N2);
    assertThat(root.resolve("replaced/1-n2/log")).hasSameBinaryContentAs(log);
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.setLength(ReplacedFiles.MAX_BYTES + 1);
    }

    ReplacedFiles.move(DataDirectory.ofParent(root), N2);

    assertThat(root.resolve("replaced").toFile().list()).containsExactly("2-n2");
  }
}
