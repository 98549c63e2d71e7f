package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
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

  private DrillScore score(String name, UnaryOperator<String> change) throws IOException {
    try (InputStream packed =
            RecordedVerdictsTest.class.getResourceAsStream("/played/" + name + ".lifeboat.gz");
        InputStream in = new GZIPInputStream(Objects.requireNonNull(packed))) {
      String text = change.apply(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      return RecordedScore.of(Files.writeString(folder.resolve(name), text)).score().orElseThrow();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "nospace, a client did not read back what had been acknowledged",
    "fourth-member, only 2 of 3 members work together"
  })
  void harmfulPlayFailsDespiteItsPoints(String name, String reason) throws IOException {
    DrillScore score = score(name, text -> text);

    assertThat(score.percent()).isGreaterThan(score.passPercent());
    assertThat(Messages.strict(Language.ENGLISH).format(DrillFormatter.verdict(score)))
        .isEqualTo("Not passed: " + reason + ".");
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
