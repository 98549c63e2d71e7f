package io.lifeboat.console.application.training.oncall;

import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Standard;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes tasks whose words, points and time limits are the same in every case. The two that wait
 * for an alarm count only once it is raised, and the cause has at most 40 % of the other points.
 */
final class NeutralTasks {

  static final String RECOVERY = "restore";

  private static final Budget IN_CONSOLE = new Budget(480_000, 120_000, 25, 20);

  /** Typing takes longer. The checklist sees no slow member, so the recovery must decide too. */
  private static final Budget IN_TERMINAL = new Budget(900_000, 240_000, 30, 30);

  private static final int ASKED_AFTER_MS = 3_000;
  private static final int HELD_MS = 3_000;
  private static final int ACKNOWLEDGE_WITHIN_MS = 60_000;

  /** Longer than the calm between two waves of elections. */
  private static final int MITIGATED_MS = 8_000;

  private static final int ACKNOWLEDGE_POINTS = 5;

  private static final int CAUSE_POINTS = 20;

  private static final int DATA_POINTS = 10;

  /**
   * @param mitigatePoints without these, the pass mark is out of reach
   */
  private record Budget(int timeMs, int mitigateMs, int mitigatePoints, int recoveryPoints) {
    static Budget of(Drill source) {
      return source.needsTerminal() ? IN_TERMINAL : IN_CONSOLE;
    }
  }

  private NeutralTasks() {}

  static int timeMs(Drill source) {
    return Budget.of(source).timeMs;
  }

  /**
   * @param mitigation the text on what helps the clients at once; missing if nothing does
   */
  static ArrayNode of(Drill source, long seed, JsonNode mitigation) {
    ArrayNode tasks = JsonMappers.ONE_LINE.createArrayNode().add(acknowledge(source));
    int withinMs = timeMs(source) / 2;
    boolean isMixture = CaseWriter.isMixture(source);
    if (isMixture || !mitigation.isMissingNode()) {
      tasks.add(mitigate(source, mitigation));
    }

    ObjectNode cause = task("diagnose", CAUSE_POINTS, OnCallMsg.CAUSE_MET, OnCallMsg.CAUSE_NOT_MET);
    cause.set(
        "cue",
        words(isMixture ? OnCallMsg.CAUSE_MIXED : OnCallMsg.CAUSE).put("brokenMs", ASKED_AFTER_MS));
    cause.set("standard", standard("diagnose").put("withinMs", withinMs));
    cause.set("hints", hints(source, Standard::asksForCause));

    boolean isRepairedByOthers =
        source.selectMalfunctions(seed).stream().allMatch(each -> each.repairedAfterMs() > 0);
    ObjectNode recover =
        task(
            RECOVERY,
            Budget.of(source).recoveryPoints,
            isRepairedByOthers ? OnCallMsg.RECOVER_BY_OTHERS : OnCallMsg.RECOVER_MET,
            OnCallMsg.RECOVER_NOT_MET);
    recover.set("cue", words(OnCallMsg.RECOVER).put("after", "diagnose"));
    recover.set(
        "standard", recovery(source, seed).put("heldMs", HELD_MS).put("withinMs", withinMs));
    recover.set("hints", hints(source, Standard::isRecovery));

    ObjectNode data = task("data", DATA_POINTS, OnCallMsg.DATA_MET, OnCallMsg.DATA_NOT_MET);
    data.set("cue", words(OnCallMsg.DATA).put("atMs", 0));
    data.set("standard", standard("keep-data"));
    return tasks.add(cause).add(recover).add(data);
  }

  private static ObjectNode acknowledge(Drill source) {
    ObjectNode task =
        task(
            "acknowledge",
            ACKNOWLEDGE_POINTS,
            OnCallMsg.ACKNOWLEDGE_MET,
            OnCallMsg.ACKNOWLEDGE_NOT_MET);
    task.set(
        "cue",
        cue(
            OnCallMsg.ACKNOWLEDGE,
            source.needsTerminal() ? AlarmKind::isAlert : AlarmKind::isSymptom));
    return task.set("standard", standard("acknowledge").put("withinMs", ACKNOWLEDGE_WITHIN_MS));
  }

