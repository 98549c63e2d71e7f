package io.lifeboat.cluster.history.migration;

import io.lifeboat.cluster.text.JsonMappers;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The start of a drill. These recordings store no score, so each play gets a ruling with which
 * today's rules give the score that it had.
 */
final class Version1Drills {
  private static final JsonNode CHECKLISTS = Version1.read("checklists.json");

  private Version1Drills() {}

  static void upgrade(ObjectNode start) {
    ObjectNode ruling = start.putObject("ruling");
    ArrayNode waived = ruling.putArray("waived");
    // Release 1.3.0 added these rules, and this field.
    if (start.path("rules").asInt(0) == 0) {
      waived.add("QUOTA_LIMIT").add("REMOVAL_ON_GUESS").add("DISTURBER_MAY_STOP");
    }
    start.remove("rules");
    // Up to 1.0.0, built-in drills had no checklist. A user's own drill gets none, even a copy.
    ruling.set("checklist", CHECKLISTS.get(outline(start.path("definition").asString(""))));
  }

  private static String outline(String definition) {
    JsonNode drill;
    try {
      drill = JsonMappers.tree(definition);
    } catch (JacksonException e) {
      return ""; // The drill's reader says what is wrong.
    }
    Stream<JsonNode> malfunctions =
        drill
            .path("malfunctions")
            .valueStream()
            .flatMap(each -> each.has("of") ? each.get("of").valueStream() : Stream.of(each));
    return String.join(
        " | ",
        drill.path("id").asString(""),
        drill.at("/title/en").asString(""),
        drill.at("/cluster/nodes").asString(""),
        words(drill.path("tasks").valueStream(), "id"),
        words(malfunctions, "kind"));
  }

  private static String words(Stream<JsonNode> objects, String field) {
    return objects.map(each -> each.path(field).asString("")).collect(Collectors.joining(" "));
  }
}
