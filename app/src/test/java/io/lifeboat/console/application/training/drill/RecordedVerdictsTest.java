package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recorded plays that lists of actions judged wrongly. */
class RecordedVerdictsTest {
  @TempDir Path folder;

  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private DrillScore score(String name, UnaryOperator<String> change) throws IOException {
    return read(name, change).score().orElseThrow();
  }

  private Debrief debrief(String name) throws IOException {
    RecordedScore recorded = read(name, text -> text);
    return Debrief.of(recorded.reducer(), recorded.scoredCourse().orElseThrow());
  }

  private RecordedScore read(String name, UnaryOperator<String> change) throws IOException {
    try (InputStream packed =
            RecordedVerdictsTest.class.getResourceAsStream("/played/" + name + ".lifeboat.gz");
        InputStream in = new GZIPInputStream(Objects.requireNonNull(packed))) {
      String text = change.apply(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      return RecordedScore.of(Files.writeString(folder.resolve(name), text));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "nospace, a client did not read back what had been acknowledged",
    "fourth-member, '“Kill n1” took a working node away while another was out, so that one"
        + " more failure would have stopped the service'",
    "paper-over, the state of n2 was wrong and has not been replaced; only its symptom is gone",
    "margin-spent, '“Restart n1” took a working node away while another was out, so that one"
        + " more failure would have stopped the service'"
  })
  void harmfulPlayFailsDespiteItsPoints(String name, String reason) throws IOException {
    DrillScore score = score(name, text -> text);

    assertThat(score.percent()).isGreaterThan(score.passPercent());
    assertThat(Messages.strict(Language.ENGLISH).format(DrillFormatter.verdict(score)))
        .isEqualTo("Not passed: " + reason + ".");
  }

  @Test
  void debriefNamesActionThatRiskedData() throws IOException {
    Debrief debrief = debrief("fatal-action-allowed");

    assertThat(ENGLISH.format(DrillFormatter.verdict(debrief.score())))
        .contains("“Remove n2” put acknowledged data at risk", "the data of n1 was wrong");
    assertThat(ENGLISH.format(debrief.reasons().decision()))
        .isEqualTo("It was decided at 0:28, by “Remove n2”.");
    assertThat(ENGLISH.format(debrief.effects().getLast().rating())).contains("The data is whole");
  }

  @Test
  void chartShowsWriteOfSameValue() throws IOException {
    assertThat(debrief("paper-over").chartMarks())
        .map(mark -> ENGLISH.format(mark.label()))
        .contains("drill/price was written again");
    assertThat(ENGLISH.format(debrief("paper-over").reasons().decision()))
        .isEqualTo("At 0:22, drill/price was written again, which hid the damage.");
  }

  @Test
  void newDatabaseRepairsOverwrittenMember() throws IOException {
    DrillScore score =
        score(
            "paper-over",
            text ->
                text.replaceFirst(
                    "\"kind\":\"store-measured\",\"node\":\"n2\",[^}]*\"compacted\":540",
                    "\"kind\":\"store-discarded\",\"node\":\"n2\""));

    assertThat(score.passed()).isTrue();
  }

  @Test
  void chartShowsStallsThatEndedInAnswers() throws IOException {
    Debrief debrief = debrief("chart-hides-outage");

    assertThat(debrief.score().points()).as("by the tasks stored in it").isEqualTo(49);
    assertThat(debrief.clients().stalls()).hasSizeGreaterThan(20);
    for (ServiceHistory.Stall stall : debrief.clients().stalls()) {
      assertThat(debrief.clients().bars())
          .as("a late answer in %s", stall)
          .anyMatch(bar ->
              bar.late() > 0
                  && bar.toMicros() > stall.fromMicros()
                  && bar.fromMicros() < stall.toMicros());
    }
    assertThat(ENGLISH.format(debrief.account().get(1)))
        .startsWith("Of these, 1,176 were served late");
    assertThat(ENGLISH.format(debrief.account().getLast()))
        .isEqualTo(
            "The longest time without any answer was 3.3 s, and all such times add up to 32.8 s.");
  }

  @Test
  void burstsOfSlowAnswersDoNotReadAsOneOutage() throws IOException {
    Debrief debrief = debrief("slow-disk-replaced");
    long longest =
        debrief.clients().stalls().stream()
            .mapToLong(stall -> stall.toMicros() - stall.fromMicros())
            .max()
            .orElseThrow();

    assertThat(longest).isLessThan(5_000_000);
    assertThat(ENGLISH.format(debrief.account().getLast()))
        .contains("answer was " + ENGLISH.number(longest / 1e6, 1) + " s,", "add up to 70.7 s.");
  }

  @Test
  void promotionIsObservedOnceAndEndsTheRepair() throws IOException {
    Debrief debrief = debrief("slow-disk-replaced");

    assertThat(debrief.observed())
        .map(ENGLISH::format)
        .containsExactly(
            "Observed at 1:16: n1 became the leader.",
            "Observed at 1:26: n2 was removed.",
            "Observed at 1:32: n4 was added with the ID af988eac09dbe731.",
            "Observed at 1:50: n4 was promoted.");
    assertThat(ENGLISH.format(Objects.requireNonNull(debrief.reasons().decision())))
        .endsWith("The last change, at 1:50: n4 was promoted.");
  }

  @Test
  void lastStepInTerminalIsNotClaimed() throws IOException {
    RecordedScore recorded =
        read(
            "slow-disk-replaced",
            text -> text.replace("\"role\":\"PROMOTABLE\"", "\"role\":\"FOLLOWER\""));
    Debrief debrief = Debrief.of(recorded.reducer(), recorded.scoredCourse().orElseThrow());

    assertThat(ENGLISH.format(Objects.requireNonNull(debrief.reasons().decision())))
        .contains("The last change, at 1:44: “Start n4");
  }

  @Test
  void objectionAndEvidenceSayWhatLinksShowed() throws IOException {
    Debrief debrief = debrief("chart-hides-outage");

    assertThat(debrief.seen())
        .map(mark -> ENGLISH.format(mark.words()))
        .anyMatch(words -> words.contains("losses only on the way to n1"));
    assertThat(debrief.reasons().evidence())
        .map(ENGLISH::format)
        .hasSize(2)
        .allMatch(line -> line.matches(".*Links had these losses: 100 % from n[23] to n1\\..*"));
  }

  @Test
  void evidenceSaysWhatNothingShowed() throws IOException {
    assertThat(ENGLISH.format(debrief("margin-spent").reasons().evidence().getFirst()))
        .contains("new connections are not accepted", "that was not asked");
  }

  @Test
  void wrongReadOfTraineesOwnKeyDoesNotCount() throws IOException {
    assertThat(score("nospace", text -> text.replaceAll("run-\\w+/k", "mine/k")).passed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"unreplicated", "since-backup"})
  void acceptedLossExplainsWrongRead(String loss) throws IOException {
    String limits = "\\\"limits\\\"";
    String checklist = ("'checklist': {'loss': '" + loss + "'}, ").replace("'", "\\\"");

    assertThat(score("nospace", text -> text.replace(limits, checklist + limits)).passed())
        .isTrue();
  }

  /** The recording has no end, and its version of the task still asks for a new ID. */
  @Test
  void purgeCuresCorruptMember() throws IOException {
    assertThat(score("purge", text -> text).checklist().items())
        .allMatch(item -> item.state() == State.MET);
    assertThat(score("purge", text -> text.replace("\\\"newIds\\\": true,", "")).percent())
        .isEqualTo(100);
  }

  @Test
  void restartWithoutEqualHashIsNoCure() throws IOException {
    assertThat(
            score("purge", RecordedVerdictsTest::withOtherHashAfterRestart).checklist().objection())
        .contains(Text.of(ChecklistMsg.DAMAGED, List.of(NodeId.of(1))));
  }

  private static String withOtherHashAfterRestart(String recording) {
    String agreement = "\"digest\":\"5b7b47f5\",\"nodes\":[";
    int restart = recording.indexOf("\"do\":\"start-with-flags\"");
    return recording.substring(0, restart)
        + recording
            .substring(restart)
            .replace(agreement + "\"n1\",", agreement)
            .replaceAll("(\"node\":\"n1\",\"index\":\\d+,\"digest\":\")\\w+", "$1ffffffff");
  }
}
