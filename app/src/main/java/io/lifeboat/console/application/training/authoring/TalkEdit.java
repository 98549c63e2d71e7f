package io.lifeboat.console.application.training.authoring;

import com.google.common.base.Ascii;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.DemoParser;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The changes that the window makes to a talk. Parts are counted from 1. */
public final class TalkEdit {
  private final ObjectNode talk;
  private final ArrayNode parts;

  TalkEdit(ObjectNode talk) {
    this.talk = talk;
    parts = talk.withArrayProperty("parts");
  }

  private ObjectNode part(int number) {
    return (ObjectNode) parts.get(number - 1);
  }

  public void setTitle(String words, Language language) {
    put(talk, "title", words, language);
  }

  public void setCaption(int number, String words, Language language) {
    put(part(number), "say", words, language);
  }

  public void setNotes(int number, String words, Language language) {
    put(part(number), "notes", words, language);
  }

  /** The first line is the title, and a caption that repeats it follows it. */
  public void setSlideWords(int number, String words, Language language) {
    ObjectNode slide = part(number).withObjectProperty("slide");
    List<String> lines = words.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    boolean captionIsTitle = part(number).path("say").equals(slide.path("title"));
    put(slide, "title", lines.isEmpty() ? "" : lines.getFirst(), language);
    if (captionIsTitle && slide.has("title")) {
      part(number).set("say", slide.get("title").deepCopy());
    }
    JsonNode before = slide.path("lines");
    slide.remove("lines");
    for (int i = 1; i < lines.size(); i++) {
      slide.withArrayProperty("lines").add(merged(before.path(i - 1), lines.get(i), language));
    }
  }

  private static void put(ObjectNode owner, String field, String words, Language language) {
    if (!words.isBlank()) {
      owner.set(field, merged(owner.path(field), words.strip(), language));
    } else if (!field.equals("say")) {
      owner.remove(field);
    }
  }

  /** A text in two languages keeps the other one. */
  private static JsonNode merged(JsonNode before, String words, Language language) {
    return before instanceof ObjectNode texts && !texts.has(BilingualText.PLAIN)
        ? texts.put(language == Language.CHINESE ? "zh" : "en", words)
        : StringNode.valueOf(words);
  }

  /** Puts a caption without steps before this part, with its picture. A chapter starts with it. */
  public void addQuestion(int number, String words) {
    ObjectNode asked = part(number);
    ObjectNode question = parts.insertObject(number - 1).put("say", words);
    Optional.ofNullable(asked.get("show")).ifPresent(picture -> question.set("show", picture));
    moveChapter(asked, question);
  }

  /** Adds a part that gets this number. */
  public void addSlide(int number, String title) {
    parts.insertObject(number - 1).put("say", title).putObject("slide").put("title", title);
  }

  void addPicture(int number, String file, String caption) {
    parts.insertObject(number - 1).put("say", caption).putObject("slide").put("picture", file);
  }

  /** A chapter that starts with the part goes on with the next one. */
  public void delete(int number) {
    ObjectNode deleted = (ObjectNode) parts.remove(number - 1);
    if (number <= parts.size() && !part(number).has("chapter")) {
      moveChapter(deleted, part(number));
    }
  }

  private static void moveChapter(ObjectNode from, ObjectNode to) {
    for (String field : List.of("chapter", "setup")) {
      Optional.ofNullable(from.remove(field)).ifPresent(value -> to.set(field, value));
    }
  }

  public void move(int number, int to) {
    parts.insert(to - 1, parts.remove(number - 1));
  }

  /**
   * The chapter heals first, because it was written for a new cluster. The closing card stays the
   * talk's own.
   *
   * @param tolerance the level that the chapter needs, or null if the talk has it
   */
  void append(JsonNode shipped, BilingualText title, @Nullable ToleranceLevel tolerance) {
    int first = parts.size() + 1;
    if (!part(1).has("chapter")) {
      part(1).set("chapter", BilingualText.of(Text.of(TalkMsg.FIRST_CHAPTER)).toJson());
    }
    shipped
        .path("parts")
        .forEach(
            part -> parts.add(((ObjectNode) part).without(List.of("lesson", "chapter", "setup"))));
    ObjectNode start = part(first).put("heal", true);
    start.set(
        "chapter",
        new BilingualText(shortened(title.english()), shortened(title.chinese())).toJson());
    if (tolerance != null) {
      start
          .withArrayProperty("do")
          .insertObject(0)
          .put("atMs", 0)
          .put("do", "set-tolerance")
          .put("level", EnumNames.kebabCase(tolerance));
    }
    talk.remove("minutes");
  }

  private static String shortened(String title) {
    return Ascii.truncate(title, DemoParser.MAX_CHAPTER_CHARS, "…");
  }
}
