package io.lifeboat.console.application.training.form;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A text. It keeps its languages until it is changed, and is then written as a plain string. */
public final class TextEntry implements FormField {
  private final BilingualText original;
  private final int mostChars;
  private boolean isOptional;
  private @Nullable String changed;

  /**
   * @param source a string, or an object that holds a text
   */
  TextEntry(JsonNode source, int mostChars) {
    String plain = (source.isString() ? source : source.path(BilingualText.PLAIN)).asString("");
    String english = source.path("en").asString(source.path("zh").asString(plain));
    this.original = new BilingualText(english, source.path("zh").asString(english));
    this.mostChars = mostChars;
  }

  TextEntry(JsonNode source) {
    this(source, DrillParser.MAX_TEXT_CHARS);
  }

  /** A text that is left out of the file if it is blank. */
  static TextEntry optional(JsonNode source, int mostChars) {
    TextEntry entry = new TextEntry(source, mostChars);
    entry.isOptional = true;
    return entry;
  }

  @Override
  public String value(Language language) {
    return changed == null ? original.in(language) : changed;
  }

  @Override
  public void enter(String typed, Language language) {
    changed = typed.equals(original.in(language)) ? null : typed;
  }

  @Override
  public @Nullable Text mistake() {
    String text = value(Language.ENGLISH);
    if (text.isBlank()) {
      return isOptional ? null : Text.of(DrillFormMsg.TEXT_MISSING);
    }
    if (text.length() > mostChars) {
      return Text.of(DrillFormMsg.TEXT_TOO_LONG, mostChars);
    }
    boolean canBeSaved = StandardCharsets.UTF_8.newEncoder().canEncode(text);
    return canBeSaved ? null : Text.of(DrillFormMsg.TEXT_BROKEN);
  }

  boolean isChanged() {
    return changed != null;
  }

  /** Writes a change as the value of a field. */
  void write(ObjectNode parent, String name) {
    if (changed != null && isOptional && changed.isBlank()) {
      parent.remove(name);
    } else if (changed != null) {
      parent.put(name, changed);
    }
  }

  /** Writes a change into an object that has other fields too, such as a cue. */
  void writeInto(ObjectNode object) {
    if (changed != null) {
      object.remove(BilingualText.fields()).put(BilingualText.PLAIN, changed);
    }
  }
}
