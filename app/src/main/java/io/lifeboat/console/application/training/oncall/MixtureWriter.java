package io.lifeboat.console.application.training.oncall;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.oncall.Mixture.Pick;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Joins the parts of a mixture to a drill, which {@link CaseWriter} then treats like any other.
 *
 * <p>A part is a piece of a drill file. Its lists and its rule are appended, and its other fields
 * replace the earlier ones. In a part, nX is the node that it concerns, nH one without a fault, nN
 * the next new member, and SEVERITY the drawn number. The second fault comes first, because it must
 * be mended first.
 */
final class MixtureWriter {
  private final Mixture mixture;
  private final JsonNode catalogue;
  private final ObjectNode file;
  private final List<Text> faults = new ArrayList<>();

  private MixtureWriter(Mixture mixture) {
    this.mixture = mixture;
    catalogue = Mixture.catalogueOf(mixture.engine());
    file = catalogue.get("drill").asObject().deepCopy();
  }

  /** Each seed is a separate case in the results. */
  static Drill write(Mixture mixture, long seed) {
    String id = Drill.MIXED + mixture.engine().word() + "-" + Long.toUnsignedString(seed);
    try {
      return DrillParser.parse(id, new MixtureWriter(mixture).join(seed).put("id", id).toString());
    } catch (BadScenarioException e) {
      throw new IllegalStateException(mixture.toString(), e);
    }
  }

  private ObjectNode join(long seed) {
    file.withObjectProperty("cluster").put("engine", mixture.engine().word());
    JsonNode pair = findPair();
    Pick first = mixture.first();
    if (mixture.second() != null) {
      addFault(mixture.second(), pair);
    }
    addFault(first, pair);
    if (pair.has("part")) {
      add(pair.get("part").asString(), first);
    }
    if (mixture.distraction() != null) {
      // Any node, so that the change log never clears one.
      add(mixture.distraction(), new Pick("", "n" + (1 + Math.floorMod(seed, 3)), ""));
    }
    add("lead", first);
    return file.set("title", BilingualText.of(Text.of(OnCallMsg.FAULTS, faults)).toJson());
  }

  private JsonNode findPair() {
    Pick second = mixture.second();
    return catalogue
        .get("pairs")
        .valueStream()
        .filter(each -> Mixture.wordsOf(each.get("first")).contains(mixture.first().fault()))
        .filter(
            each -> second != null && Mixture.wordsOf(each.get("second")).contains(second.fault()))
        .findFirst()
        .orElseGet(JsonMappers.ONE_LINE::createObjectNode);
  }

  /** What depends on the node's role comes before the repair, which is the last part. */
  private void addFault(Pick pick, JsonNode pair) {
    JsonNode entry = Mixture.entryOf(pick.fault(), catalogue);
    List<String> parts = new ArrayList<>(Mixture.wordsOf(entry.get("parts")));
    parts.addAll(1, Mixture.wordsOf(entry.get("on").path(pick.node())));
    parts.forEach(part -> add(pair.path("instead").path(part).asString(part), pick));
    JsonNode added = file.get("malfunctions").valueStream().toList().getLast();
    MalfunctionKind kind = MalfunctionKind.ofWord(added.get("kind").asString()).orElseThrow();
    Stream<String> nodes =
        kind == MalfunctionKind.LINK_CUT ? Stream.of("n1", pick.node()) : Stream.of(pick.node());
    faults.add(
        MalfunctionKind.describe(
            kind.word(), nodes.filter(_ -> kind.isNodeSpecific()).map(NodeId::new).toList()));
  }

  private void add(String name, Pick pick) {
    String text =
        catalogue
            .get("parts")
            .get(name)
            .toString()
            .replace("\"SEVERITY\"", pick.severity())
            .replace("SEVERITY", pick.severity());
    Map<String, String> nodes =
        Map.of(
            "nX", pick.node(),
            "nH", mixture.first().node().equals("n1") ? "n2" : "n1",
            "nN", file.toString().contains("N4_PEER") ? "n5" : "n4");
    for (Map.Entry<String, String> each : nodes.entrySet()) {
      text =
          text.replace(each.getKey(), each.getValue())
              .replace(variable(each.getKey()), variable(each.getValue()));
    }
    JsonMappers.tree(text).forEachEntry(this::merge);
  }

  private static String variable(String node) {
    return node.toUpperCase(Locale.ROOT) + "_";
  }

  private void merge(String field, JsonNode value) {
    if (value instanceof ArrayNode list) {
      file.withArrayProperty(field).addAll(list);
    } else if (field.equals("rule") && file.get(field) instanceof ObjectNode rule) {
      rule.put("en", rule.get("en").asString() + " " + value.get("en").asString());
      rule.put("zh", rule.get("zh").asString() + value.get("zh").asString());
    } else {
      file.withObjectProperty(field).setAll(value.asObject());
    }
  }
}
