package io.lifeboat.console.application.training.oncall;

import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Standard;
import java.util.function.Predicate;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes tasks whose words, points and time limits are the same in every case. */
final class NeutralTasks {

  static final String RECOVERY = "restore";
  static final int TIME_MS = 480_000;

  private static final int WITHIN_MS = TIME_MS / 2;
  private static final int ASKED_AFTER_MS = 3_000;
  private static final int HELD_MS = 3_000;
  private static final int CAUSE_POINTS = 30;
  private static final int OTHER_POINTS = 10;

  private NeutralTasks() {}

  static ArrayNode of(Drill source, long seed) {
    ObjectNode cause = task("diagnose", CAUSE_POINTS, OnCallMsg.CAUSE_MET, OnCallMsg.CAUSE_NOT_MET);
    cause.set("cue", words(OnCallMsg.CAUSE).put("brokenMs", ASKED_AFTER_MS));
    cause.set("standard", standard("diagnose").put("withinMs", WITHIN_MS));
    cause.set("hints", hints(source, Standard.Diagnose.class::isInstance));

    boolean isRepairedByOthers =
        source.selectMalfunctions(seed).stream().allMatch(each -> each.repairedAfterMs() > 0);
    ObjectNode recover =
        task(
            RECOVERY,
            OTHER_POINTS,
            isRepairedByOthers ? OnCallMsg.RECOVER_BY_OTHERS : OnCallMsg.RECOVER_MET,
            OnCallMsg.RECOVER_NOT_MET);
    recover.set("cue", words(OnCallMsg.RECOVER).put("after", "diagnose"));
    recover.set(
        "standard", recovery(source, seed).put("heldMs", HELD_MS).put("withinMs", WITHIN_MS));
    recover.set("hints", hints(source, Standard::isRecovery));

    ObjectNode data = task("data", OTHER_POINTS, OnCallMsg.DATA_MET, OnCallMsg.DATA_NOT_MET);
    data.set("cue", words(OnCallMsg.DATA).put("atMs", 0));
    data.set("standard", standard("keep-data"));
    return JsonMappers.ONE_LINE.createArrayNode().add(cause).add(recover).add(data);
  }

  /** The margin says nothing about a wrong value, a bad link or slow answers. */
  private static ObjectNode recovery(Drill source, long seed) {

    if (source.selectMalfunctions(seed).stream()
        .allMatch(
            each ->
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
