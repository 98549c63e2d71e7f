package io.lifeboat.console.application.training.oncall;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Standard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rewrites a drill's file for a trainee on call. The recording holds the result, and so scores
 * itself.
 */
final class CaseWriter {

  private static final Pattern NODE = Pattern.compile("(\\bn(?=[1-9]\\b)|\\bN(?=[1-9]_))([1-9])");
  private static final int MAX_DELAY_MS = 12_000;

  /** A shell opens only with the page. */
  private static final int MAX_TERMINAL_DELAY_MS = 2_000;

  private static final int TERMINAL_ELECTION_TIMEOUT_MS = 2_000;

  /** How long another team works on a fault. */
  private static final int TEAM_MS = 20_000;

  /** Long enough for a mitigation to matter. */
  private static final int TEAM_WITH_MITIGATION_MS = 60_000;

  private CaseWriter() {}

  static boolean hasComplaint(Drill source) {
    return JsonMappers.tree(source.text()).has(DrillParser.COMPLAINT.name());
  }

  static Drill write(Drill source, long seed) {
    SplittableRandom random = new SplittableRandom(seed).split().split();
    String text = permuteNodes(source, random);
    ObjectNode file = (ObjectNode) JsonMappers.tree(text);
    delay(file, random.nextInt(source.needsTerminal() ? MAX_TERMINAL_DELAY_MS : MAX_DELAY_MS));
    if (source.needsTerminal()) {
      disguise(file, source, random);
    }
    String id = source.idOnCall();
    try {
      Drill permuted = DrillParser.parse(id, text);
      file.put("id", id).put("conceal", "cause");
      // The title of an incident names its real cause, which may lie deeper than the case shows.
      OnCallMsg title = source.isIncident() ? OnCallMsg.REVEALED_INCIDENT : OnCallMsg.REVEALED;
      file.set("title", BilingualText.of(Text.of(title, permuted.title())).toJson());
      file.set("story", BilingualText.of(story(permuted, seed)).toJson());
      JsonNode mitigation = file.path(DrillParser.MITIGATION.name());
      file.set("tasks", NeutralTasks.of(permuted, seed, mitigation));
      int teamMs = mitigation.isMissingNode() ? TEAM_MS : TEAM_WITH_MITIGATION_MS;
      file.path("malfunctions")
          .findParents("repairedAfterMs")
          .forEach(malfunction -> ((ObjectNode) malfunction).put("repairedAfterMs", teamMs));
      if (!isMixture(source) && file.path("malfunctions").findValue("repairedAfterMs") != null) {
        // A timed step of the cure may wait for the other team, which now works longer.
        file.path("cure").findParents("atMs").forEach(step -> add(step, "atMs", teamMs));
      }
      // The tasks for which the steps of a plain cure waited are gone.
      file.path("cure").findParents("task").stream()
          .filter(_ -> !isMixture(source))
          .forEach(step -> ((ObjectNode) step).put("task", NeutralTasks.RECOVERY));
      file.withObjectProperty("limits").put("timeMs", NeutralTasks.timeMs(source));
      return DrillParser.parse(id, file.toString());
    } catch (BadScenarioException e) {
      throw new IllegalStateException(id, e);
    }
  }

  static boolean isMixture(Drill source) {
    return source.id().startsWith(Drill.MIXED);
  }

  /** The story of a mixture is its change log. Its complaint follows from the run. */
  private static Text story(Drill source, long seed) throws BadScenarioException {
    Text tools = Text.of(source.needsTerminal() ? OnCallMsg.TOOLS_IN_TERMINAL : OnCallMsg.TOOLS);
    if (isMixture(source)) {
      return Text.of(OnCallMsg.STORY_MIXED, source.story(), tools, String.valueOf(seed));
    }
    Located document = Located.parse(source.id(), source.text());
    BilingualText complaint =
        ObjectReader.strictly(
            source.id(),
            mistakes ->
                BilingualText.read(
                    ObjectReader.of(document, DrillParser.SHAPE, mistakes), DrillParser.COMPLAINT));
    return Text.of(
        OnCallMsg.STORY, Text.of(OnCallMsg.CUSTOMER, complaint), tools, String.valueOf(seed));
  }

  /** Neither TLS nor a flag may tell the cases apart, and no answer is written into a key. */
  private static void disguise(ObjectNode file, Drill source, SplittableRandom random) {
    ObjectNode cluster = file.withObjectProperty("cluster");
    cluster
        .put("electionTimeoutMs", TERMINAL_ELECTION_TIMEOUT_MS)
        .put("heartbeatMs", ClusterConfig.DEFAULT_HEARTBEAT_MS);
    if (random.nextInt(3) == 0) {
      cluster.put("tolerance", "high");
    }
    for (DrillTask task : source.tasks()) {
      if (task.standard() instanceof Standard.KeyNames asks) {
        file.withArrayProperty("solution").removeIf(line -> line.asString().contains(asks.key()));
      }
    }
  }

  /** Hints and lessons name nodes too. Members that join later keep their names. */
  private static String permuteNodes(Drill source, SplittableRandom random) {
    List<Integer> numbers =
        new ArrayList<>(IntStream.rangeClosed(1, source.initialCluster().nodes()).boxed().toList());
    Collections.shuffle(numbers, random);
    return NODE.matcher(source.text())
        .replaceAll(node -> {
          int index = Integer.parseInt(node.group(2)) - 1;
          return Matcher.quoteReplacement(
              index < numbers.size() ? node.group(1) + numbers.get(index) : node.group());
        });
  }

  private static void delay(ObjectNode file, int ms) {
    for (String section : List.of("malfunctions", "cure", "incident")) {
      file.path(section).findParents("atMs").forEach(step -> add(step, "atMs", ms));
    }
    add(file.path("incident"), "durationMs", ms);
  }

  private static void add(JsonNode parent, String field, int ms) {
    if (parent instanceof ObjectNode object) {
      object.put(field, object.path(field).asLong() + ms);
    }
  }
}
