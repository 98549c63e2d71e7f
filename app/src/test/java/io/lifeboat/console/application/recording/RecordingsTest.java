package io.lifeboat.console.application.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.Redaction;
import io.lifeboat.console.History;
import io.lifeboat.console.application.FakeCluster;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingsTest {
  private static final Instant NOON = Instant.parse("2026-04-01T12:00:00Z");

  @TempDir Path folder;
  private Recordings recordings;

  @BeforeEach
  void open() {
    // A cleanup in the background could still hold the lock when a test starts its own.
    recordings =
        new Recordings(
            folder,
            Recordings.MAX_BYTES,
            HistoryWriter.DEFAULT_MAX_BYTES,
            InstantSource.system(),
            Runnable::run);
  }

  @Test
  void summarizesRunFromFile() throws IOException {
    Path file = record(run().records());

    RecordingSummary summary = recordings.list().getFirst();
    assertThat(summary.file()).isEqualTo(file);
    assertThat(summary.end()).isEqualTo(HistoryEnd.CLOSED);
    assertThat(summary.facts()).isEqualTo(run().records().size());
    assertThat(summary.lengthMicros()).isEqualTo(run().records().getLast().atMicros());
    assertThat(summary.nodes()).isEqualTo(3);
    assertThat(summary.seed()).isEqualTo(42L);
    assertThat(summary.leaderChanges()).isEqualTo(1);
    assertThat(summary.faults()).isEqualTo(1);
    assertThat(summary.bookmarks()).isEqualTo(1);
    assertThat(summary.bytes()).isEqualTo(Files.size(file));
    assertThat(summary.startedAt()).isNotNull();
    assertThat(History.read(file).facts()).isEqualTo(run().records());
  }

  @Test
  void fileNameContainsStartTimeAndSeed() throws IOException {
    Path first = record(run().records());
    Path second = record(run().records());

    assertThat(first.getFileName().toString())
        .matches("\\d{4}-\\d\\d-\\d\\d_\\d\\d-\\d\\d-\\d\\d_42\\.lifeboat");
    assertThat(second).isNotEqualTo(first);
  }

  @Test
  void detectsTornRecordingAfterCrash() throws IOException {
    Path file = record(run().records());
    List<String> lines = Files.readAllLines(file);
    Files.writeString(file, String.join("\n", lines.subList(0, 8)) + "\n{\"sequence\":8,\"at");

    RecordingSummary summary = recordings.summary(file);
    assertThat(summary.end()).isEqualTo(HistoryEnd.TORN);
    assertThat(summary.facts()).isEqualTo(7);
    assertThat(summary.mayBeInProgress()).isTrue();

    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(3_600)));
    assertThat(recordings.summary(file).mayBeInProgress()).isFalse();
  }

  @Test
  void reportsErrorLineForCorruptAndUnrecognizedFiles() throws IOException {
    Path file = record(run().records());
    List<String> lines = Files.readAllLines(file);
    lines.set(4, "nonsense");
    Files.write(file, lines);
    Path foreign = folder.resolve("letter.lifeboat");
    Files.writeString(foreign, "Dear Sir or Madam\n");

    RecordingSummary damaged = recordings.summary(file);
    assertThat(damaged.end()).isEqualTo(HistoryEnd.DAMAGED);
    assertThat(damaged.damage().line()).isEqualTo(5);
    assertThat(damaged.facts()).isEqualTo(3);
    assertThat(recordings.summary(foreign).damage().line()).isEqualTo(1);
    assertThat(recordings.summary(foreign).damage().message()).contains("a history starts with");
  }

  @Test
  void evictsOldestRecordingsUnlessBookmarkedOrTitled() throws IOException {
    List<FactRecord> plain = Facts.healthy(3).records();
    Path marked = old("2026-01-01_00-00-00_1", run().records());
    Path titled = old("2026-01-02_00-00-00_1", plain);
    recordings.setTitle(titled, "The night shift");
    Path oldest = old("2026-01-03_00-00-00_1", plain);
    Path later = old("2026-01-04_00-00-00_1", plain);
    long used = compressedSize(oldest) + compressedSize(later);
    Recordings small =
        new Recordings(
            folder, used - 1, 10_000, InstantSource.fixed(NOON.plusSeconds(99_999)), Runnable::run);

    small.startRecording(new FakeCluster(), _ -> {}).close();

    assertThat(oldest).doesNotExist();
    assertThat(later).exists();
    assertThat(marked).exists();
    assertThat(titled).exists();
    assertThat(small.deleted())
        .singleElement()
        .asString()
        .contains(oldest.getFileName().toString());
  }

  @Test
  void keepsNotesAndDrillsOverLimitAndWarns() throws IOException {
    Path noted =
        old(
            "a",
            Facts.healthy(3)
                .requested("c1", new LogbookCommand.WriteNote("a remark", false))
                .records());
    Path notedLater = old("b", Facts.healthy(3).records());
    SideNotes.NONE.plus(new SideNote(5_000, "look here", false)).save(notedLater);
    Path drill = folder.resolve("c.lifeboat");
    DrillRecordings.write(drill, DrillRecordings.perfect("Ann"));
    Path plain = old("d", Facts.healthy(3).records());
    InstantSource later = InstantSource.fixed(Instant.now().plusSeconds(99_999));
    Recordings small = new Recordings(folder, 1, 10_000, later, Runnable::run);
    List<Text> warnings = new ArrayList<>();

    small.startRecording(new FakeCluster(), warnings::add).close();

    assertThat(List.of(noted, notedLater, drill)).allMatch(Files::exists);
    assertThat(plain).doesNotExist();
    assertThat(warnings).extracting(Text::key).containsExactly(RecordingMsg.OVER_LIMIT);
    assertThat(small.limitWarning()).isPresent();
    assertThat(recordings.limitWarning()).isEmpty();
  }

  @Test
  void freshCopyOutlivesOlderRecordingWhateverItsNameAndDate() throws IOException {
    Path own = old("2026-03-01_00-00-00_1", Facts.healthy(3).records());
    Path probe = folder.resolve("probe");
    Instant arrived = Files.getLastModifiedTime(Files.writeString(probe, "x")).toInstant();
    Awaitility.await("the clock of the file system moves")
        .until(() ->
            Files.getLastModifiedTime(Files.writeString(probe, "x")).toInstant().isAfter(arrived));
    Path copy =
        Files.write(folder.resolve("2020-01-01_00-00-00_1.lifeboat"), Files.readAllBytes(own));
    Files.setLastModifiedTime(copy, FileTime.from(Instant.parse("2020-01-01T00:00:00Z")));
    Recordings small =
        new Recordings(folder, compressedSize(copy), 10_000, InstantSource.system(), Runnable::run);
    List<Text> warnings = new ArrayList<>();

    small.startRecording(new FakeCluster(), warnings::add).close();

    assertThat(copy).exists();
    assertThat(own).doesNotExist();
    assertThat(warnings).isEmpty();
  }

  @Test
  void longRecordingSurvivesRestartsWhenFolderIsFull() throws IOException {
    Path marked = old("2026-01-01_00-00-00_1", run().records());
    Path day = old("2026-01-02_00-00-00_1", Facts.healthy(3).records());
    Recordings small =
        new Recordings(
            folder, Files.size(day) + 500, 10_000, InstantSource.fixed(NOON), Runnable::run);

    small.startRecording(new FakeCluster(), _ -> {}).close();
    small.startRecording(new FakeCluster(), _ -> {}).close();

    assertThat(Files.size(marked)).isGreaterThan(500);
    assertThat(day).exists();
    assertThat(small.deleted()).isEmpty();
  }

  @Test
  void neverEvictsUnreadableRecordings() throws IOException {
    List<FactRecord> plain = Facts.healthy(3).records();
    Path noted = old("2026-01-01_00-00-00_1", plain);
    byte[] latin1 = "{\"title\": \"Prüfung\"}".getBytes(StandardCharsets.ISO_8859_1);
    Files.write(SideNotes.fileFor(noted), latin1);
    Path damaged = old("2026-01-02_00-00-00_1", plain);
    List<String> lines = Files.readAllLines(damaged);
    lines.set(4, "nonsense");
    Files.write(damaged, lines);
    Files.setLastModifiedTime(damaged, FileTime.from(NOON));
    Path expendable = old("2026-01-03_00-00-00_1", plain);
    Recordings small =
        new Recordings(
            folder, 1, 1_000, InstantSource.fixed(NOON.plusSeconds(99_999)), Runnable::run);

    small.startRecording(new FakeCluster(), _ -> {}).close();

    assertThat(noted).exists();
    assertThat(SideNotes.fileFor(noted)).hasBinaryContent(latin1);
    assertThat(damaged).exists();
    assertThat(expendable).doesNotExist();
  }

  @Test
  void readsTitleFromUtf8AndUtf16WithBom() throws IOException {
    Path file = old("2026-01-01_00-00-00_1", Facts.healthy(3).records());
    SideNotes.NONE.withTitle("Night shift").save(file);
    Path notes = SideNotes.fileFor(file);
    String text = "\uFEFF" + Files.readString(notes);

    for (Charset saved : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.write(notes, text.getBytes(saved));
      assertThat(new Recordings(folder).summary(file).title()).isEqualTo("Night shift");
    }
  }

  @Test
  void movesUnreadableNotesAsideBeforeSaving() throws IOException {
    Path file = folder.resolve("a.lifeboat");
    Files.writeString(SideNotes.fileFor(file), "written by hand");

    SideNotes.NONE.withTitle("new").save(file);

    assertThat(SideNotes.of(file).title()).isEqualTo("new");
    assertThat(folder.resolve("a.lifeboat.notes.json.refused")).hasContent("written by hand");
  }

  @Test
  void neverEvictsPossiblyActiveRecording() throws IOException {
    Path going = record(run().pause(1).records().subList(0, 9));
    List<String> lines = Files.readAllLines(going);
    Files.writeString(going, String.join("\n", lines.subList(0, 8)) + "\n");
    Recordings small = new Recordings(folder, 1, 1_000, InstantSource.system(), Runnable::run);

    small.startRecording(new FakeCluster(), _ -> {}).close();

    assertThat(going).exists();
    assertThat(small.deleted()).isEmpty();
  }

  @Test
  void exportCopiesNotesAndNeverOverwrites() throws IOException {
    Path file = record(run().records());
    SideNotes.NONE.plus(new SideNote(5_000, "look here", true)).save(file);
    Path copy = folder.resolve("elsewhere.lifeboat");

    RecordingExport.write(file, copy);

    assertThat(copy).hasSameBinaryContentAs(file);
    assertThat(SideNotes.of(copy).notes()).containsExactly(new SideNote(5_000, "look here", true));
    assertThatThrownBy(() -> RecordingExport.write(file, copy))
        .isInstanceOf(FileAlreadyExistsException.class);

    recordings.delete(copy);
    assertThat(copy).doesNotExist();
    assertThat(SideNotes.fileFor(copy)).doesNotExist();
    assertThat(file).exists();
  }

  @Test
  void sortsNotesAndRejectsUnknownFormat() throws IOException {
    Path file = folder.resolve("a.lifeboat");
    SideNotes notes =
        SideNotes.NONE.plus(new SideNote(9, "later", false)).plus(new SideNote(1, "first", true));
    notes.withTitle("  Drill 3 ").save(file);

    SideNotes read = SideNotes.of(file);
    assertThat(read.title()).isEqualTo("Drill 3");
    assertThat(read.notes()).extracting(SideNote::text).containsExactly("first", "later");

    Files.writeString(SideNotes.fileFor(file), "{\"lifeboatNotes\":7,\"title\":\"\",\"notes\":[]}");
    assertThatThrownBy(() -> SideNotes.of(file)).hasMessageContaining("version");
    Files.writeString(SideNotes.fileFor(file), "[]", StandardOpenOption.TRUNCATE_EXISTING);
    assertThatThrownBy(() -> SideNotes.of(file)).isInstanceOf(IOException.class);
  }

  @Test
  void redactsLocalPaths() {
    Redaction redaction =
        Redaction.of(Map.of(Path.of("/home/kim"), "home", Path.of("/home/kim/run 1"), "data"));

    assertThat(redaction.apply("{\"detail\":\"/home/kim/run 1/n1/x.log: no space\"}"))
        .isEqualTo("{\"detail\":\"‹data›/n1/x.log: no space\"}");
    assertThat(redaction.apply("{\"detail\":\"/home/kim/other\"}"))
        .isEqualTo("{\"detail\":\"‹home›/other\"}");
    assertThat(redaction.apply("{\"do\":\"verify-backup\",\"name\":\"/mnt/kims/b1\"}"))
        .isEqualTo("{\"do\":\"verify-backup\",\"name\":\"‹elsewhere›/b1\"}");
    assertThat(redaction.apply("{\"detail\":\"there is no backup /mnt/kims/b1\"}"))
        .isEqualTo("{\"detail\":\"there is no backup ‹elsewhere›/b1\"}");
    assertThat(redaction.apply("{\"name\":\"n1/n2\"}")).isEqualTo("{\"name\":\"n1/n2\"}");
  }

  static long compressedSize(Path file) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Gzip.write(new ByteArrayInputStream(Files.readAllBytes(file)), new byte[0], out);
    return out.size();
  }

  private static Facts run() {
    return Facts.healthy(3)
        .fault("f1", FaultKind.KILL, 1, FaultPhase.INJECTING, null)
        .killed(1)
        .fault("f1", FaultKind.KILL, 1, FaultPhase.VERIFIED, null)
        .ready(2, 2)
        .requested("c1", new LogbookCommand.WriteNote("a remark", false))
        .requested("c2", new LogbookCommand.WriteNote("here", true));
  }

  private Path record(List<FactRecord> facts) throws IOException {
    FakeCluster cluster = new FakeCluster();
    try (Recorder recorder = recordings.startRecording(cluster, _ -> {})) {
      cluster.tell(facts);
      return recorder.file();
    }
  }

  private Path old(String name, List<FactRecord> facts) throws IOException {
    Path file = folder.resolve(name + Recordings.SUFFIX);
    Files.move(record(facts), file);
    return file;
  }
}
