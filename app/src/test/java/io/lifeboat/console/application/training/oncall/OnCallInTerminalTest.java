package io.lifeboat.console.application.training.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnCallInTerminalTest {
  private static final OnCall CASES = OnCall.IN_TERMINAL;
  private static final NodeId N1 = NodeId.of(1);
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static DrillRun struck(String name, MalfunctionKind kind, NodeId... nodes) {
    return DrillRun.begunOnEtcd(CaseWriter.write(BuiltInDrills.load(name), 3).text())
        .script(new LogbookCommand.BeginMalfunction(kind.word(), List.of(nodes)))
        .cue("diagnose");
  }

  private static Fact scraped(MemberMetric metric, double value) {
    return new Fact.MetricsScraped(
        Map.of(N1, Map.of(metric, value), NodeId.of(2), Map.of(), NodeId.of(3), Map.of()));
  }

  private static List<String> pages(DrillRun run) {
    return run.fold().traineeState().alarms().active().stream()
        .filter(line -> line.key().kind().isAlert())
        .map(line -> ENGLISH.format(line.title()))
        .toList();
  }

  @Test
  void everyCaseIsDrawnWithTlsAndLooksLikeTheOthers() {
    List<Drill> drawn = LongStream.range(0, 200).mapToObj(CASES::draw).toList();

    assertThat(
            drawn.stream()
                .filter(each -> each.initialCluster().tolerance().isSecure())
                .map(Drill::id)
                .distinct())
        .hasSize(12);
    assertThat(
            drawn.stream()
                .map(each ->
                    List.of(
                        each.titleWhilePlayed(),
                        each.limits(),
                        each.initialCluster().electionTimeoutMs()))
                .distinct())
        .hasSize(1);
  }

  @Test
  void solutionNamesSameMemberInVariables() {
    for (long seed = 0; seed < 10; seed++) {
      assertThat(
              String.join(
                  "\n",
                  CaseWriter.write(BuiltInDrills.load("etcd-already-bootstrapped"), seed)
                      .solution()))
          .containsPattern("remove N(\\d)_ID\n.* add n\\1 --learner --peer-urls=\\$N\\1_PEER");
    }
  }

  @Test
  void caseThatCannotRunIsNotDrawnWithoutSeed() {
    for (long first = 0; first < 40; first++) {
      assertThat(CASES.draw(CASES.portableSeed(first)).text())
          .doesNotContain("\"slow-disk\"", "\"starve-host\"", "\"freeze\"");
      assertThat(
              CASES
                  .draw(
                      CASES.preferredSeed(
                          first, List.of(), each -> each.mayHave(MalfunctionKind.LINK_CUT)))
                  .id())
          .isEqualTo("on-call-etcd-one-way-link");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DOWN, etcdMembersDown",
    "SEND_FAILURES, etcdMembersDown",
    "LEADERLESS, etcdNoLeader",
    "LEADER_CHANGES, etcdHighNumberOfLeaderChanges",
    "FAILED_REQUESTS_PERCENT, etcdHighNumberOfFailedGRPCRequests",
    "REQUEST_SECONDS, etcdGRPCRequestsSlow",
    "ROUND_TRIP_SECONDS, etcdMemberCommunicationSlow",
    "FAILED_PROPOSALS, etcdHighNumberOfFailedProposals",
    "FSYNC_SECONDS, etcdHighFsyncDurations",
    "COMMIT_SECONDS, etcdHighCommitDurations",
    "QUOTA_PERCENT, etcdDatabaseQuotaLowSpace",
    "PREDICTED_QUOTA_PERCENT, etcdExcessiveDatabaseGrowth",
    "UNUSED_PERCENT, etcdDatabaseHighFragmentationRatio"
  })
  void lastingExcessPagesWithRealName(MemberMetric metric, String alert) {
    DrillRun run =
        struck("etcd-slow-disk", MalfunctionKind.DISK_SLOW, N1).tell(scraped(metric, 101));

    assertThat(pages(run.calm(4))).isEmpty();
    assertThat(pages(run.calm(2)))
        .singleElement()
        .asString()
        .startsWith(alert + ": ")
        .contains("n1");
  }

  @Test
  void runbookHasEveryAlertAndAnswer() throws IOException {
    String runbook = Files.readString(Path.of("../docs/operating/etcd-runbook.md"));

    Stream.of(AlarmKind.values())
        .filter(AlarmKind::isAlert)
        .map(kind -> ENGLISH.format(kind.title(new AlarmSubject.Cluster())))
        .forEach(title -> assertThat(runbook).contains(title.substring(0, title.indexOf(':'))));
    CASES
        .sources()
        .forEach(each ->
            assertThat(runbook)
                .contains("`" + each.selectMalfunctions(0).getFirst().kind().word()));
  }

  @Test
  void checklistKeepsDamageToItselfUntilItIsNamed() {
    DrillRun run =
        struck("etcd-corrupt-member", MalfunctionKind.FILE_DAMAGE, N1)
            .tell(new Fact.MembersSetUp("3.4.23", "/data", List.of()))
            .tell(new Fact.ReplicaDigest(N1, 9, "a"))
            .tell(new Fact.ReplicaDigest(NodeId.of(2), 9, "b"));
    Supplier<Checklist.State> data =
        () ->
            Checklist.seenBy(run.fold().traineeState(), run.course())
                .item(Checklist.Kind.DATA)
                .orElseThrow()
                .state();

    assertThat(data.get()).isEqualTo(Checklist.State.NOT_CHECKED);
    run.diagnosis(MalfunctionKind.FILE_DAMAGE, 1);
    assertThat(data.get()).isEqualTo(Checklist.State.OPEN);
  }

  @Test
  void growthThatReachesQuotaIsNotPassed() {
    DrillRun run =
        struck("etcd-growth", MalfunctionKind.STORE_GROWTH)
            .tell(new Fact.SpaceAlarm(true, 64_000_000))
            .diagnosis(MalfunctionKind.STORE_GROWTH);

    assertThat(run.course().tasks())
        .filteredOn(task -> task.task().id().equals(NeutralTasks.RECOVERY))
        .extracting(TaskState::stage)
        .containsExactly(TaskState.Stage.MISSED);
  }

  @ParameterizedTest
  @CsvSource({"1, 2, true", "2, 3, false"})
  void anyLinkOfDistantMemberIsRightAnswer(int one, int other, boolean isRight) {
    DrillRun run =
        struck("etcd-slow-link", MalfunctionKind.LINK_SLOW, N1)
            .diagnosis(MalfunctionKind.LINK_SLOW, one, other);

    assertThat(run.course().response().diagnoses().getFirst().right()).isEqualTo(isRight);
  }

  @Test
  void statusDoesNotNameLackOfSpace() {
    DrillRun run =
        struck("etcd-nospace", MalfunctionKind.QUOTA_EXCEEDED)
            .tell(new Fact.SpaceAlarm(true, 4_000_000))
            .calm(2);

    assertThat(ENGLISH.format(Headline.of(run.fold().traineeState()).sentence()))
        .startsWith("Clients cannot write.")
        .doesNotContain("space");
    assertThat(ENGLISH.format(Headline.of(run.fold().actualState()).sentence())).contains("space");
  }
}
