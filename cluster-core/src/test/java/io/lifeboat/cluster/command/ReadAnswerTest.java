package io.lifeboat.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadAnswerTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "v",
        "",
        "no value",
        "a\nb",
        "x (index 5)",
        "x (index 5), as n2 has it; may be behind"
      })
  void roundTripsThroughOutcome(String value) {
    ReadAnswer linearizable = new ReadAnswer(value, 7, null, false);
    ReadAnswer stale = new ReadAnswer(value, 7, NodeId.of(2), false);
    assertThat(ReadAnswer.of(new Outcome.Ok(linearizable.toPhrase()))).isEqualTo(linearizable);
    assertThat(ReadAnswer.of(new Outcome.Ok(stale.toPhrase()))).isEqualTo(stale);
  }

  @Test
  void absentKeyHasNoValue() {
    ReadAnswer none = new ReadAnswer(null, 0, null, false);
    assertThat(none.toPhrase()).hasToString("no value");
    assertThat(ReadAnswer.of(new Outcome.Ok(Explanation.READ_NOTHING.of()))).isEqualTo(none);
    assertThat(
            ReadAnswer.of(
                new Outcome.Ok(Explanation.MAY_BE_BEHIND.of(Explanation.READ_NOTHING.of(), "n3"))))
        .isEqualTo(new ReadAnswer(null, 0, NodeId.of(3), false));
  }

  @Test
  void returnsNullForOutcomeWithoutAnswer() {
    assertThat(
            ReadAnswer.of(
                new Outcome.Fail(FailReason.NO_LEADER, Explanation.READ_VALUE.of("v", 7))))
        .isNull();
    assertThat(ReadAnswer.of(new Outcome.Info(Explanation.READ_VALUE.of("v", 7)))).isNull();
    assertThat(ReadAnswer.of(Outcome.Ok.PLAIN)).isNull();
  }
}
