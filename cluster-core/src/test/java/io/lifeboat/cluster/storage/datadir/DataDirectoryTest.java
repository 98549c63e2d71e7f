package io.lifeboat.cluster.storage.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class DataDirectoryTest {
  private static final int STARTS = 8;
  @TempDir Path temp;

  @Test
  void rejectsSecondInstanceAndKeepsExistingFiles() throws IOException {
    try (DataDirectory first = DataDirectory.open(temp, 5)) {
      assertThatThrownBy(() -> DataDirectory.open(temp, 5))
          .isInstanceOf(DataDirectoryException.class)
          .hasMessageContaining(temp.toString())
          .hasMessageContaining("in use by another instance");
      assertThat(first.of(NodeId.of(3))).isEqualTo(first.root().resolve("n3"));
    }
    DataDirectory.open(temp, 5).close();
  }

  @Test
  void rejectedSecondInstanceDoesNotReleaseLock() throws Exception {
    try (DataDirectory first = DataDirectory.open(temp, 5)) {
      assertThatThrownBy(() -> DataDirectory.open(temp, 5))
          .isInstanceOf(DataDirectoryException.class);
      assertThat(lockedForAnotherProcess(first.root())).isTrue();
    }
    assertThat(lockedForAnotherProcess(temp)).isFalse();
  }

  private static boolean lockedForAnotherProcess(Path root) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                LockProbe.class.getName(),
                root.toRealPath().resolve("lifeboat.lock").toString())
            .inheritIO()
            .start();
    assertThat(process.waitFor(30, java.util.concurrent.TimeUnit.SECONDS)).isTrue();
    return process.exitValue() == LockProbe.LOCKED;
  }

  @Test
  void rejectsDifferentClusterSize() throws IOException {
    DataDirectory.open(temp, 3).close();
    assertThatThrownBy(() -> DataDirectory.open(temp, 5))
        .isInstanceOf(DataDirectoryException.class)
        .hasMessageContaining("a cluster of 3 nodes, not 5")
        .hasMessageContaining("--nodes 3");
    DataDirectory.open(temp, 3).close();
  }

  @Test
  void rejectsFileAsDirectoryWithOneSentenceMessage() throws IOException {
    Path file = Files.writeString(temp.resolve("file"), "not a directory");
    assertThatThrownBy(() -> DataDirectory.open(file, 5))
        .isInstanceOf(DataDirectoryException.class)
        .hasMessageContaining("cannot be used");
  }

  @Test
  void deletesTemporaryDirectoryRecursively() throws IOException {
    DataDirectory directory = DataDirectory.open(null, 5);
    Path root = directory.root();
    Files.createDirectories(root.resolve("n1"));
    Files.writeString(root.resolve("n1").resolve("n1-1.log"), "log");
    directory.close();
    assertThat(root).doesNotExist();
  }

  @Test
  void nextStartRemovesLeftoversOfKilledProcess() throws IOException {
    Path left = Files.createTempDirectory("lifeboat-cluster-");
    Files.writeString(left.resolve("lifeboat.lock"), "");
    try (DataDirectory next = DataDirectory.open(null, 5)) {
      awaitRemoved(left);
      assertThat(next.root()).exists();
    }
  }

  @Test
  void nextStartRemovesSetAsideDirectoryOfKilledProcess() throws IOException {
    Path left = Files.createTempDirectory("lifeboat-cluster-");
    Files.writeString(Files.createDirectory(left.resolve("n1")).resolve("n1-1.log"), "log");
    Path claim = Files.createFile(left.resolveSibling(left.getFileName() + ".claim"));

    DataDirectory.open(null, 5).close();

    awaitRemoved(left);
    awaitRemoved(claim);
  }

  @Test
  void setAsideDirectorySurvivesOtherStartsUntilRemoved() throws IOException {
    DataDirectory own = DataDirectory.open(null, 5);
    Path claim = own.root().resolveSibling(own.root().getFileName() + ".claim");
    own.keepOnClose();
    own.close();

    DataDirectory.open(null, 3).close();
    assertThat(own.root()).isNotEmptyDirectory();
    assertThat(claim).exists();

    DataDirectory.removeTemporary(own.root());
    assertThat(own.root()).doesNotExist();
    assertThat(claim).doesNotExist();
  }

  /** Another process on this machine may have started to remove it first. */
  private static void awaitRemoved(Path path) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(path));
  }

  @Test
  void concurrentStartsCleanUpSequentially() throws Exception {
    for (int left = 0; left < 20; left++) {
      Files.createFile(Files.createTempDirectory("lifeboat-cluster-").resolve("lifeboat.lock"));
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(STARTS)) {
      CyclicBarrier together = new CyclicBarrier(STARTS);
      Callable<Path> start =
          () -> {
            together.await();
            try (DataDirectory data = DataDirectory.open(null, 1)) {
              return data.root();
            }
          };
      for (Future<Path> root : threads.invokeAll(Collections.nCopies(STARTS, start))) {
        assertThat(root.get()).doesNotExist();
      }
    }
  }

  @Test
  void copiedIndexSurvivesRestart(@TempDir Path root) throws IOException {
    try (DataDirectory data = DataDirectory.open(root, 3)) {
      data.storeCopiedIndex(NodeId.of(2), 150);
    }
    try (DataDirectory data = DataDirectory.open(root, 3)) {
      assertThat(data.copiedIndices()).isEqualTo(Map.of(NodeId.of(2), 150L));
    }
  }
}
