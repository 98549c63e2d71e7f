package io.lifeboat.console.application.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.recording.replay.RecordedRuns;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class StoredSummariesTest {
  private static final InstantSource TOMORROW =
      InstantSource.offset(InstantSource.system(), Duration.ofDays(1));

  @TempDir Path folder;
  @TempDir Path elsewhere;
  private Path file;
  private Path entry;

  @BeforeEach
  void compressRecordingWithNotes() throws IOException {
    file = RecordedRuns.write(folder.resolve("a.lifeboat"), RecordedRuns.killed(200));
    entry = folder.resolve(".summaries/a.lifeboat.summary");
    cleanUp(file);
  }

  @Test
  void listIsSameAsByReading() throws IOException {
    Path drill =
        DrillRecordings.write(folder.resolve("b.lifeboat"), DrillRecordings.perfect("Ann", "李雷"));
    Path torn = RecordedRuns.write(folder.resolve("c.lifeboat"), RecordedRuns.killed(3));
    Files.write(torn, Arrays.copyOf(Files.readAllBytes(torn), (int) Files.size(torn) - 60));
    cleanUp(drill, torn);

    for (Path each : List.of(file, drill, torn)) {
      assertThat(stored(each)).contains(SummaryReader.read(each));
    }
    assertThat(recordings().list()).isEqualTo(recordings().summaries(List.of(file, drill, torn)));
  }

  @Test
  void listDoesNotReadFacts() throws IOException {
    List<RecordingSummary> intact = recordings().list();
    RecordingContent content = stored(file).orElseThrow();
    damageKeepingSizeAndDate();
    store(content);

    assertThat(recordings().list()).isEqualTo(intact);
    assertThat(SummaryReader.read(file).end()).isEqualTo(HistoryEnd.DAMAGED);
  }

  @Test
  void cleanupDoesNotReadProtectedRecordingAgain() throws IOException {
    RecordingContent content = stored(file).orElseThrow();
    // Reading would find nothing that protects it.
    Files.delete(file);
    Files.copy(RecordedRuns.write(elsewhere.resolve("a.gz"), Facts.healthy(3).records()), file);
    store(content);

    cleanUp(file);

    assertThat(stored(file)).contains(content);
  }

  @Test
  void showsTitleAndBookmarkThatWereAddedLater() throws IOException {
    Recordings recordings = recordings();
    long bookmarks = recordings.summary(file).bookmarks();

    SideNotes.NONE.withTitle("Later").plus(new SideNote(1, "here", true)).save(file);

    assertThat(recordings.summary(file).title()).isEqualTo("Later");
    assertThat(recordings.summary(file).bookmarks()).isEqualTo(bookmarks + 1);
  }

  @Test
  void badEntryIsIgnoredAndReplaced() throws IOException {
    List<RecordingSummary> right = recordings().list();
    String good = Files.readString(entry);

    for (String bad :
        List.of(
            "",
            "\0\1",
            "x".repeat(100_000),
            good.substring(0, good.length() / 2),
            good.replace("\"nodes\":3", "\"nodes\":4"))) {
      Files.writeString(entry, bad);
      assertThat(recordings().list()).isEqualTo(right);
      cleanUp(file);
      assertThat(entry).content().isEqualTo(good);
    }
  }

  @Test
  void missingEntryIsStoredByCleanupAndNotByListing() throws IOException {
    List<RecordingSummary> right = recordings().list();
    Files.delete(entry);

    assertThat(recordings().list()).isEqualTo(right);
    assertThat(recordings().summaries(List.of(file))).isEqualTo(right);
    assertThat(entry).doesNotExist();

    cleanUp(file);
    assertThat(stored(file)).isPresent();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java sees no time of the last change there")
  void noticesChangeThatKeepsSizeAndDate() throws IOException {
    FileTime before = Arrivals.copiedAt(file);
    Path probe = elsewhere.resolve("probe");
    await("the clock of the file system moves")
        .until(() -> Arrivals.copiedAt(Files.writeString(probe, "x")).compareTo(before) > 0);

    damageKeepingSizeAndDate();
    cleanUp(file);

    assertThat(recordings().summary(file).end()).isEqualTo(HistoryEnd.DAMAGED);
  }

  @Test
  void entryDoesNotApplyInAnotherFolder() throws IOException {
    store(expendable());
    Path sent = Files.move(folder, elsewhere.resolve("sent"));

    assertThat(new Recordings(sent).list().getFirst().hasNotes()).isTrue();
  }

  @Test
  void falseEntryNeitherDeletesNorShowsInForeignFolder() throws IOException {
    store(expendable());

    cleanUp(file);

    assertThat(file).exists();
    assertThat(recordings().summaries(List.of(file)).getFirst().hasNotes()).isTrue();
  }

  @Test
  void entriesGoWithTheirRecordings() throws IOException {
    Files.writeString(entry.resolveSibling("gone.lifeboat.summary"), "");
    Files.writeString(entry.resolveSibling("lifeboat1.tmp"), "");

    cleanUp(file);
    assertThat(entry.getParent().toFile().list()).containsExactly("a.lifeboat.summary");

    recordings().delete(file);
    assertThat(entry.getParent()).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
  void leavesTargetOfLinkAlone() throws IOException {
    Files.writeString(elsewhere.resolve("letter"), "");
    Files.delete(entry);
    Files.delete(entry.getParent());
    Files.createSymbolicLink(entry.getParent(), elsewhere);

    cleanUp(file);

    assertThat(elsewhere.toFile().list()).containsExactly("letter");
  }

  private void damageKeepingSizeAndDate() throws IOException {
    FileTime modified = Files.getLastModifiedTime(file);
    byte[] bytes = Files.readAllBytes(file);
    assertThat(Gzip.isCompressed(bytes)).isTrue();
    Arrays.fill(bytes, bytes.length / 2, bytes.length / 2 + 50, (byte) 0xFF);
    Files.setLastModifiedTime(Files.write(file, bytes), modified);
  }

  private RecordingContent expendable() throws IOException {
    return SummaryReader.read(
        RecordedRuns.write(elsewhere.resolve("plain.lifeboat"), Facts.healthy(3).records()));
  }

  private Optional<RecordingContent> stored(Path recording) throws IOException {
    return new StoredSummaries(folder).find(recording, StoredSummaries.stamp(recording));
  }

  private void store(RecordingContent content) throws IOException {
    new StoredSummaries(folder).put(file, StoredSummaries.stamp(file), content);
  }

  private Recordings recordings() {
    return new Recordings(folder, 1, 1_000_000, TOMORROW, Runnable::run);
  }

  private void cleanUp(Path... files) {
    new FolderCleanup(recordings(), 1, TOMORROW, new RecordingCompressor(folder, _ -> {}))
        .run(List.of(files));
  }
}
