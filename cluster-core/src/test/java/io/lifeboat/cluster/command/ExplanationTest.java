package io.lifeboat.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Explanation.Found;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("deprecation") // released programs still call find
class ExplanationTest {
  @ParameterizedTest
  @EnumSource
  void roundTripsThroughText(Explanation explanation) {
    Object[] arguments = explanation.sampleArguments();
    assertThat(Explanation.find(explanation.with(arguments)))
        .contains(new Found(explanation, List.of(arguments)));
  }

  @Test
  void acceptsNestedExplanationAsArgument() {
    String reason =
        Explanation.FILES_LEFT_WITH_FINDINGS.with(
            Explanation.RECORDS_BEHIND.with(
                Explanation.CORRUPT_RECORD.with(Explanation.AT_INDEX.with("n1-1.log", 5)), 3),
            2);
    assertThat(reason)
        .isEqualTo(
            "a record is damaged (n1-1.log, index 5); 3 sound records are behind it; 2 findings in"
                + " all; its files were left as they are");
    assertThat(Explanation.find(reason))
        .contains(
            new Found(
                Explanation.FILES_LEFT_WITH_FINDINGS,
                List.of(
                    new Found(
                        Explanation.RECORDS_BEHIND,
                        List.of(
                            new Found(
                                Explanation.CORRUPT_RECORD,
                                List.of(new Found(Explanation.AT_INDEX, List.of("n1-1.log", 5L)))),
                            3L)),
                    2L)));
  }

  @Test
  void leavesUserValuesUnchanged() {
    for (String value : List.of("n1 is not running", "n2 is quarantined: x", "no value; a")) {
      String returned = new ReadAnswer(value, 7, null).toPhrase().toString();
      assertThat(Explanation.find(returned))
          .contains(new Found(Explanation.READ_VALUE, List.of(value, 7L)));
    }
  }

  @Test
  void listsNodes() {
    String same = Explanation.SAME_STATE.with(12, List.of(NodeId.of(1), NodeId.of(3)));
    assertThat(same).isEqualTo("at index 12 n1, n3 have the same state");
    assertThat(Explanation.find(same))
        .contains(new Found(Explanation.SAME_STATE, List.of(12L, List.of("n1", "n3"))));
  }

  @Test
  void findsNothingInOtherTexts() {
    assertThat(Explanation.find("")).isEmpty();
    assertThat(Explanation.find("java.io.IOException: No space left on device")).isEmpty();
  }

  @Test
  void requiresAllArguments() {
    assertThatThrownBy(Explanation.NOT_RUNNING::with).hasMessageContaining("1 arguments");
  }
}
