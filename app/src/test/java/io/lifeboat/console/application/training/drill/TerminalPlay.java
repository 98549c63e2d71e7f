package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.terminal.TerminalService;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.task.TaskService;
import io.lifeboat.console.application.training.drill.trainee.TraineeCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Plays a drill on real etcd in a shell, with the real etcdctl and the real {@code lifeboat}. */
final class TerminalPlay {
  static final long SEED = 36;
  private static final String AFTER_BRIEFING = "# Start the clock";
  static final String FINISH_AT_ONCE = "# Finish";
  private static final Duration LIMIT = Duration.ofMinutes(6);

  /** Twice the longest time for which a task of these drills must hold. */
  private static final long SETTLE_MICROS = 10_000_000;

  private static final String PROLOGUE =
      """
      set -ex
      lifeboat() { "$JAVA" -XX:TieredStopAtLevel=1 io.lifeboat.console.Launcher "$@"; }
      export ETCDCTL_ENDPOINTS=http://127.0.0.1:1
      eval "$(lifeboat env --plain)"
      all() { etcdctl --endpoints=$ENDPOINTS "$@"; }
      on() { eval "url=\\$N$1_CLIENT"; shift; etcdctl --endpoints=$url "$@"; }
      retry() { until "$@"; do sleep 1; done; }
      id_of() { all member list | grep ", $1," | cut -d, -f1; }
      revision() { all get any -w fields | awk '/"Revision"/ {print $3}'; }
      stop_all() { for n in n1 n2 n3; do lifeboat member stop $n; done; }
      await_migration() { until all get drill/price | grep -qx 0; do sleep 1; done; }
      free_space() { all compact --physical $(revision); all defrag; all alarm disarm; }
      load_key() { all get --prefix run- --keys-only --limit 1; }
      name_corrupt() {
      for n in 1 2 3; do
        if on $n get drill/price | grep -qx 100; then good=$n; else bad=n$n; fi
      done
      all put drill/corrupt $bad
      }
      can_bump() { etcdutl snapshot restore --help | grep -q bump-revision; }
      restore() {
      if can_bump; then bump="--bump-revision 1000000000 --mark-compacted"; fi
      eval "peer=\\$N$1_PEER"
      etcdutl snapshot restore $2 --name n$1 --data-dir "$LIFEBOAT_DATA/n$1-r" \\
        --initial-cluster $LIFEBOAT_CLUSTER --initial-advertise-peer-urls $peer $bump
      lifeboat member start n$1 --data-dir n$1-r
      }
      """;

  private TerminalPlay() {}

  /**
   * Types the lines when the first task is open, and those before {@value #AFTER_BRIEFING} during
   * the briefing. With {@value #FINISH_AT_ONCE} as the last line, nothing has time to settle.
   *
   * @param isSolution whether to wait for the end of the drill, rather than for the lines' effect
   */
  static Debrief play(Drill drill, List<String> lines, boolean isSolution, Path home)
      throws Exception {
    try (EmbeddedCluster cluster =
            new EmbeddedCluster(DrillCluster.config(drill, SEED).orElseThrow());
        DrillSession session = DrillSession.withBriefing(cluster, drill, SEED)) {
      Cluster visible = new TraineeCluster(cluster);
      try (ConsoleStore store = ConsoleStore.ofTrainee(visible);
          var _ = serviceOf(session, visible, store, cluster).listen(home.resolve("lifeboat"))) {
        cluster.start().toCompletableFuture().join();
        int split = lines.indexOf(AFTER_BRIEFING);
        if (split >= 0) {
          await().atMost(LIMIT).until(() -> store.latest().service().leaderReady());
          runInShell(lines.subList(0, split), store.latest(), home);
        }
        session.begin();
        awaitUnlessOver(
            session,
            () ->
                session.status().tasks().stream()
                    .anyMatch(task -> task.stage() == TaskState.Stage.OPEN));
        runInShell(lines.subList(split + 1, lines.size()), store.latest(), home);
        long typed = session.status().nowMicros();
        if (!lines.getLast().equals(FINISH_AT_ONCE)) {
          awaitUnlessOver(
              session, () -> !isSolution && session.status().nowMicros() > typed + SETTLE_MICROS);
        }
        session.giveUp();
        awaitUnlessOver(session, () -> false);
        return Debrief.of(session.reducer(), session.reducer().progress());
      }
    }
  }

  private static TerminalService serviceOf(
      DrillSession session, Cluster visible, ConsoleStore store, ClientPort cluster) {
    TerminalService service =
        new TerminalService(
            visible, store, cluster, () -> TerminalService.Restriction.CLUSTER_HIDDEN);
    service.setTaskHandler(new TaskService(session, visible, store::latest)::answer);
    return service;
  }

  private static void awaitUnlessOver(DrillSession session, BooleanSupplier condition) {
    await()
        .atMost(LIMIT)
        .until(() ->
            condition.getAsBoolean()
                || session.status().phase() == DrillStatus.Phase.OVER
                || session.status().phase() == DrillStatus.Phase.FAILED);
    assertThat(session.status().obstacle()).isNull();
  }

  private static void runInShell(List<String> typed, ConsoleState state, Path home)
      throws Exception {
    List<String> lines =
        EngineAdapters.of(state)
            .forInstalledVersion(Stream.concat(PROLOGUE.lines(), typed.stream()).toList(), state);
    EtcdTerminal.Result result =
        EtcdTerminal.runShell(String.join("\n", lines), home, LIMIT.dividedBy(2));
    assertThat(result.code()).as(result.output()).isZero();
  }
}
