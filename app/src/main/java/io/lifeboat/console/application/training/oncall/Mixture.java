package io.lifeboat.console.application.training.oncall;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.files.BuiltInFile;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a seed draws for a mixed case. The files in the folder "mixtures" list what may be drawn
 * together: only mixtures that leave evidence of each fault, and can be solved in the time.
 *
 * @param first on n1, which leads, or on the follower n2
 * @param second on n3
 */
record Mixture(EngineKind engine, Pick first, @Nullable Pick second, @Nullable String distraction) {
  private static final int PASSING_PERCENT = 10;
  private static final int PAIR_PERCENT = 33;
  private static final int DISTRACTION_PERCENT = 33;

  private static final JsonNode IN_CONSOLE = read("console.json");
  private static final JsonNode IN_TERMINAL = read("terminal.json");

  /**
   * @param severity a number; empty if the fault has only one
   */
  record Pick(String fault, String node, String severity) {}

  private static JsonNode read(String file) {
    return JsonMappers.tree(BuiltInFile.text("mixtures", file));
  }

  static JsonNode catalogueOf(EngineKind engine) {
    return engine.isExternal() ? IN_TERMINAL : IN_CONSOLE;
  }

  static Mixture draw(EngineKind engine, long seed) {
    SplittableRandom random = new SplittableRandom(seed).split();
    JsonNode catalogue = catalogueOf(engine);
    int percent = random.nextInt(100);
    List<String> faults = fieldsOf(catalogue.get(percent < PASSING_PERCENT ? "passing" : "faults"));
    String fault;
    Pick second = null;
    if (percent < 100 - PAIR_PERCENT) {
      fault = oneOf(faults, random);
    } else {
      JsonNode pair = oneOf(catalogue.get("pairs").valueStream().toList(), random);
      fault = oneOf(wordsOf(pair.get("first")), random);
      second = new Pick(oneOf(wordsOf(pair.get("second")), random), "n3", "");
    }
    JsonNode entry = entryOf(fault, catalogue);
    Pick first =
        new Pick(
            fault,
            oneOf(fieldsOf(entry.get("on")), random),
            entry.has("severities") ? oneOf(wordsOf(entry.get("severities")), random) : "");
    String distraction = oneOf(wordsOf(catalogue.get("distractions")), random);
    boolean isDistracted =
        random.nextInt(100) < DISTRACTION_PERCENT
            && !wordsOf(entry.path("without")).contains(distraction);
    return new Mixture(engine, first, second, isDistracted ? distraction : null);
  }

  static JsonNode entryOf(String fault, JsonNode catalogue) {
    return catalogue.get(catalogue.get("faults").has(fault) ? "faults" : "passing").get(fault);
  }

  static List<String> wordsOf(JsonNode list) {
    return list.valueStream().map(JsonNode::asString).toList();
  }

  private static List<String> fieldsOf(JsonNode object) {
    return List.copyOf(object.propertyNames());
  }

  private static <T> T oneOf(List<T> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
