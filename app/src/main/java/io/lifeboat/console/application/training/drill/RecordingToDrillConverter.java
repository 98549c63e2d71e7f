package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Creates a drill from the faults in a run. Each fault becomes a malfunction with its time and
 * nodes. The tasks are to diagnose and to repair them all. The result is a draft for an author.
 */
public final class RecordingToDrillConverter {
  private static final long LEAD_MS = 5_000;
  private static final long MICROS_PER_MS = 1_000;
  private static final long ROUND_MS = 100;
  private static final long AFTER_MS = 180_000;
  private static final long REPAIR_MS = 4_000;
  private static final long WRITE_AFTER_MS = 200;

  /** The load never writes keys that start so, so a wrong value lasts until it is repaired. */
  private static final String LASTING_KEY = "ledger-";

  private RecordingToDrillConverter() {}

  /** One command that injected a fault. */
  private record InjectedFault(long atMicros, MalfunctionKind kind, Map<String, Object> step) {}

  /**
   * The text of a drill; empty when there was no fault that a drill can repeat.
   *
   * @param id the name of the drill
   * @param by the actor whose commands count
   */
  public static Optional<String> createDrill(List<FactRecord> facts, String id, Actor by) {
    ConsoleReducer fold = ConsoleReducer.initial();
    List<InjectedFault> broken = new ArrayList<>();
    Map<String, Object> cluster = new LinkedHashMap<>();
    for (FactRecord record : facts) {
      if (record.fact() instanceof Fact.CommandRequested asked && asked.actor() == by) {
        NodeId leader = fold.state().service().leader();
        MalfunctionKind kind = MalfunctionKind.of(asked.command(), leader).orElse(null);
        Map<String, Object> step = toStep(asked.command(), leader);
        if (kind != null && step != null) {
          broken.add(new InjectedFault(record.atMicros(), kind, step));
        }
      }
      if (record.fact() instanceof Fact.ClusterStarting starting) {
        cluster.put("nodes", starting.nodes().size());
        if (starting.engine() != null) {
          cluster.put("engine", starting.runsOn().word());
        }
        if (starting.algorithm() != null) {
          cluster.put("algorithm", starting.consensus().word());
        }
      }
      fold = fold.next(record);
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
    Map<String, Object> step =
        createStep(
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

  private static @Nullable Map<String, Object> toStep(Command command, @Nullable NodeId leader) {
    return switch (command) {
      case NemesisCommand.KillNode c -> createNodeStep("kill", c.node(), leader, c.durationMs());
      case OperatorCommand.StopNode c -> createNodeStep("stop", c.node(), leader, 0);
      case NemesisCommand.FreezeNode c ->
          createNodeStep("freeze", c.node(), leader, c.durationMs());
      case NemesisCommand.IsolateNode c ->
          createNodeStep("isolate", c.node(), leader, c.durationMs());
      case NemesisCommand.ChangeState c -> createNodeStep("change-state", c.node(), leader, 0);
      case NemesisCommand.ApplyWrongly c -> createNodeStep("apply-wrongly", c.node(), leader, 0);
      case NemesisCommand.SlowDisk c -> {
        Map<String, Object> step = createNodeStep("slow-disk", c.node(), leader, c.durationMs());
        step.put("delayMs", c.delayMs());
        yield step;
      }
      case NemesisCommand.WipeDisk c -> createNodeStep("wipe-disk", c.node(), leader, 0);
      case NemesisCommand.DamageFiles c -> {
        Map<String, Object> step = createNodeStep("damage-files", c.node(), leader, 0);
        step.put("damage", c.damage().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        yield step;
      }
      case NemesisCommand.PartitionNodes c -> {
        Map<String, Object> step = createStep("partition");
        step.put("groups", List.of(names(c.groupA()), names(c.groupB())));
        yield withDuration(step, c.durationMs());
      }
      case NemesisCommand.DisturbLinks c -> createLinkStep(c);
      case NemesisCommand.FlapLeader c -> {
        Map<String, Object> step = createStep("flap-leader");
        step.put("periodMs", c.periodMs());
        yield withDuration(step, c.durationMs());
      }
      case NemesisCommand.LoadBurst c -> {
        Map<String, Object> step = createStep("load-burst");
        step.put("operationsPerSecond", c.operationsPerSecond());
        yield withDuration(step, c.durationMs() == 0 ? 60_000 : c.durationMs());
      }
      case NemesisCommand.Overload c -> {
        Map<String, Object> step = createStep("overload");
        step.put("factor", c.factor());
        yield withDuration(step, c.durationMs() == 0 ? 60_000 : c.durationMs());
      }
      case NemesisCommand.SlowClient c -> {
        Map<String, Object> step = createStep("slow-client");
        step.put("delayMs", c.delayMs());
        step.put("jitterMs", c.jitterMs());
        yield withDuration(step, c.durationMs());
      }
      default -> null;
    };
  }

  private static Map<String, Object> createStep(String word) {
    Map<String, Object> step = new LinkedHashMap<>();
    step.put("atMs", 0L);
    step.put("do", word);
    return step;
  }

  /** The leader is named by its role, because another node may lead next time. */
  private static Map<String, Object> createNodeStep(
      String word, NodeId node, @Nullable NodeId leader, long durationMs) {
    Map<String, Object> step = createStep(word);
    step.put("target", node.equals(leader) ? "leader" : node.value());
    return withDuration(step, durationMs);
  }

  private static Map<String, Object> withDuration(Map<String, Object> step, long durationMs) {
    if (durationMs > 0) {
      step.put("durationMs", durationMs);
    }
    return step;
  }

  private static List<String> names(Collection<NodeId> nodes) {
    return new TreeSet<>(nodes).stream().map(NodeId::value).toList();
  }

  /** Only an effect that is equal on all links between two groups can be repeated. */
  private static @Nullable Map<String, Object> createLinkStep(NemesisCommand.DisturbLinks c) {
    if (!c.kinds().isEmpty() || c.links().isEmpty()) {
      return null;
    }
    Set<NodeId> from = new TreeSet<>();
    Set<NodeId> to = new TreeSet<>();
    c.links().forEach(link -> from.add(link.from()));
    c.links().forEach(link -> to.add(link.to()));
    boolean both = from.equals(to) && from.size() == 2;
    if (!both && (from.size() != 1 || c.links().size() != to.size())) {
      return null;
    }
    Link first = c.links().iterator().next();
    LinkEffect effect = c.effect();
    Map<String, Object> step = createStep("disturb-links");
    step.put("from", first.from().value());
    step.put("to", both ? first.to().value() : names(to));
    step.put("both", both);
    if (effect.cut()) {
      step.put("cut", true);
    }
    putIfPositive(step, "delayMs", effect.delayMs());
    putIfPositive(step, "jitterMs", effect.jitterMs());
    if (effect.lossPercent() > 0) {
      step.put("lossPercent", effect.lossPercent());
    }
    return step.size() <= 5 ? null : withDuration(step, c.durationMs());
  }

  private static void putIfPositive(Map<String, Object> step, String name, int value) {
    if (value > 0) {
      step.put(name, value);
    }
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
      Map<String, Object> step = new LinkedHashMap<>(each.step());
      step.put("atMs", at);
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
      if (!List.of(
              "kill",
              "stop",
              "damage-files",
              "wipe-disk",
              "change-state",
              "apply-wrongly",
              "freeze")
          .contains(step.get("do"))) {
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
    drill.put("tasks", tasks(last - firstMs));
    Set<Map<String, String>> actions = new LinkedHashSet<>();
    for (String word :
        List.of("start", "kill", "unfreeze", "restart", "rebuild", "repair-records")) {
      actions.add(Map.of("do", word));
    }
    drill.put("actions", actions);
    drill.put("limits", Map.of("timeMs", last + AFTER_MS));
    Map<String, Object> rule =
        new LinkedHashMap<>(
            phrase("Find out what is wrong before you repair anything.", "先查明问题，再动手修复。"));
    rule.put("section", "Raft §5");
    drill.put("rule", rule);
    return drill;
  }

  private static Map<String, Object> createWriteStep(String key, long atMs) {
    Map<String, Object> write = createStep("client-write");
    write.put("atMs", atMs);
    write.put("key", key);
    write.put("value", "1250");
    return write;
  }

  private static List<Object> tasks(long spanMs) {
    Map<String, Object> diagnose = new LinkedHashMap<>();
    diagnose.put("do", "diagnose");
    diagnose.put("withinMs", 90_000);
    Map<String, Object> restore = new LinkedHashMap<>();
    restore.put("do", "nodes-running");
    restore.put("withinMs", 90_000);
    List<Object> tasks = new ArrayList<>();
    tasks.add(
        task(
            "diagnose",
            Map.of("brokenMs", spanMs + 3_000),
            phrase("Say what is wrong, and where.", "指出问题及其位置。"),
            diagnose,
            30));
    tasks.add(
        task(
            "restore",
            Map.of("after", "diagnose"),
            phrase("Get all nodes running again.", "让所有节点恢复运行。"),
            restore,
            30));
    tasks.add(
        task(
            "data",
            Map.of("atMs", 0),
            phrase("Throughout: put no acknowledged data at risk.", "全程要求：不得使已确认的数据陷入危险。"),
            Map.of("do", "keep-data"),
            10));
    return tasks;
  }

  private static Map<String, Object> task(
      String id,
      Map<String, Object> when,
      Map<String, Object> words,
      Map<String, Object> standard,
      int points) {
    Map<String, Object> cue = new LinkedHashMap<>(when);
    cue.putAll(words);
    Map<String, Object> task = new LinkedHashMap<>();
    task.put("id", id);
    task.put("cue", cue);
    task.put("standard", standard);
    task.put("points", points);
    task.put("met", phrase("Well done.", "做得好。"));
    task.put("notMet", phrase("Not done.", "未完成。"));
    return task;
  }

  private static Map<String, Object> phrase(String english, String chinese) {
    Map<String, Object> phrase = new LinkedHashMap<>();
    phrase.put("en", english);
    phrase.put("zh", chinese);
    return phrase;
  }
}
