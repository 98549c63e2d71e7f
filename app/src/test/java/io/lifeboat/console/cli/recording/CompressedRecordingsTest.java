package io.lifeboat.console.cli.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.SideNotes;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import io.lifeboat.console.cli.CommandRun;
import io.lifeboat.console.cli.common.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class CompressedRecordingsTest {
  private static final SideNotes NOTES =
      SideNotes.NONE.withTitle("夜班").plus(new SideNote(5_000, "look here", true));

  @TempDir Path folder;
  @TempDir Path elsewhere;
  private Path plain;

  @BeforeEach
  void record() throws IOException {
    plain = folder.resolve("ann.lifeboat");
    DrillRecordings.write(plain, DrillRecordings.perfect("Ann"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann.lifeboat.gz", "ann.lifeboat", "attachment"})
  void everyCommandReadsGzip(String name) throws IOException {
    Path file = Files.write(elsewhere.resolve(name), gzip(Files.readAllBytes(plain)));

    for (String command : List.of("score", "report", "check-history", "open")) {
      CommandRun expected = run(command, plain);
      CommandRun actual = run(command, file);
      assertThat(actual.code()).as(actual.output()).isEqualTo(expected.code());
      assertThat(withoutName(actual, file)).isEqualTo(withoutName(expected, plain));
    }
    assertThat(run("score", elsewhere).output()).contains("Ann", "70");
    assertThat(run("recordings", "--folder", elsewhere).output()).contains(name, "complete");
  }

  @Test
  void findsCompressedRecordingWithoutItsExtension() throws IOException {
    Files.write(elsewhere.resolve("ann.lifeboat.gz"), gzip(Files.readAllBytes(plain)));

    assertThat(run("score", elsewhere.resolve("ann")).code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}",
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":1}",
        "0 :invoke :write 1\n0 :ok :write 1\n"
      })
  void checksCompressedHistoriesOfOtherTools(String history) throws IOException {
    byte[] packed = gzip(history.getBytes(StandardCharsets.UTF_8));
    Path file = elsewhere.resolve("history");

    assertThat(run("check-history", Files.write(file, packed)).output())
        .contains("linearizable (1 operation");
    assertRefused(
        run("check-history", Files.write(file, Arrays.copyOf(packed, packed.length - 9))),
        "(gzip) is cut short");
    packed[packed.length - 6] ^= 1;
    assertRefused(run("check-history", Files.write(file, packed)), "(gzip) is damaged");
  }

  @Test
  void refusesBomb() throws IOException {
    Path bomb = repeated("\n", 200);

    for (String command : List.of("score", "report", "check-history", "open")) {
      assertRefused(run(command, bomb), "more than 500 times its size");
    }
    assertThat(run("recordings", "--folder", elsewhere).output()).contains("large", "damaged");
  }

  @Test
  void limitOfHistoryAppliesToUnpackedSize() throws IOException {
    Path history = repeated("{:process 0 :type :invoke :f :write :value 1 :time 1200300}\n", 40);

    assertRefused(run("check-history", history), "larger than 512 MB when unpacked");
  }

  /** Each member has 16 MB. */
  private Path repeated(String line, int members) throws IOException {
    Path file = elsewhere.resolve("large.lifeboat.gz");
    byte[] member = gzip(line.repeat((16 << 20) / line.length()).getBytes(StandardCharsets.UTF_8));
    try (OutputStream out = Files.newOutputStream(file)) {
      for (int i = 0; i < members; i++) {
        out.write(member);
      }
    }
    return file;
  }

  @Test
  void checkHistorySaysWhenRecordingWasCutShort() throws IOException {
    Path page = elsewhere.resolve("page.html");
    assertThat(run("check-history", plain, "--report", page).output()).doesNotContain("cut short");
    assertThat(page).content().doesNotContain("cut short");
    assertThat(run("check-history", plain, "--json").output()).doesNotContain("cutShort");

    byte[] text = Files.readAllBytes(plain);
    for (byte[] whole : List.of(text, gzip(text))) {
      Path cut = Files.write(elsewhere.resolve("cut"), Arrays.copyOf(whole, whole.length - 200));

      assertThat(run("check-history", cut, "--report", page).output()).contains("was cut short");
      assertThat(page).content().contains("was cut short");
      assertThat(run("check-history", cut, "--json").output())
          .containsPattern("\"cutShort\" ?: true");
    }
  }

  @Test
  void exportIsOneFileWithNotes() throws IOException {
    NOTES.save(plain);

    assertThat(run("recordings", "export", plain, "--out", elsewhere).code()).isZero();

    Path copy = elsewhere.resolve("ann.lifeboat.gz");
    assertThat(elsewhere.toFile().list()).containsExactly("ann.lifeboat.gz");
    assertThat(run("report", copy).output()).contains("夜班", "look here");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(copy))) {
      assertThat(plain).hasBinaryContent(in.readAllBytes());
    }
    assertRefused(run("recordings", "export", plain, "--out", copy), "already exists");
  }

  @Test
  void receiverChangesNotesAndPassesThemOn() throws IOException {
    SideNotes.NONE.withTitle("First").save(plain);
    Path copy = elsewhere.resolve("copy.gz");
    run("recordings", "export", plain, "--out", copy);
    Path text = elsewhere.resolve("text.lifeboat");
    run("recordings", "export", copy, "--out", text);
    assertThat(text).hasSameBinaryContentAs(plain);
    assertThat(SideNotes.of(text).title()).isEqualTo("First");

    new Recordings(elsewhere).setTitle(copy, "");
    assertThat(SideNotes.of(copy)).isEqualTo(SideNotes.NONE);

    NOTES.save(copy);
    run("recordings", "export", copy, "--out", elsewhere.resolve("next.gz"));
    assertThat(SideNotes.of(elsewhere.resolve("next.gz"))).isEqualTo(NOTES);
  }

  @Test
  void exportNeverHidesDamageOrDropsNotes() throws IOException {
    byte[] packed = gzip(Files.readAllBytes(plain));
    packed[packed.length - 6] ^= 1;
    Path damaged = Files.write(folder.resolve("damaged.gz"), packed);
    Files.writeString(SideNotes.fileFor(plain), "by hand");

    assertRefused(run("recordings", "export", damaged, "--out", elsewhere), "(gzip) is damaged");
    assertRefused(run("recordings", "export", plain, "--out", elsewhere), "notes.json");
    assertThat(elsewhere).isEmptyDirectory();
  }

  @Test
  void notesFollowRecordingThatGzipRenamed() throws IOException {
    NOTES.save(plain);
    Path renamed = Files.write(folder.resolve("ann.lifeboat.gz"), gzip(Files.readAllBytes(plain)));
    assertThat(SideNotes.of(renamed)).isEqualTo(SideNotes.NONE);

    Files.delete(plain);

    assertThat(SideNotes.of(renamed)).isEqualTo(NOTES);
  }

  private static void assertRefused(CommandRun run, String reason) {
    assertThat(run.output()).contains(reason);
    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
  }

  private static String withoutName(CommandRun run, Path file) {
    return run.output().replace(file.toString(), "").replace(file.getFileName().toString(), "");
  }

  private static CommandRun run(Object... arguments) {
    return CommandRun.of(Arrays.stream(arguments).map(String::valueOf).toArray(String[]::new));
  }

  private static byte[] gzip(byte[] content) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(content);
    }
    return packed.toByteArray();
  }
}
