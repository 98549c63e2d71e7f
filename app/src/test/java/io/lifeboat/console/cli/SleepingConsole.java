package io.lifeboat.console.cli;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** A console without a window in a separate process, which answers each line with its state. */
public final class SleepingConsole {
  private static final long SEED = 53;

  private SleepingConsole() {}

  /**
   * @param alarms all that were raised since the drill started
   * @param leftMs of the drill's time
   */
  record Report(
      ServiceStatus status,
      long term,
      long waitedMs,
      List<String> alarms,
      long leftMs,
      String leader,
      String events) {}

  /** Takes the engine. The lines "kill" and "isolate" hit a follower and the leader. */
  public static void main(String[] arguments) throws Exception {
    Drill drill =
        DrillParser.parse(
            "quiet",
            """
            {"id": "quiet", "grade": "basic", "title": {"en": "Quiet"}, "story": {"en": "Quiet."},
             "cluster": {"engine": "%s", "nodes": 5, "tolerance": "medium", "electionTimeoutMs": 1000},
             "malfunctions": [{"kind": "node-killed", "steps": [{"atMs": 3000000, "do": "kill", "target": "n1"}]}],
             "tasks": [{"id": "wait", "cue": {"atMs": 0, "en": "Wait."}, "points": 1,
               "standard": {"do": "diagnose", "withinMs": 3000000}, "met": {"en": "-"}, "notMet": {"en": "-"}}],
             "limits": {"timeMs": 3600000}, "rule": {"en": "-", "section": "-"}}
            """
                .formatted(arguments[0]));
    ClusterConfig config = DrillCluster.config(drill, SEED).orElseThrow();
    try (Cluster cluster = new EmbeddedCluster(config);
        ConsoleStore store = ConsoleStore.of(cluster);
        DrillSession session = DrillSession.of(cluster, drill, SEED);
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      cluster.start().toCompletableFuture().join();
      Awaitility.await().forever().until(() -> session.status().begunMicros() != null);
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        NodeId leader = store.latest().service().leader();
        switch (line) {
          case "kill" ->
              cluster.submit(
                  new NemesisCommand.KillNode(NodeId.of(leader.number() % 5 + 1), 0), Actor.SCRIPT);
          case "isolate" -> cluster.submit(new NemesisCommand.IsolateNode(leader, 0), Actor.SCRIPT);
          default -> {}
        }
        System.out.println(
            JsonMappers.ONE_LINE.writeValueAsString(report(store.latest(), session.status())));
      }
    }
  }

  private static Report report(ConsoleState state, DrillStatus drill) {
    return new Report(
        state.service().status(),
        state.nodes().stream().mapToLong(ObservedNode::term).max().orElse(0),
        state.clock().waitedMs(),
        state.alarms().history().stream()
            .filter(each -> each.reason() == AlarmTransition.Reason.RAISED)
            .filter(each -> each.atMicros() >= drill.begunMicros())
            .map(each -> each.alarm().id())
            .toList(),
        drill.remainingMicros() / 1_000,
        state.nodes().stream()
            .filter(node -> node.role() == Role.LEADER)
            .map(node -> node.node().value())
            .collect(Collectors.joining(" ")),
        state.events().stream()
            .filter(event -> event.atMicros() >= drill.begunMicros())
            .map(event ->
                "\n" + event.atMicros() + " " + Messages.of(Language.ENGLISH).format(event.title()))
            .collect(Collectors.joining()));
  }
}
