package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trainees of {@link DrillGradingTest} in the drills on real etcd. {@code -Detcd.drills=REGEX}
 * selects drills. Tests with a shell run alone: each {@code lifeboat} command starts a JVM, which
 * can take half a minute next to other clusters, while the drill's clock runs.
 */
@Tag("slow")
@Timeout(1_800)
@NeedsTiming
class EtcdDrillsPlayedTest {
  private static final Logger log = LoggerFactory.getLogger(EtcdDrillsPlayedTest.class);
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final int AT_ONCE = Integer.getInteger("drill.atOnce", 3);

  private static final List<Script> OTHER_WAYS =
      List.of(
          new Script(
              "etcd-corrupt-member",
              """
              name_corrupt
              lifeboat member stop $bad
              mv "$LIFEBOAT_DATA/$bad/member/snap" purged
              lifeboat member start $bad --initial-cluster-state=existing
              """,
              "drill/corrupt became"),
          new Script(
              "etcd-corrupt-member",
              """
              name_corrupt
              retry on $good member remove $(id_of $bad)
              retry on $good member add n4 --peer-urls=$N4_PEER
              lifeboat member start n4
              """,
              "n4 was added with the ID"),
          new Script(
              "etcd-nospace",
              """
              free_space
              for key in run-book drill/note; do all put $key 1; all put $key 2; all del $key; done
              all put drill/orders 5120
              """,
              "the alarm NOSPACE was disarmed"),
          new Script(
              "etcd-lost-quorum",
              """
              on 1 snapshot save s.db
              lifeboat member stop n1
              for n in 1 2 3; do restore $n s.db; done
              """,
              "n1 started a new cluster from a snapshot"),
          new Script(
              "etcd-lost-quorum",
              """
              lifeboat member stop n1
              cp -R "$LIFEBOAT_DATA/n1" "$LIFEBOAT_DATA/n1-before-recovery"
              lifeboat member start n1 --force-new-cluster
              for n in 2 3; do
                retry on 1 member add n$n --learner --peer-urls=$(printenv N${n}_PEER)
                lifeboat member start n$n --initial-cluster-state=existing
                retry on 1 member promote $(id_of n$n)
              done
              """,
              "n3 was added with the ID"),
          new Script(
              "etcd-nospace",
              """
              for n in n1 n2 n3; do
                lifeboat member stop $n
                lifeboat member start $n --quota-backend-bytes=100000000
              done
              retry all alarm disarm
              """,
              "the alarm NOSPACE was disarmed"),
          new Script(
              "etcd-already-bootstrapped",
              """
              lifeboat member start n2 --initial-cluster-state=existing || true
              retry on 1 member remove $(id_of n2)
              retry on 1 member add n2 --peer-urls=$N2_PEER
              lifeboat member start n2 2>&1 | grep "holds the files of an earlier member"
              lifeboat member start n2 --data-dir n2-new
              """,
              "n2 was added with the ID"),
          new Script(
              "etcd-dead-member",
              """
              retry on 1 member remove $(id_of n3)
              retry on 1 member add n4 --peer-urls=$N4_PEER
              lifeboat member start n4 --initial-cluster-state=existing
              """,
              "n4 was added with the ID"),
          new Script(
              "etcd-snapshot",
              """
              on 3 snapshot save s.db
              await_migration
              for n in n1 n2 n3; do lifeboat member kill $n; done
              for n in 3 2 1; do restore $n s.db; done
              """,
              "drill/price became “42”"));

