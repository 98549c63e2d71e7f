package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.Drill;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The right solution of a mixed case earns full points. {@code -Dmixed.etcd=1,2,3} chooses other
 * seeds, and so do {@code mixed.raft}, {@code mixed.paxos} and {@code mixed.waiting}.
 */
@Tag("slow")
@Timeout(300)
class MixedCasesTest {
  private static final Logger log = LoggerFactory.getLogger(MixedCasesTest.class);
  private static final String FULL_POINTS = "Passed, (\\d+) of \\1";

  @TempDir Path folder;

  private static List<Long> seeds(String engine, String usual) {
    return Stream.of(System.getProperty("mixed." + engine, usual).split(",", -1))
        .filter(each -> !each.isEmpty())
        .map(Long::valueOf)
        .toList();
  }

  @TestFactory
  @Tag("exclusive")
  @Timeout(3_600)
  @EnabledOnOs(OS.LINUX)
  List<DynamicTest> runbookEarnsFullPointsOnEtcd() throws IOException {
    return playOnEtcd(
        RunbookPlayedTest.runbook(),
        result -> assertThat(result.output()).containsPattern(FULL_POINTS));
  }

  @TestFactory
  @Tag("exclusive")
  @Timeout(3_600)
  @EnabledIfSystemProperty(named = "mixed.etcd", matches = ".+")
  Stream<DynamicTest> routineWithoutLookingPassesAtMostOneInFive() throws IOException {
    AtomicInteger passes = new AtomicInteger();
    List<DynamicTest> plays =
        playOnEtcd(
            ShellPlay.runbookFunctions() + ShellPlay.script("follow-routine.sh"),
            result -> {
              assertThat(result.code()).isBetween(0, 1);
              passes.addAndGet(1 - result.code());
            });

    log.warn("The routine passed {} times", passes);
    DynamicTest share =
        DynamicTest.dynamicTest(
            "share of passes",
            () -> assertThat(5 * passes.get()).isLessThanOrEqualTo(plays.size()));
    return Stream.concat(plays.stream(), Stream.of(share));
  }

  private List<DynamicTest> playOnEtcd(String script, Consumer<EtcdTerminal.Result> check)
      throws IOException {
    Stream.of("etcd", "etcdctl", "strace", "openssl", "curl", "bash", "ps")
        .forEach(Programs::assumeInstalled);
    return ShellPlay.playAll(
        seeds("etcd", "3,5").stream()
            .map(seed ->
                new ShellPlay(
                    "seed " + seed, "on-call --mixed --engine etcd --seed " + seed, script, check))
            .toList(),
        folder);
  }

  static Stream<Arguments> raftAndPaxosCases() {
    return Stream.concat(
        seeds("raft", "1").stream().map(seed -> Arguments.of(OnCall.MIXED_ON_ATOMIX, seed)),
        seeds("paxos", "4").stream().map(seed -> Arguments.of(OnCall.MIXED_ON_PAXOS, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}", allowZeroInvocations = true)
  @MethodSource("raftAndPaxosCases")
  void cureEarnsFullPointsOnRaftAndPaxos(OnCall cases, long seed) throws Exception {
    Drill drill = cases.draw(seed);
    List<CureStep> cure = CureParser.parse(drill.id(), drill).orElseThrow();

    assertThat(rehearse(drill, seed, cure)).containsPattern(FULL_POINTS);
  }

  static List<Long> seedsWithMitigation() {
    return seeds("waiting", "4,19");
  }

  @ParameterizedTest(name = "seed {0}", allowZeroInvocations = true)
  @MethodSource("seedsWithMitigation")
  void waitingForOtherTeamFailsWhereMitigationHelps(long seed) throws Exception {
    assertThat(rehearse(OnCall.MIXED_ON_ATOMIX.draw(seed), seed, List.of()))
        .containsPattern("“mitigate” +0 +of 25");
  }

  private static String rehearse(Drill drill, long seed, List<CureStep> cure) throws Exception {
    Play play =
        new Rehearsal(drill, TrainingClusters.config(drill, seed), EmbeddedCluster::new, _ -> {})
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
