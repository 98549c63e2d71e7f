package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.files.BuiltInFile;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The demonstrations that come with Lifeboat. */
public final class BuiltInDemos {
  /** The first is the whole subject, and the others go into one of its parts. */
  public static final List<String> NAMES =
      List.of(
          "three-mechanisms",
          "a-leader-dies",
          "step-by-step",
          "a-network-breaks",
          "two-sites-are-not-enough",
          "two-workers",
          "doing-less-on-purpose",
          "retry-storm",
          "paxos");

  private BuiltInDemos() {}

  public static List<Demo> all() {
    return NAMES.stream().map(BuiltInDemos::load).toList();
  }

  /** The file of a demonstration, as a tree that can be changed. */
  public static JsonNode tree(String name) {
    return BuiltInFile.read(
        "demos",
        name + ".json",
        (file, in) -> JsonMappers.tree(JsonText.read(file, in, DemoParser.MAX_KIB)));
  }

  public static Demo load(String name) {
    return BuiltInFile.read(
        "demos",
        name + ".json",
        (file, in) -> DemoParser.parse(file, JsonText.read(file, in, DemoParser.MAX_KIB)));
  }
}
