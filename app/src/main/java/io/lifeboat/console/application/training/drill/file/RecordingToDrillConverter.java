package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a drill from the faults in a run. Each fault becomes a malfunction with its time and
 * nodes. The tasks are to diagnose and to repair them all. The result is a draft for an author.
 */
public final class RecordingToDrillConverter {
  private static final long LEAD_MS = 5_000;
  private static final long MICROS_PER_MS = 1_000;
  private static final long ROUND_MS = 100;
  private static final long AFTER_MS = 180_000;

  private static final long CUE_AFTER_MS = 3_000;
  private static final long REPAIR_MS = 4_000;
  private static final long WRITE_AFTER_MS = 200;

  /** The load never writes keys that start so, so a wrong value lasts until it is repaired. */
  private static final String LASTING_KEY = "ledger-";

  private RecordingToDrillConverter() {}

  /** One command that injected a fault. */
  private record InjectedFault(long atMicros, MalfunctionKind kind, ObjectNode step) {}

  /**
   * The text of a drill; empty when there was no fault that a drill can repeat.
   *
   * @param id the name of the drill
   * @param actor the actor whose commands count
   */
  public static Optional<String> createDrill(List<FactRecord> facts, String id, Actor actor) {
    ConsoleReducer reducer = ConsoleReducer.initial();
    List<InjectedFault> broken = new ArrayList<>();
    Map<String, Object> cluster = new LinkedHashMap<>();
    for (FactRecord record : facts) {
      if (record.fact() instanceof Fact.CommandRequested request && request.actor() == actor) {
        NodeId leader = reducer.state().service().leader();
        MalfunctionKind kind = MalfunctionKind.of(request.command(), leader).orElse(null);
        ObjectNode step = kind == null ? null : toStep(request.command(), reducer.state());
        if (kind != null && step != null) {
          broken.add(new InjectedFault(record.atMicros(), kind, step));
        }
      }
      if (record.fact() instanceof Fact.ClusterStarting starting) {
        cluster.put("nodes", starting.nodes().size());
        EngineKind engine = starting.engine();
        if (!engine.isImplied()) {
          cluster.put("engine", engine.word());
        } else if (engine.algorithm() != Algorithm.RAFT) {
          cluster.put("algorithm", engine.algorithm().word());
        }
      }
      reducer = reducer.next(record);
    }
    if (reducer.state().workload().classes().shop()) {
      cluster.put("workload", Map.of("shop", true));
    }
    return broken.isEmpty() || cluster.isEmpty()
        ? Optional.empty()
        : Optional.of(
            JsonMappers.INDENTED.writeValueAsString(createDrill(id, cluster, broken, LEAD_MS)));
  }

  /** The text of a new drill, in which the leader dies. */
  public static String template() {
    return template(MalfunctionKind.LEADER_KILLED, LEAD_MS);
  }

  /** The text of a drill in which one node is killed, frozen or isolated at this time. */
  public static String template(MalfunctionKind kind, long atMs) {
    ObjectNode step =
        RecordedSteps.step(
            switch (kind) {
              case LEADER_KILLED, NODE_KILLED -> "kill";
              case NODE_FROZEN -> "freeze";
              case NODE_ISOLATED -> "isolate";
              default -> throw new IllegalArgumentException(kind.word());
            });
    step.put("target", kind == MalfunctionKind.LEADER_KILLED ? "leader" : "follower");
    return JsonMappers.INDENTED.writeValueAsString(
        createDrill(
            "my-drill",
            Map.of("nodes", ClusterConfig.DEFAULT_SIZE),
            List.of(new InjectedFault(0, kind, step)),
            atMs));
  }

  // Steps

  /** Null if a drill cannot repeat the command, or its diagnosis would be unclear. */
  private static @Nullable ObjectNode toStep(Command command, ConsoleState state) {
    List<ObjectNode> steps = new RecordedSteps(state, true).of(command);
    if (steps.size() != 1
        || Faults.describe(command).filter(fault -> !fault.isDrafted()).isPresent()
        || (command instanceof NemesisCommand.DisturbLinks c && !c.kinds().isEmpty())) {
      return null;
    }
    ObjectNode step = steps.getFirst();
    // The leader is named by its role, because another node may lead next time.
    if (step.has("target") && Arguments.of(command).node().equals(state.service().leader())) {
      step.put("target", "leader");
    }
    return switch (command) {
      // The damaged record's index need not exist next time.
      case NemesisCommand.DamageFiles _ -> step.retain("do", "target", "damage");
      case NemesisCommand.Overload c when c.durationMs() == 0 ->
          step.put("durationMs", RecordedSteps.LOAD_MS);
      default -> step;
    };
  }

