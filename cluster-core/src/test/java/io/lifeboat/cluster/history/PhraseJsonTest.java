package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.SamplePhrases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PhraseJsonTest {
  private static Outcome roundTrip(Outcome outcome) {
    return FactJson.read(FactJson.write(outcome), Outcome.class);
  }

  @ParameterizedTest
  @EnumSource
  void everyExplanationRoundTrips(Explanation code) {
    Outcome outcome = new Outcome.Info(Explanation.PARTLY_DONE.of(SamplePhrases.of(code), "x"));

    assertThat(roundTrip(outcome)).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no value", "a (index 3)", "a, as n2 has it; may be behind"})
  void readKeepsValueThatLooksLikeSentence(String value) {
    ReadAnswer answer = new ReadAnswer(value, 7, NodeId.of(1), false);

    assertThat(ReadAnswer.of(roundTrip(new Outcome.Ok(answer.toPhrase())))).isEqualTo(answer);
  }

  @Test
  void verbatimTextIsNeverTakenForExplanation() {
    Outcome outcome = roundTrip(new Outcome.Ok(Phrase.verbatim("a (index 3)")));

    assertThat(outcome.explanation().isVerbatim()).isTrue();
    assertThat(ReadAnswer.of(outcome)).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'code':'UNHEARD_OF','arguments':[]}",
        "{'code':'NOT_RUNNING','arguments':[]}",
        "{'code':'NOT_RUNNING'}",
        "{'code':'READ_VALUE','arguments':['a','b']}",
        "7"
      })
  void refusesMalformedExplanation(String json) {
    assertThatThrownBy(() -> FactJson.read(json.replace('\'', '"'), Phrase.class))
        .isInstanceOf(MalformedFactException.class);
  }
}
