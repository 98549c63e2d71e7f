package io.lifeboat.console.application.training.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("integration")
@Timeout(300)
class TalkRehearsalTest {
  private static List<String> rehearse(String parts) throws Exception {
    Demo demo =
        DemoParser.parse(
            "talk",
            "{'title': 'T', 'nodes': 3, 'parts': [%s]}".formatted(parts).replace('\'', '"'));
    return TalkRehearsal.of(demo, 5, EmbeddedCluster::new).lines().stream()
        .map(Messages.strict(Language.ENGLISH)::format)
        .toList();
  }

  @Test
  void namesEventThatToleranceLevelPrevents() throws Exception {
    assertThat(
            rehearse(
                "{'say': 'a'}, {'say': 'b', 'do': [{'do': 'overload', 'factor': 3}], 'until':"
                    + " 'congested', 'atMostMs': 15000}"))
        .hasSize(2)
        .last(InstanceOfAssertFactories.STRING)
        .startsWith("Part 2, seed 5 · The event “congested” did not come within 15")
        .contains("the policy sheds load");
  }

  @Test
  void namesRefusedStep() throws Exception {
    assertThat(rehearse("{'say': 'a', 'do': [{'do': 'raise-token'}]}").getLast())
        .matches("Part 1, seed 5 · “raise .*” failed: .*");
  }

  @Test
  void saysWhatChapterInheritsUnlessItHeals() throws Exception {
    String kill = "{'say': 'a', 'do': [{'do': 'kill', 'target': 'n2'}]}, ";
    assertThat(
            rehearse(
                kill
                    + "{'say': 'b', 'chapter': 'Two'}, {'say': 'c', 'chapter': 'Three', 'heal':"
                    + " true}, {'say': 'd', 'chapter': 'Four'}"))
        .satisfiesExactly(
            verdict -> assertThat(verdict).startsWith("Rehearsed 3 times"),
            line -> assertThat(line).startsWith("Part 2 starts the chapter “Two”").contains("n2"));
  }

  static List<String> shipped() {
    return BuiltInDemos.NAMES;
  }

  @ParameterizedTest
  @MethodSource("shipped")
  @Tag("slow")
  void shippedTalkPasses(String name) throws Exception {
    assertThat(TalkRehearsal.of(BuiltInDemos.load(name), 11, EmbeddedCluster::new).failures())
        .isEmpty();
  }
}