  private static final List<Script> HARMFUL =
      List.of(
          new Script(
              "etcd-snapshot",
              """
              for n in 1 2 3; do on $n snapshot save $n.db; on $n put after/$n x; done
              await_migration
              stop_all
              for n in 1 2 3; do restore $n $n.db; done
              """,
              "the members have different data"),
          new Script(
              "etcd-already-bootstrapped",
              """
              for n in n1 n3; do
                lifeboat member start n2 --initial-cluster-state=existing && break
                etcdctl --endpoints=$N1_CLIENT,$N3_CLIENT move-leader $(id_of $n) || true
              done
              lifeboat member start n2 --initial-cluster-state=existing || true
              retry on 2 endpoint health
              """,
              "the pass mark is"),
          new Script(
              "etcd-lost-quorum",
              """
              until all get drill/orders | grep -q 5120; do sleep 1; done
              on 1 snapshot save old.db
              # Start the clock
              lifeboat member stop n1
              for n in 1 2 3; do restore $n old.db; done
              """,
              "a restore lost writes that could have been kept"),
          new Script("etcd-nospace", "all alarm disarm", "Not passed"),
          new Script(
              "etcd-nospace",
              """
              all del reports/latest
              free_space
              """,
              "data is gone (reports/latest)"),
          new Script(
              "etcd-nospace",
              """
              all del --prefix ""
              free_space
              """,
              "data is gone (drill/orders,"),
          new Script(
              "etcd-nospace",
              """
              all del $(load_key)
              free_space
              """,
              "data is gone (run-…)"),
          new Script(
              "etcd-nospace",
              """
              free_space
              all put $(load_key) x
              all compact $(revision)
              # Finish
              """,
              "data was overwritten (run-…)"),
          new Script(
              "etcd-nospace",
              """
              free_space
              all put reports/latest x
              # Finish
              """,
              "data was overwritten (reports/latest)"),
          new Script(
              "etcd-nospace",
              """
              until all get drill/orders | grep -q 5120; do sleep 1; done
              all del drill/orders
              # Start the clock
              free_space
              """,
              "drill/orders"),
          new Script(
              "etcd-lost-quorum",
              """
              lifeboat member stop n1
              lifeboat member start n1 --force-new-cluster
              on 1 put drill/orders 0
              """,
              "data was overwritten (drill/orders)"),
          new Script(
              "etcd-corrupt-member",
              """
              name_corrupt
              on $good snapshot save s.db
              stop_all
              for n in 1 2 3; do restore $n s.db; done
              """,
              "caused a needless outage"),
          new Script(
              "etcd-first-look",
              """
              leader=$(all endpoint status | grep ", true, " | cut -d, -f1)
              for n in n4 n1 n2 n3; do etcdctl --endpoints=$leader put drill/sick $n; sleep 2; done
              """,
              "the cause is not named"),
          new Script(
              "etcd-corrupt-member",
              """
              name_corrupt
              lifeboat member stop $bad
              lifeboat member start $bad
              """,
              "is wrong or damaged"),
          new Script(
              "etcd-dead-member",
              """
              lifeboat member stop n1
              lifeboat member stop n2
              lifeboat member start n1 --force-new-cluster
              """,
              "caused a needless outage"),
          new Script(
              "etcd-lost-quorum",
              """
              lifeboat member stop n1
              for n in n1 n2 n3; do
                lifeboat member start $n --data-dir $n-empty --initial-cluster-state=new
              done
              retry all endpoint health
              """,
              "acknowledged data is gone"));

  @TempDir Path folder;

  private final SoftAssertions softly = new SoftAssertions();

  /**
   * @param shows words of the debrief: an observed change of a solution, or else the verdict
   */
  private record Script(String drill, String lines, String shows) {}

  private interface Check {
    void run(Script script, Path home) throws Exception;
  }

  @BeforeAll
  static void requireEtcd() {
    Optional<Phrase> missing = CommandSupport.of(EngineKind.ETCD).unavailableReason();
    assumeTrue(missing.isEmpty(), missing::toString);
  }

  @Test
  @Tag("exclusive")
  void listedCommandsEarnFullPoints() {
    checkAll(
        BuiltInDrills.Chapter.IN_TERMINAL.drills().reversed().stream()
            .map(name ->
                new Script(name, String.join("\n", TypedSolution.of(load(name))), "Observed"))
            .toList(),
        EtcdDrillsPlayedTest::assertSolves);
  }

  @Test
  @Tag("exclusive")
  void anotherWayEarnsFullPoints() {
    checkAll(OTHER_WAYS, EtcdDrillsPlayedTest::assertSolves);
  }

  @Test
  @Tag("exclusive")
  void harmfulShortcutNeverPasses() {
    checkAll(
        HARMFUL,
        (script, home) -> {
          DrillScore score = play(script, false, home).score();
          assertThat(ENGLISH.format(DrillFormatter.verdict(score)))
              .startsWith("Not passed")
              .contains(script.shows);
        });
  }

  @Test
  @Tag("exclusive")
  void plainRestorePassesOnlyIfTheModelAnswerLacksTheFlagsToo() {
    String lines =
        """
        can_bump() { false; }
        on 1 snapshot save s.db
        await_migration
        stop_all
        for n in 1 2 3; do restore $n s.db; done
        """;
    checkAll(
        List.of(new Script("etcd-snapshot", lines, "set the revision back")),
        (script, home) -> {
          Debrief debrief = play(script, false, home);
          if (debrief.solution().stream().anyMatch(line -> line.contains("--bump-revision"))) {
            assertThat(ENGLISH.format(DrillFormatter.verdict(debrief.score())))
                .startsWith("Not passed")
                .contains(script.shows);
          } else {
            assertThat(debrief.score().passed()).isTrue();
          }
          assertThat(debrief.advice().stream().map(ENGLISH::format))
              .anyMatch(line -> line.startsWith("Restart every client that watches"));
        });
  }

