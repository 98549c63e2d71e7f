package io.lifeboat.console.application.training.form;

import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A malfunction in the form, or a random choice among several. Its steps move together. */
public final class MalfunctionDraft extends DraftPart {
  private static final String AT = "atMs";
  private static final String DURATION = "durationMs";

  private final ObjectNode source;
  private final long originalMs;
  private final NumberEntry start;

  /**
   * @param overLimit the mistake if a time is beyond the drill's limit, or null
   */
  MalfunctionDraft(ObjectNode source, LongFunction<@Nullable Text> overLimit) {
    this.source = source;
    List<JsonNode> steps = source.findParents(AT);
    originalMs = steps.stream().mapToLong(step -> step.path(AT).asLong()).min().orElse(0);
    long endMs =
        steps.stream()
            .mapToLong(step -> step.path(AT).asLong() + step.path(DURATION).asLong(0))
            .max()
            .orElse(0);
    long lengthMs = endMs - originalMs;
    start = NumberEntry.seconds(originalMs, 0, ms -> overLimit.apply(ms + lengthMs));
  }

  public NumberEntry start() {
    return start;
  }

  /** What happens, where, and for how long. */
  public Text description() {
    if (source.has("of")) {
      return Text.of(DrillFormMsg.DRAWN, source.path("draw").asInt(1), source.path("of").size());
    }
    String kind = KeywordMatcher.normalize(source.path("kind").asString());
    JsonNode step = source.path("steps").path(0);
    List<Object> places = places(kind, step);
    Text what = MalfunctionKind.describe(kind, List.of()).capitalised();
    Text where = places.isEmpty() ? what : Text.of(DrillMsg.MALFUNCTION_AT, what, places);
    return step.has(DURATION)
        ? Text.of(DrillFormMsg.LASTING, where, Duration.ofMillis(step.path(DURATION).asLong()))
        : where;
  }

  private static List<Object> places(String kind, JsonNode step) {
    JsonNode smallerSide =
        step.path("groups")
            .valueStream()
            .min(Comparator.comparingInt(JsonNode::size))
            .orElse(step.path("groups"));
    List<String> names =
        Stream.of(step.path("target"), step.path("from"), step.path("to"), smallerSide)
            .flatMap(each -> each.isArray() ? each.valueStream() : Stream.of(each))
            .map(each -> KeywordMatcher.normalize(each.asString("")))
            .toList();
    // The words for a killed node already say which role it had.
    boolean namesRole = !kind.endsWith("-killed");
    List<Object> places = new ArrayList<>();
    for (String name : names) {
      if (name.matches("n\\d+")) {
        places.add(name);
      } else if (namesRole && name.equals("leader")) {
        places.add(DrillFormMsg.LEADER);
      } else if (namesRole && name.equals("follower")) {
        places.add(DrillFormMsg.FOLLOWER);
      }
    }
    return places;
  }

  /** Whether this kind of malfunction is among those that can occur. */
  boolean hasKind(String kind) {
    return source.findValuesAsString("kind").stream()
        .anyMatch(each -> KeywordMatcher.find(each, List.of(kind)).isPresent());
  }

  @Override
  List<FormField> fields() {
    return List.of(start);
  }

  ObjectNode toJson() {
    ObjectNode malfunction = source.deepCopy();
    List<JsonNode> steps = malfunction.findParents(AT);
    long shift = start.parse().orElse(originalMs) - originalMs;
    steps.forEach(step -> step.asObject().put(AT, step.path(AT).asLong() + shift));
    if (start.parse().isEmpty()) {
      start.write(steps.getFirst().asObject(), AT);
    }
    return malfunction;
  }
}
