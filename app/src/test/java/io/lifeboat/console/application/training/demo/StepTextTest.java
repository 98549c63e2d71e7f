package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.SpeakerMsg;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StepTextTest {
  private static String words(Step step, Language language) {
    return Messages.strict(language).get(SpeakerMsg.NEXT_STEPS, StepText.of(step));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "kill", "target": "leader"                          | kill the leader
          "kill", "target": ["follower", "follower"]          | kill 2 followers
          "freeze", "target": ["n2", "leader"]                | freeze n2 and the leader
          "start", "target": "killed"                         | start the killed nodes
          "partition", "groups": [["minority"], ["rest"]]     | separate a minority from the other nodes
          "heal-all"                                          | heal all
          """)
  void namesRolesInPlaceOfNodes(String step, String expected) throws Exception {
    Demo demo =
        DemoParser.parse(
            "talk.json",
            "{\"title\": \"T\", \"parts\": [{\"say\": \"S\", \"do\": [{\"do\": %s}]}]}"
                .formatted(step));

    assertThat(words(demo.part(1).steps().getFirst(), Language.ENGLISH))
        .isEqualTo("Steps: " + expected + ".");
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void shippedStepsNameNoStandIn(Language language) {
    assertThat(BuiltInDemos.all())
        .flatMap(demo -> {
          Messages messages = Messages.strict(language).forSystem(demo.cluster().apply(1).system());
          return demo.parts().stream()
              .flatMap(part -> part.steps().stream())
              .map(step -> messages.get(SpeakerMsg.NEXT_STEPS, StepText.of(step)))
              .toList();
        })
        .isNotEmpty()
        .noneMatch(text -> text.matches(".*\\bn[1-9]\\b.*"));
  }
}
