package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Translated;
import java.util.List;

/** A text of a drill in both languages. */
public record BilingualText(String english, String chinese) implements Translated {
  /** The field names of both languages, for readers of files. */
  public static final List<String> FIELDS = List.of("en", "zh");

  /** Reads a text from its fields in an object. */
  public static BilingualText read(Fields fields, int mostChars) throws BadScenarioException {
    return new BilingualText(
        fields.text("en", FileError.ENGLISH_TEXT.of(), mostChars),
        fields.text("zh", FileError.CHINESE_TEXT.of(), mostChars));
  }

  @Override
  public String in(Language language) {
    return switch (language) {
      case ENGLISH -> english;
      case CHINESE -> chinese;
    };
  }
}