  private static ObjectNode mitigate(Drill source, JsonNode how) {
    ObjectNode task =
        task(
            "mitigate",
            Budget.of(source).mitigatePoints,
            source.needsTerminal() ? OnCallMsg.MITIGATE_IN_TERMINAL_MET : OnCallMsg.MITIGATE_MET,
            OnCallMsg.MITIGATE_MET);
    task.set("notMet", how);
    task.set(
        "cue",
        cue(
            source.needsTerminal() ? OnCallMsg.MITIGATE_IN_TERMINAL : OnCallMsg.MITIGATE,
            kind ->
                source.needsTerminal()
                    ? kind.isAlert()
                    : kind.isAboutClients() || kind == AlarmKind.LEADER_FLAPPING));
    ObjectNode goal =
        standard("mitigate")
            .put("heldMs", MITIGATED_MS)
            .put("withinMs", Budget.of(source).mitigateMs);
    for (DrillTask own : source.tasks()) {
      if (own.standard() instanceof Standard.Mitigate asks && asks.mostMs() > 0) {
        goal.put("mostMs", asks.mostMs()).put("heldMs", asks.heldMs());
        task.set("hints", hints(source, asks::equals));
      }
    }
    if (CaseWriter.isMixture(source)) {
      disguise(task, source);
    }
    return task.set("standard", goal);
  }

  /** It comes in every mixed case, and says nothing that is only true of some. */
  private static void disguise(ObjectNode mitigate, Drill source) {
    mitigate.set("cue", words(OnCallMsg.MITIGATE_MIXED).put("brokenMs", ASKED_AFTER_MS));
    mitigate.set("met", words(OnCallMsg.MITIGATE_MIXED_MET));
    if (!source.hasMitigation()) {
      mitigate.set("notMet", words(OnCallMsg.RECOVER_NOT_MET));
    }
  }

  private static ObjectNode cue(OnCallMsg words, Predicate<AlarmKind> isTrigger) {
    ObjectNode cue = words(words);
    Stream.of(AlarmKind.values())
        .filter(isTrigger)
        .map(AlarmKind::id)
        .forEach(cue.putArray("alarms")::add);
    return cue;
  }

  /** The margin says nothing about a wrong value, a bad link or slow answers. */
  private static ObjectNode recovery(Drill source, long seed) {
    if (source.needsTerminal()) {
      return standard("healthy");
    }

    if (CaseWriter.isMixture(source)
        || source.selectMalfunctions(seed).stream()
            .allMatch(each ->
                each.repairedAfterMs() > 0
                    || each.kind().family() == MalfunctionKind.Family.DATA)) {
      return standard("nothing-broken");
    }

    for (DrillTask task : source.tasks()) {
      if (task.standard() instanceof Standard.Latency goal) {
        return standard("latency").put("mostMs", goal.mostMs());
      }
    }
    int nodes = source.initialCluster().nodes();
    return standard("margin").put("least", Quorum.margin(nodes, nodes));
  }

  private static ArrayNode hints(Drill source, Predicate<Standard> isMeant) {
    ArrayNode hints = JsonMappers.ONE_LINE.createArrayNode();
    source.tasks().stream()
        .filter(task -> isMeant.test(task.standard()))
        .flatMap(task -> task.hints().stream())
        .limit(DrillParser.MAX_HINTS)
        .forEach(hint -> hints.add(hint.words().toJson().put("cost", hint.cost())));
    return hints;
  }

  private static ObjectNode task(String id, int points, OnCallMsg met, OnCallMsg notMet) {
    ObjectNode task = JsonMappers.ONE_LINE.createObjectNode().put("id", id).put("points", points);
    task.set("met", words(met));
    task.set("notMet", words(notMet));
    return task;
  }

  private static ObjectNode standard(String name) {
    return JsonMappers.ONE_LINE.createObjectNode().put("do", name);
  }

  private static ObjectNode words(OnCallMsg key) {
    return BilingualText.of(Text.of(key)).toJson();
  }
}
