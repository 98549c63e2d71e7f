package io.lifeboat.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import org.junit.jupiter.api.Test;

class RecordedValueTest {
  private static final String LONG = "x".repeat(60_000);

  @Test
  void shortenedValueMatchesOnlyItsOriginal() {
    String recorded = RecordedValue.of(LONG + "a");

    assertThat(recorded).hasSizeLessThan(256).startsWith("xxx");
    assertThat(RecordedValue.mayBeShortened(recorded)).isTrue();
    assertThat(RecordedValue.matches(LONG + "a", recorded)).isTrue();
    assertThat(RecordedValue.matches(LONG + "a", LONG + "a")).isTrue();
    assertThat(RecordedValue.matches(LONG + "b", recorded)).isFalse();
    assertThat(RecordedValue.matches("", null)).isFalse();
  }

  @Test
  void onlyValueThatIsShorterThanAnyShortenedOneIsCertainlyWhole() {
    String cutBeforeSurrogatePair = RecordedValue.of("x".repeat(199) + "🛟" + LONG);

    assertThat(RecordedValue.mayBeShortened(cutBeforeSurrogatePair)).isTrue();
    assertThat(RecordedValue.mayBeShortened("x".repeat(200))).isFalse();
  }

  @Test
  void staleAnswerKeepsIndexAndReplica() {
    Outcome read = new Outcome.Ok(new ReadAnswer(LONG, 7, NodeId.of(2), false).toPhrase());

    assertThat(ReadAnswer.of(RecordedValue.of(read)))
        .isEqualTo(new ReadAnswer(RecordedValue.of(LONG), 7, NodeId.of(2), false));
  }

  @Test
  void validKeyAndShortValueStayWhole() {
    Command write =
        new OperatorCommand.ClientWrite("🛟".repeat(KeyLimits.MAX_KEY_CHARS), "v".repeat(1_024));

    assertThat(RecordedValue.of(write)).isEqualTo(write);
  }
}