  // The text

  private static Map<String, Object> createDrill(
      String id, Map<String, Object> cluster, List<InjectedFault> broken, long firstMs) {
    long first = broken.getFirst().atMicros();
    long last = 0;
    List<Object> preparation = new ArrayList<>();
    List<Object> malfunctions = new ArrayList<>();
    for (InjectedFault each : broken) {
      long at = firstMs + (each.atMicros() - first) / MICROS_PER_MS / ROUND_MS * ROUND_MS;
      last = Math.max(last, at);
      ObjectNode step = timed(at, each.step());
      List<Object> steps = new ArrayList<>(List.of(step));
      String key = LASTING_KEY + (malfunctions.size() + 1);
      if (each.kind() == MalfunctionKind.SILENT_CHANGE) {
        step.put("key", key);
        preparation.add(createWriteStep(key, 0));
      } else if (each.kind() == MalfunctionKind.SOFTWARE_BUG) {
        step.put("key", key);
        steps.add(createWriteStep(key, at + WRITE_AFTER_MS));
      }
      Map<String, Object> malfunction = new LinkedHashMap<>();
      malfunction.put("kind", each.kind().word());
      malfunction.put("steps", steps);
      if (!each.kind().isRepairedAtNode()) {
        malfunction.put("repairedAfterMs", REPAIR_MS);
      }
      malfunctions.add(malfunction);
    }
    Map<String, Object> drill = new LinkedHashMap<>();
    drill.put("id", id);
    drill.put(
        "grade", broken.size() == 1 ? "basic" : broken.size() == 2 ? "intermediate" : "advanced");
    drill.put("title", phrase("My drill", "我的演练"));
    drill.put("story", phrase("Keep an eye on the cluster.", "留意集群。"));
    drill.put("cluster", cluster);
    if (!preparation.isEmpty()) {
      drill.put("preparation", preparation);
    }
    drill.put("malfunctions", malfunctions);
    tasksAndRule(last - firstMs + CUE_AFTER_MS, last + AFTER_MS).forEachEntry(drill::put);
    return drill;
  }

  private static ObjectNode timed(long atMs, ObjectNode step) {
    return step.objectNode().put("atMs", atMs).setAll(step);
  }

  /** The fields that every draft has. */
  private static JsonNode tasksAndRule(long cueMs, long limitMs) {
    String verdicts =
        """
        "met": {"en": "Well done.", "zh": "做得好。"}, "notMet": {"en": "Not done.", "zh": "未完成。"}
        """;
    String fields =
        """
        {"tasks": [
          {"id": "diagnose",
           "cue": {"brokenMs": %1$s, "en": "Say what is wrong, and where.", "zh": "指出问题及其位置。"},
           "standard": {"do": "diagnose", "withinMs": 90000},
           "points": 30, %3$s},
          {"id": "restore",
           "cue": {"after": "diagnose", "en": "Get all nodes running again.", "zh": "让所有节点恢复运行。"},
           "standard": {"do": "nodes-running", "withinMs": 90000},
           "points": 30, %3$s},
          {"id": "data",
           "cue": {"atMs": 0, "en": "Throughout: put no acknowledged data at risk.",
                   "zh": "全程要求：不得使已确认的数据陷入危险。"},
           "standard": {"do": "keep-data"},
           "points": 10, %3$s}],
         "actions": [{"do": "start"}, {"do": "kill"}, {"do": "unfreeze"}, {"do": "restart"},
                     {"do": "rebuild"}, {"do": "repair-records"}],
         "limits": {"timeMs": %2$s},
         "rule": {"en": "Find out what is wrong before you repair anything.",
                  "zh": "先查明问题，再动手修复。", "section": "Raft §5"}}
        """
            .formatted(cueMs, limitMs, verdicts);
    return JsonMappers.ONE_LINE.readTree(fields);
  }

  private static ObjectNode createWriteStep(String key, long atMs) {
    return timed(
        atMs,
        RecordedSteps.step(CommandKind.CLIENT_WRITE.word()).put("key", key).put("value", "1250"));
  }

  private static Map<String, Object> phrase(String english, String chinese) {
    Map<String, Object> phrase = new LinkedHashMap<>();
    phrase.put("en", english);
    phrase.put("zh", chinese);
    return phrase;
  }
}
