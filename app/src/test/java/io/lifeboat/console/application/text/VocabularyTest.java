package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class VocabularyTest {
  private static ResourceBundle bundle(String name, Language language) {
    return ResourceBundle.getBundle(
        "io.lifeboat.assets.messages." + name,
        language.locale(),
        ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
  }

  @ParameterizedTest
  @EnumSource
  void overridesMatchExistingKeysWithoutExtraArguments(Language language) {
    ResourceBundle paxos = bundle(Vocabulary.bundleOf(Algorithm.PAXOS), language);
    for (String name : paxos.keySet()) {
      int dot = name.indexOf('.');
      if (dot < 0) {
        continue; // a word
      }
      assertThat(arguments(paxos.getString(name)))
          .as(name)
          .isLessThanOrEqualTo(
              arguments(
                  bundle(name.substring(0, dot), language).getString(name.substring(dot + 1))));
      assertThat(bundle(Vocabulary.bundleOf(Algorithm.PAXOS), Language.CHINESE).getString(name))
          .containsPattern("\\p{IsHan}");
    }
  }

  @ParameterizedTest
  @EnumSource
  void engineOverridesMatchExistingKeys(Language language) {
    for (String name : bundle(Vocabulary.bundleOf(EngineKind.ETCD), language).keySet()) {
      String[] parts = name.split("\\.", 2);
      assertThat(bundle(parts[0], language).containsKey(parts[1])).as(name).isTrue();
    }
  }

  private static int arguments(String pattern) {
    return new MessageFormat(pattern).getFormatsByArgumentIndex().length;
  }

  @ParameterizedTest
  @EnumSource
  void eventsNeverMentionRaftOrTerms(Language language) {
    Messages messages = Messages.strict(language).forEngine(EngineKind.PAXOS);
    for (FactsMsg key : FactsMsg.values()) {
      assertThat(messages.get(key)).doesNotContainPattern("Raft|\\b[Tt]erms?\\b|任期");
    }
  }

  @Test
  void leavesUserInputUnchanged() {
    assertThat(
            Messages.strict(Language.ENGLISH)
                .forEngine(EngineKind.PAXOS)
                .get(FactsMsg.STEPPED_DOWN, "Raft term", 21))
        .isEqualTo("Raft term no longer leads ballot 21.");
  }
}