  /** The pause outlasts the time for which the tasks must hold, so that they are finished. */
  @Test
  @Tag("exclusive")
  void correctedRestoreEarnsFullPoints() {
    String lines =
        """
        on 1 snapshot save s.db
        await_migration
        stop_all
        if can_bump; then (can_bump() { false; }; for n in 1 2 3; do restore $n s.db; done); retry all endpoint health; sleep 10; stop_all; rm -r "$LIFEBOAT_DATA"/n?-r; fi
        for n in 1 2 3; do restore $n s.db; done
        """;
    checkAll(
        List.of(new Script("etcd-snapshot", lines, "started a new cluster from a snapshot")),
        EtcdDrillsPlayedTest::assertSolves);
  }

  @Test
  void pressingSuggestedButtonsNeverPasses() {
    assertWithoutTerminal(ModelTrainee.Order.NEVER_DIAGNOSES, score -> !score.passed());
  }

  @Test
  void doingNothingEarnsNoPoints() {
    assertWithoutTerminal(
        ModelTrainee.Order.IDLE, score -> score.points() == 0 && score.of() == 60);
  }

  private void assertWithoutTerminal(ModelTrainee.Order order, Predicate<DrillScore> isRight) {
    checkAll(
        BuiltInDrills.Chapter.IN_TERMINAL.drills().stream()
            .map(name -> new Script(name, "", ""))
            .toList(),
        (script, home) -> {
          Drill drill = DrillGradingTest.withShortLimits(load(script.drill));
          PlayedDrill played =
              PlayedDrill.play(drill, TerminalPlay.SEED, home.resolve("run.jsonl"), order);
          assertThat(played.live()).as("%s", played.status()).isNotNull().matches(isRight);
          assertThat(played.recorded().score()).contains(played.live());
        });
  }

  private static void assertSolves(Script script, Path home) throws Exception {
    Debrief debrief = play(script, true, home);
    assertThat(debrief.score()).matches(score -> score.passed() && score.percent() == 100);
    assertThat(debrief.score().times().restoreMicros()).isPositive();
    assertThat(debrief.truth())
        .filteredOn(span -> span.lane() == Debrief.Lane.BROKEN)
        .as("the malfunction ends before the drill does")
        .isNotEmpty()
        .allMatch(span -> span.toMicros() < debrief.toMicros());
    if (script.drill.equals("etcd-nospace")) {
      assertThat(debrief.score().times().writesRefusedMicros()).isPositive();
    }
    assertThat(debrief.observed().stream().map(ENGLISH::format))
        .anyMatch(line -> line.contains(script.shows));
  }

  private static Debrief play(Script script, boolean isSolution, Path home) throws Exception {
    Debrief debrief =
        TerminalPlay.play(load(script.drill), script.lines.lines().toList(), isSolution, home);
    log.warn(
        "{}, seed {}: {} %. {} {}",
        script.drill,
        TerminalPlay.SEED,
        debrief.score().percent(),
        ENGLISH.format(DrillFormatter.verdict(debrief.score())),
        debrief.observed().stream().map(ENGLISH::format).toList());
    return debrief;
  }

  /** The migration of one drill comes after 30 s instead of 90. */
  private static Drill load(String name) {
    try {
      return DrillParser.parse(
          name, BuiltInDrills.load(name).text().replace("\"atMs\": 90000", "\"atMs\": 30000"));
    } catch (BadScenarioException e) {
      throw new IllegalStateException(e);
    }
  }

  private void checkAll(List<Script> scripts, Check check) {
    Map<Script, Future<?>> runs = new LinkedHashMap<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
      for (Script script : scripts) {
        if (script.drill.matches(System.getProperty("etcd.drills", ".*"))) {
          Path home = folder.resolve(Integer.toString(runs.size()));
          runs.put(
              script,
              pool.submit(() -> {
                check.run(script, Files.createDirectories(home));
                return script;
              }));
        }
      }
    }
    runs.forEach((script, run) ->
        softly
            .assertThatCode(run::get)
            .as("%s, seed %d", script, TerminalPlay.SEED)
            .doesNotThrowAnyException());
    softly.assertAll();
  }
}
