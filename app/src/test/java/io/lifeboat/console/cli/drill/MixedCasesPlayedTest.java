package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import io.lifeboat.console.application.training.rehearsal.CureStep;
import io.lifeboat.console.application.training.rehearsal.Play;
import io.lifeboat.console.application.training.rehearsal.PlayFormatter;
import io.lifeboat.console.application.training.rehearsal.Rehearsal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays two mixed cases on etcd, and one each on Raft and Paxos. {@code -Dmixed.etcd=1,2,3} chooses
 * other seeds, and so do {@code mixed.raft} and {@code mixed.paxos}.
 */
@Tag("slow")
@Tag("exclusive")
@Timeout(3_600)
class MixedCasesPlayedTest {
  private static final Logger log = LoggerFactory.getLogger(MixedCasesPlayedTest.class);
  private static final String FULL_POINTS = "Passed, (\\d+) of \\1";

  @TempDir Path folder;

  private static List<Long> seeds(String engine, String usual) {
    return Stream.of(System.getProperty("mixed." + engine, usual).split(",", -1))
        .filter(each -> !each.isEmpty())
        .map(Long::valueOf)
        .toList();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void runbookEarnsFullPointsOnEtcd() throws IOException {
    playOnEtcd(
        RunbookPlayedTest.runbook(),
        result -> assertThat(result.output()).containsPattern(FULL_POINTS));
  }

  @Test
  @EnabledIfSystemProperty(named = "mixed.etcd", matches = ".+")
  void routineWithoutLookingPassesAtMostOneInFive() throws IOException {
    AtomicInteger passes = new AtomicInteger();
    playOnEtcd(
        ShellPlay.runbookFunctions() + ShellPlay.script("follow-routine.sh"),
        result -> {
          assertThat(result.code()).isBetween(0, 1);
          passes.addAndGet(1 - result.code());
        });

    log.warn("The routine passed {} times", passes);
    assertThat(5 * passes.get()).isLessThanOrEqualTo(seeds("etcd", "").size());
  }

  private void playOnEtcd(String script, Consumer<EtcdTerminal.Result> check) throws IOException {
    Stream.of("etcd", "etcdctl", "strace", "openssl", "curl", "bash", "ps")
        .forEach(Programs::assumeInstalled);
    ShellPlay.playAll(
        seeds("etcd", "3,5").stream()
            .map(seed ->
                new ShellPlay(
                    "seed " + seed, "on-call --mixed --engine etcd --seed " + seed, script, check))
            .toList(),
        folder);
  }

  @Test
  void cureEarnsFullPointsOnRaftAndPaxos() throws Exception {
    List<Future<String>> debriefs;
    try (ExecutorService pool = Executors.newFixedThreadPool(2)) {
      debriefs =
          Stream.concat(
                  seeds("raft", "1").stream()
                      .map(seed -> pool.submit(() -> rehearse(OnCall.MIXED_ON_ATOMIX, seed))),
                  seeds("paxos", "4").stream()
                      .map(seed -> pool.submit(() -> rehearse(OnCall.MIXED_ON_PAXOS, seed))))
              .toList();
    }
    SoftAssertions softly = new SoftAssertions();
    for (Future<String> each : debriefs) {
      softly.assertThat(each.get()).containsPattern(FULL_POINTS);
    }
    softly.assertAll();
  }

  /** The seeds must draw cases with a mitigation. */
  @Test
  @EnabledIfSystemProperty(named = "mixed.waiting", matches = ".+")
  void waitingForOtherTeamFailsWhereMitigationHelps() throws Exception {
    for (long seed : seeds("waiting", "")) {
      assertThat(rehearse(OnCall.MIXED_ON_ATOMIX.draw(seed), seed, List.of()))
          .containsPattern("“mitigate” +0 +of 25");
    }
  }

  private static String rehearse(OnCall cases, long seed) throws Exception {
    Drill drill = cases.draw(seed);
    return rehearse(drill, seed, CureParser.parse(drill.id(), drill).orElseThrow());
  }

  private static String rehearse(Drill drill, long seed, List<CureStep> cure) throws Exception {
    Play play =
        new Rehearsal(
                drill,
                DrillCluster.config(drill, seed).orElseThrow(),
                EmbeddedCluster::new,
                _ -> {})
            .apply(cure);
    StringWriter text = new StringWriter();
    Messages english = Messages.strict(Language.ENGLISH);
    PlayFormatter.lines(play, english).forEach(line -> text.append(line).append('\n'));
    if (play instanceof Play.Scored scored) {
      new DebriefPrinter(new PrintWriter(text), english)
          .printAll(Debrief.of(scored.reducer(), scored.progress()));
    }
    log.warn("{}:\n{}", drill.id(), text);
    return text.toString();
  }
}
