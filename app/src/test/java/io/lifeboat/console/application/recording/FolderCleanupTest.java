package io.lifeboat.console.application.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.console.History;
import io.lifeboat.console.application.FakeCluster;
import io.lifeboat.console.application.recording.RecordingCompressor.Step;
import io.lifeboat.console.application.recording.replay.RecordedRuns;
import io.lifeboat.console.application.state.Facts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FolderCleanupTest {
  private static final InstantSource TOMORROW =
      InstantSource.offset(InstantSource.system(), Duration.ofDays(1));

  @TempDir Path folder;
  @TempDir Path afterKill;

  private interface Action {
    void run() throws IOException;
  }

  @Test
  void compressesOldestUntilFolderFits() throws IOException {
    Path oldest = write("a");
    Path newest = write("b");
    byte[] content = Files.readAllBytes(oldest);
    FileTime modified = Files.getLastModifiedTime(oldest);
    SideNotes.NONE.withTitle("Kept").save(oldest);
    Recordings small = recordings(folder, Files.size(oldest) + Files.size(newest) - 1);

    small.startRecording(new FakeCluster(), _ -> {}).close();

    assertThat(Gzip.isCompressed(oldest)).isTrue();
    assertThat(Gzip.isCompressed(newest)).isFalse();
    assertThat(contentOf(oldest)).isEqualTo(content);
    assertThat(Files.getLastModifiedTime(oldest).toMillis()).isEqualTo(modified.toMillis());
    assertThat(small.summary(oldest).title()).isEqualTo("Kept");
    assertThat(small.summary(oldest).end()).isEqualTo(HistoryEnd.CLOSED);
    assertThat(small.deleted()).isEmpty();
  }

  @Test
  void compressionDoesNotMakeRecordingNewer() throws IOException {
    Path oldest = write("a");
    Path newest = write("b");
    Instant written = Files.getLastModifiedTime(newest).toInstant();
    Path probe = afterKill.resolve("probe");
    await("the clock of the file system moves")
        .until(() ->
            Files.getLastModifiedTime(Files.writeString(probe, "x")).toInstant().isAfter(written));
    cleanUp(folder, Files.size(oldest) + Files.size(newest) - 1);

    assertThat(new Arrivals(folder).oldestFirst(List.of(newest, oldest)))
        .containsExactly(oldest, newest);
  }

  @ParameterizedTest
  @EnumSource(Step.class)
  void killAfterAnyStepLosesNothing(Step step) throws IOException {
    Path file = write("a");
    byte[] content = Files.readAllBytes(file);
    SideNotes.NONE.withTitle("Kept").save(file);

    cleanUp(1, step, this::copyFolderAsKillLeavesIt);

    Path left = afterKill.resolve("a.lifeboat");
    assertThat(contentOf(left)).isEqualTo(content);
    assertThat(new Recordings(afterKill).list())
        .extracting(RecordingSummary::title)
        .containsExactly("Kept");

    cleanUp(afterKill, 1);

    assertThat(Gzip.isCompressed(left)).isTrue();
    assertThat(contentOf(left)).isEqualTo(content);
    assertThat(afterKill.toFile().list())
        .containsExactlyInAnyOrder(
            "a.lifeboat", "a.lifeboat.notes.json", "compressed.log", ".lock", ".summaries");
  }

  @Test
  void badCopyNeitherReplacesRecordingNorCausesDeletion() throws IOException {
    Path old = write("a");
    cleanUp(folder, Files.size(old) - 1);
    Path file = write("b");
    byte[] content = Files.readAllBytes(file);

    cleanUp(
        Files.size(old),
        Step.WRITTEN,
        () -> {
          Path part = parts().getFirst();
          Files.write(part, Arrays.copyOf(Files.readAllBytes(part), 100));
        });

    assertThat(file).hasBinaryContent(content);
    assertThat(old).exists();
    assertThat(parts()).isEmpty();
  }

  @Test
  void recordingThatGrowsMeanwhileKeepsItsEnd() throws IOException {
    Path file = write("a");

    cleanUp(1, Step.LOGGED, () -> Files.writeString(file, "\n\n", StandardOpenOption.APPEND));

    assertThat(file).content().endsWith("\n\n\n");
  }

  @Test
  void recordingThatIsDeletedMeanwhileStaysDeleted() throws IOException {
    Path file = write("a");

    cleanUp(Files.size(file) - 1, Step.LOGGED, () -> Files.delete(file));

    assertThat(file).doesNotExist();
    assertThat(parts()).isEmpty();
  }

  @Test
  void recordingThatIsOpenedMeanwhileIsLeftAlone() throws IOException {
    Path file = write("a");
    List<RecordingLock> locks = new ArrayList<>();

    cleanUp(1, Step.WRITTEN, () -> locks.add(new Recordings(folder).lock(file)));
    locks.forEach(RecordingLock::close);

    assertThat(file).content().contains("lifeboatHistory");
  }

  @Test
  void secondCleanupLeavesFirstOneAlone() throws IOException {
    Path file = write("a");
    byte[] content = Files.readAllBytes(file);
    List<Boolean> compressedBySecond = new ArrayList<>();

    cleanUp(
        content.length - 1,
        Step.WRITTEN,
        () -> {
          cleanUp(folder, content.length - 1);
          compressedBySecond.add(Gzip.isCompressed(file));
        });

    assertThat(compressedBySecond).containsExactly(false);
    assertThat(Gzip.isCompressed(file)).isTrue();
    assertThat(contentOf(file)).isEqualTo(content);
  }

  @Test
  void runOfSuspendedConsoleIsLeftAlone() throws IOException {
    FakeCluster cluster = new FakeCluster();
    Path file;
    try (Recorder recorder = recordings(folder, 1).startRecording(cluster, _ -> {})) {
      file = recorder.file();
      cleanUp(folder, 1);
      cluster.tell(Facts.healthy(3).records());
    }

    assertThat(History.read(file).facts()).isEqualTo(Facts.healthy(3).records());
    assertThat(RecordingLocks.isInUse(file)).isFalse();
  }

  @Test
  void compressedRecordingIsNotDeletedWhileAnyWindowReplaysIt() throws IOException {
    Path file = write("a");
    cleanUp(folder, Files.size(file) - 1);

    try (var _ = new Recordings(folder).lock(file)) {
      new Recordings(folder).lock(file).close();
      cleanUp(folder, 1);
      assertThat(file).exists();
    }
    cleanUp(folder, 1);

    assertThat(file).doesNotExist();
  }

  @Test
  void listsButNeverDeletesWhatUserCompressed() throws IOException {
    Path own = RecordedRuns.write(folder.resolve("a.lifeboat.gz"), Facts.healthy(3).records());

    recordings(folder, 1).startRecording(new FakeCluster(), _ -> {}).close();

    assertThat(new Recordings(folder).list()).extracting(RecordingSummary::file).contains(own);
  }

  @Test
  void warnsOnlyIfCompressionCannotHelp() throws IOException {
    Path file = write("a");
    SideNotes.NONE.withTitle("Kept").save(file);

    assertThat(recordings(folder, Files.size(file) - 1).limitWarning()).isEmpty();
  }

  @Test
  @Tag("integration")
  void locksOfAnotherProcessCountUntilItIsKilled() throws Exception {
    Path file = write("a");
    long limit = Files.size(file) - 1;

    for (List<String> locked : List.of(List.of("a.lifeboat"), List.<String>of())) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
      command.addAll(List.of(RecordingLocks.class.getName(), folder.toString()));
      command.addAll(locked);
      Process other = new ProcessBuilder(command).start();
      try {
        await("the lock")
            .atMost(Duration.ofMinutes(1))
            .until(() -> Files.deleteIfExists(folder.resolve("locked")));
        cleanUp(folder, limit);
        assertThat(Gzip.isCompressed(file)).isFalse();
      } finally {
        other.destroyForcibly().waitFor();
      }
    }
    cleanUp(folder, limit);

    assertThat(Gzip.isCompressed(file)).isTrue();
  }

  private Path write(String name) throws IOException {
    return RecordedRuns.write(folder.resolve(name + Recordings.SUFFIX), Facts.healthy(3).records());
  }

  private static Recordings recordings(Path in, long limit) {
    return new Recordings(in, limit, 1_000_000, TOMORROW, Runnable::run);
  }

  private static void cleanUp(Path in, long limit) throws IOException {
    cleanUp(in, limit, new RecordingCompressor(in, _ -> {}));
  }

  private void cleanUp(long limit, Step after, Action action) throws IOException {
    cleanUp(
        folder,
        limit,
        new RecordingCompressor(
            folder,
            step -> {
              try {
                if (step == after) {
                  action.run();
                }
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            }));
  }

  private static void cleanUp(Path in, long limit, RecordingCompressor compressor)
      throws IOException {
    new FolderCleanup(recordings(in, limit), limit, TOMORROW, compressor)
        .run(filesIn(in, Recordings.SUFFIX));
  }

  /** Leaves out the lock file, because closing it would release the locks. */
  private void copyFolderAsKillLeavesIt() throws IOException {
    for (Path file : filesIn(folder, "")) {
      if (!file.endsWith(".lock")) {
        Files.copy(file, afterKill.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private List<Path> parts() throws IOException {
    return filesIn(folder, ".part");
  }

  private static List<Path> filesIn(Path in, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(in)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  private static byte[] contentOf(Path file) throws IOException {
    try (InputStream in = Gzip.open(file)) {
      return in.readAllBytes();
    }
  }
}
