package io.lifeboat.console.application.training.form;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes out the short forms of a drill's file, so that the form finds each value in one place. */
final class LongForm {
  /** Group 1 is a comment. Texts are matched too, because they may contain slashes. */
  private static final Pattern TEXT_OR_COMMENT =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(//[^\\r\\n]*|/\\*.*?\\*/)", Pattern.DOTALL);

  private LongForm() {}

  static ObjectNode of(String text) {
    ObjectNode drill = JsonMappers.tree(text).asObject();
    drill.set("rule", asObject(drill.path("rule")));
    for (JsonNode steps : drill.path("malfunctions").findValues("steps")) {
      if (steps.path(0) instanceof ObjectNode first && !first.has("atMs")) {
        first.put("atMs", 0);
      }
    }
    drill.path("tasks").forEach(task -> expandTask(task.asObject()));
    return drill;
  }

  private static void expandTask(ObjectNode task) {
    if (task.path("cue").isString()) {
      task.set("cue", asObject(task.path("cue")).put("brokenMs", 0));
    }
    if (task.path("hints") instanceof ArrayNode hints) {
      for (int i = 0; i < hints.size(); i++) {
        ObjectNode hint = asObject(hints.get(i));
        hints.set(i, hint.put("cost", hint.path("cost").asInt(DrillParser.USUAL_HINT_COST)));
      }
    }
  }

  private static ObjectNode asObject(JsonNode text) {
    return text instanceof ObjectNode object
        ? object
        : JsonMappers.ONE_LINE.createObjectNode().put(BilingualText.PLAIN, text.asString(""));
  }

  /** The comments of a file, each followed by a line break. */
  static String comments(String text) {
    return TEXT_OR_COMMENT
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .filter(Objects::nonNull)
        .map(comment -> comment + "\n")
        .collect(Collectors.joining());
  }
}
