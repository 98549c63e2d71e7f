package io.lifeboat.console.application.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DebriefArchive;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds debriefs in what released versions have stored. */
class RecordedDebriefsTest {
  @TempDir Path folder;
  private Path recording;
  private RecordedDebriefs archive;
  private DrillHistory.Attempt attempt;

  @BeforeEach
  void unpack() throws IOException {
    Path data = Released.unpack("34639ca", folder).resolve("user/data/lifeboat");
    recording = data.resolve("recordings/2026-12-26_11-05-19_7.lifeboat");
    archive = new RecordedDebriefs(new Recordings(recording.getParent()));
    attempt = DrillHistory.in(data).load().done().getFirst();
  }

  private static String describe(DebriefArchive.Result result) {
    return switch (result) {
      case DebriefArchive.Found(Debrief debrief) ->
          debrief.score().drill() + " " + debrief.score().points();
      case DebriefArchive.Missing(Text reason) -> Messages.of(Language.ENGLISH).format(reason);
    };
  }

  private String find() {
    return describe(archive.find(attempt, List.of(attempt)));
  }

  private DrillHistory.Attempt endingAt(String at) {
    return new DrillHistory.Attempt(
        at, attempt.drill(), 7, 0, 70, "done", null, null, null, null, false, null);
  }

  @Test
  void findsRecordingOfEarlierVersionEvenIfRenamed() throws IOException {
    assertThat(find()).isEqualTo("the-leader-dies 67");
    Files.move(recording, recording.resolveSibling("my first.lifeboat"));
    assertThat(find()).isEqualTo("the-leader-dies 67");
  }

  @Test
  void findsCompressedCaseOnCall() throws IOException {
    Path release = Released.unpack("55927ab", folder.resolve("later"));
    List<DrillHistory.Attempt> history =
        DrillHistory.in(release.resolve("home/data/lifeboat")).load().done();
    RecordedDebriefs later = new RecordedDebriefs(new Recordings(release));

    assertThat(describe(later.find(history.get(1), history)))
        .isEqualTo("on-call-all-processes-run 50");
    assertThat(describe(later.find(history.get(2), history))).contains("deleted or moved");
  }

  @Test
  void otherAttemptWithSameSeedDoesNotGetThisDebrief() {
    List<DrillHistory.Attempt> history =
        List.of(endingAt("2026-12-26T11:00:00Z"), attempt, endingAt("2026-12-26T11:10:00Z"));

    assertThat(describe(archive.find(history.getFirst(), history))).contains("deleted or moved");
    assertThat(describe(archive.find(attempt, history))).isEqualTo("the-leader-dies 67");
    assertThat(describe(archive.find(history.getLast(), history))).contains("deleted or moved");
    assertThat(describe(archive.find(endingAt("no time"), history))).contains("deleted or moved");
  }

  @Test
  void reportsDeletedRecording() throws IOException {
    Files.delete(recording);
    assertThat(find()).contains("deleted or moved");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 1_000, 500_000})
  void reportsRecordingThatIsCutShort(int bytes) throws IOException {
    Files.write(recording, Arrays.copyOf(Files.readAllBytes(recording), bytes));
    assertThat(find()).contains(recording.getFileName() + " is damaged or incomplete");
  }

  @Test
  void reportsDamageInTheMiddle() throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(recording));
    lines.set(1_000, "not a fact");
    Files.write(recording, lines);
    assertThat(find()).contains("is damaged or incomplete");
  }
}
