package io.lifeboat.console.application.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.text.Phrase;
import org.junit.jupiter.api.Test;

class ScenarioRunnersTest {
  @Test
  void explainsInTheWordsOfTheConsole() {
    assertThat(words(Explanation.QUEUED_TOO_LONG.of()))
        .isEqualTo("it timed out in the queue; nothing was sent");
    assertThat(words(Explanation.RESTORED_UNDOING.of(1, 1)))
        .isEqualTo("1 key was restored; one acknowledged write was undone");
    assertThat(words(Phrase.EMPTY)).isEmpty();
  }

  private static String words(Phrase phrase) {
    return ScenarioRunners.inEnglish(EngineKind.ATOMIX, phrase);
  }
}
