package io.lifeboat.console.application.training.join;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.Standard;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.StdConverter;

/**
 * Converts messages to lines and back. A text travels in both languages, and a drill as its file.
 */
final class JoinJson {
  private static final Messages ENGLISH = Messages.of(Language.ENGLISH);
  private static final Messages CHINESE = Messages.of(Language.CHINESE);
  private static final JsonMapper MAPPER =
      FactJson.with(JoinMessage.class, Standard.class, Cue.When.class)
          .rebuild()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .addMixIn(Standard.class, TypeNameMixin.class)
          .addMixIn(Cue.When.class, TypeNameMixin.class)
          .addMixIn(Text.class, PhraseMixin.class)
          .addMixIn(Drill.class, FileMixin.class)
          .build();

  private JoinJson() {}

  static String write(JoinMessage message) {
    return MAPPER.writeValueAsString(message);
  }

  static <T extends JoinMessage> T read(String line, Class<T> type) {
    return MAPPER.readValue(line, type);
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
  interface TypeNameMixin {}

  @JsonSerialize(converter = ToPhrase.class)
  @JsonDeserialize(converter = FromPhrase.class)
  interface PhraseMixin {}

  @JsonSerialize(converter = ToFile.class)
  @JsonDeserialize(converter = FromFile.class)
  interface FileMixin {}

  static final class ToPhrase extends StdConverter<Text, BilingualText> {
    @Override
    public BilingualText convert(Text text) {
      return new BilingualText(ENGLISH.format(text), CHINESE.format(text));
    }
  }

  static final class FromPhrase extends StdConverter<BilingualText, Text> {
    @Override
    public Text convert(BilingualText phrase) {
      return Text.of(DeploymentMsg.PLAIN, phrase);
    }
  }

  static final class ToFile extends StdConverter<Drill, String> {
    @Override
    public String convert(Drill drill) {
      return drill.text();
    }
  }

  static final class FromFile extends StdConverter<String, Drill> {
    @Override
    public Drill convert(String text) {
      try {
        return DrillParser.parse("drill", text);
      } catch (BadScenarioException e) {
        throw new IllegalArgumentException(e);
      }
    }
  }
}
