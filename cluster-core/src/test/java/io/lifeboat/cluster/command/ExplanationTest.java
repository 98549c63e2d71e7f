package io.lifeboat.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.SamplePhrases;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExplanationTest {
  @ParameterizedTest
  @EnumSource
  void hasEnglishTextWithoutConsole(Explanation code) {
    assertThat(SamplePhrases.of(code).toString()).isNotBlank().doesNotContain("{", "[[");
  }

  @Test
  void acceptsNestedExplanationAsArgument() {
    assertThat(Explanation.CORRUPT_RECORD.of(Explanation.AT_INDEX.of("n1-1.log", 5000)))
        .hasToString("a record is damaged (n1-1.log, index 5000)");
  }

  @Test
  void listsNodes() {
    assertThat(Explanation.SAME_STATE.of(12, List.of(NodeId.of(1), NodeId.of(3))).toString())
        .contains("n1 and n3");
  }

  @Test
  void givesTimesTheirUnit() {
    assertThat(Explanation.NO_ANSWER_IN_MS.of(250).toString()).contains("250 ms");
  }

  @Test
  void requiresAllArguments() {
    assertThatThrownBy(Explanation.NOT_RUNNING::of).hasMessageContaining("1 arguments");
  }
}
