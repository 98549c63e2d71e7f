package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.SystemFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OwnNamesTest {
  private static Messages messages(Language language) throws BadScenarioException {
    return Messages.strict(language)
        .forSystem(
            SystemFormat.parse(
                "f",
                """
                {"sites": [{"name": "Home", "nodes": ["fra-1", "一号"]}],
                 "requests": {"recommendation": "It's {0} '{mail}'"}}
                """));
  }

  @Test
  void phraseNamesNodesButKeepsKeys() throws BadScenarioException {
    Text text = (Text) Phrases.toText(Explanation.VALUE_CHANGED.of(NodeId.of(1), "n2", "n1", "x"));

    assertThat(messages(Language.ENGLISH).format(text))
        .isEqualTo("fra-1 now has n2 for n1 instead of x");
  }

  @Test
  void evidenceNamesNodesButKeepsQuotedKeys() throws BadScenarioException {
    assertThat(messages(Language.ENGLISH).nameNodesIn("n1 lost \"n1\" of [n2, n3], see n1/log."))
        .isEqualTo("fra-1 lost \"n1\" of [一号, n3], see n1/log.");
  }

  @ParameterizedTest
  @EnumSource
  void nameOfRequestStaysText(Language language) throws BadScenarioException {
    assertThat(messages(language).get(ShopMsg.COST_SHED_BATCH)).endsWith("“It's {0} '{mail}'”");
    assertThat(messages(language).get(ShopMsg.COST_READ_ONLY))
        .isEqualTo(Messages.strict(language).get(ShopMsg.COST_READ_ONLY));
  }
}
