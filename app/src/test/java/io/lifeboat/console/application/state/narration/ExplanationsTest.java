package io.lifeboat.console.application.state.narration;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.history.PhraseJson;
import io.lifeboat.cluster.history.migration.Version1;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Template.Argument;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

class ExplanationsTest {
  private static String in(Language language, Phrase phrase) {
    return Messages.strict(language).format((Text) Phrases.toText(phrase));
  }

  @ParameterizedTest
  @EnumSource
  void everyExplanationHasEnglishAndChineseText(Explanation explanation) {
    Phrase text =
        explanation.of(
            explanation.arguments().stream()
                .map(type -> type == Argument.TEXT ? "n1" : 2)
                .toArray());
    assertThat(in(Language.ENGLISH, text)).isNotBlank().doesNotContain("{");
    if (explanation != Explanation.READ_VALUE) {
      assertThat(in(Language.CHINESE, text)).containsPattern("\\p{IsHan}").doesNotContain("{");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          12 messages refused on n1→n2 | n1 到 n2 有 12 条消息被拒
          1 message delayed, 3 lost | 消息：延迟 1 条、丢失 3 条
          12 messages lost, 4 delayed, 1 held, 2 doubled, 7 reordered | 消息：丢失 12 条、延迟 4 条、扣留 1 条、重复 2 条、乱序 7 条
          n2, n4 stand in term 2; messages lost: 4 | n2、n4 同为任期 2 的候选者；丢失消息 4 条
          n2 was not started: no answer in time | n2 未能启动：没有及时得到答复
          another change is under way: adding n4 | 另一处变更正在进行：加入 n4
          a record is damaged (n1-1.log, index 5); its files were left as they are | 一条记录已损坏（n1-1.log，索引 5）；文件原样保留
          """)
  void translatesRecordedSentencesIntoChinese(String sentence, String expected) {
    ObjectNode fact =
        JsonMappers.ONE_LINE.createObjectNode().put("kind", "node-died").put("reason", sentence);
    Version1.upgrade(fact);
    assertThat(in(Language.CHINESE, PhraseJson.read(fact.get("explanation").toString())))
        .isEqualTo(expected);
  }

  @Test
  void leavesErrorsAndUserTextUntranslated() {
    assertThat(Phrases.toText(Phrase.verbatim("No space left on device")))
        .isEqualTo("No space left on device");
    Phrase read = new ReadAnswer("n1 is not running", 4, null, false).toPhrase();
    assertThat(in(Language.CHINESE, read)).isEqualTo("n1 is not running（索引 4）");
  }
}
