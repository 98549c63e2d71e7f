package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class MessagesTest {
  private static final NodeId N2 = NodeId.of(2);

  private enum Unheard implements MessageKey {
    OF_THIS;

    @Override
    public String bundle() {
      return "facts";
    }
  }

  private enum Bundleless implements MessageKey {
    NOTHING;

    @Override
    public String bundle() {
      return "no-such-bundle";
    }
  }

  @Test
  void capitalisesTextInVocabularyOfAlgorithm() {
    Text role = Text.of(FactsMsg.ROLE_CANDIDATE).capitalised();
    Messages english = Messages.strict(Language.ENGLISH);

    assertThat(english.format(role)).isEqualTo("Candidate");
    assertThat(english.forEngine(EngineKind.PAXOS).format(role)).isEqualTo("Proposer");
    assertThat(Messages.strict(Language.CHINESE).format(role)).isEqualTo("候选者");
  }

  @Test
  void formatsTextInSelectedLanguage() {
    Text text = Text.of(FactsMsg.NODE_KILLED, N2);
    assertThat(Messages.strict(Language.ENGLISH).format(text)).isEqualTo("n2 is killed.");
    assertThat(Messages.strict(Language.CHINESE).format(text)).isEqualTo("n2 被强制终止。");
  }

  @Test
  void formatsNestedTextsAndListsInSameLanguage() {
    List<Object> targets = List.of(NodeId.of(1), N2, Text.of(FactsMsg.CLIENT));
    Text text = Text.of(FactsMsg.FAULT_RUNNING, "f1", Text.of(CommandMsg.FAULT_PARTITION, targets));
    assertThat(Messages.strict(Language.ENGLISH).format(text))
        .isEqualTo("Fault f1 is injected: partition of n1, n2 and the client.");
    assertThat(Messages.strict(Language.CHINESE).format(text))
        .isEqualTo("故障 f1 已注入：涉及 n1、n2、客户端的分区。");
  }

  @Test
  void keepsSpacesInChineseNamesOfUsers() {
    Messages chinese = Messages.strict(Language.CHINESE);

    for (Object name : List.of("演练 文件", Path.of("演练 文件"), List.of("a", "演练 文件"))) {
      Text saved = Text.of(CheckMsg.WRITTEN, name);
      assertThat(chinese.format(saved)).contains("演练 文件");
      assertThat(chinese.get(CheckMsg.WRITTEN, saved)).contains("演练 文件");
    }
  }

  @Test
  void groupsDigitsInCountsButNotTerms() {
    Messages english = Messages.strict(Language.ENGLISH);
    assertThat(english.get(FactsMsg.FACTS_DROPPED, 12_345L))
        .isEqualTo("12,345 observations were dropped at this point.");
    assertThat(english.get(FactsMsg.TERM_ADVANCED, N2, 12_345L))
        .isEqualTo("n2 moves to term 12345.");
  }

  @Test
  void showsPlaceholderForMissingKey() {
    Messages messages = Messages.of(Language.CHINESE);
    assertThat(messages.get(Unheard.OF_THIS)).isEqualTo("⟦of-this⟧");
    assertThat(messages.get(Bundleless.NOTHING, 1)).isEqualTo("⟦nothing⟧[1]");
  }

  @Test
  void strictModeThrowsOnMissingKey() {
    Messages messages = Messages.strict(Language.ENGLISH);
    assertThatThrownBy(() -> messages.get(Unheard.OF_THIS)).hasMessageContaining("facts.of-this");
  }

  @Test
  void selectsLanguageFromLocaleOrTag() {
    assertThat(Language.forLocale(Locale.TAIWAN)).isEqualTo(Language.CHINESE);
    assertThat(Language.forLocale(Locale.GERMANY)).isEqualTo(Language.ENGLISH);
    assertThat(Language.ofTag("zh-CN")).contains(Language.CHINESE);
    assertThat(Language.ofTag("de")).isEmpty();
  }
}
