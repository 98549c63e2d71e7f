package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand.RemoveNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.console.application.healing.PlanStep;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.wording.PastedLines;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the expected lines are for a POSIX shell")
class EtcdPlanTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final String LOAD_VARIABLES = "eval \"$(lifeboat env --plain)\"";
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N4 = NodeId.of(4);
  private static final long QUOTA = 4_000_000;

  private static Facts cluster(int size) {
    List<MemberSettings> settings =
        NodeId.ALL.stream()
            .map(node ->
                new MemberSettings(
                    node,
                    "a" + node.number(),
                    "http://127.0.0.1:2000" + node.number(),
                    "http://127.0.0.1:2001" + node.number(),
                    node.value(),
                    List.of("--log-level=debug", "--quota-backend-bytes=" + QUOTA)))
            .toList();
    return later(
        Facts.healthyEtcd(size).add(new Fact.MembersSetUp("3.4.23", "/etcd lab", settings)));
  }

  private static Facts later(Facts facts) {
    return facts.pause(10_000).levels(1, 1, 1, 100);
  }

  private static Facts members(Facts facts, int learner, int... voters) {
    List<Member> members =
        IntStream.concat(IntStream.of(voters), IntStream.of(learner).filter(each -> each > 0))
            .mapToObj(each ->
                new Member(
                    NodeId.of(each), each == learner ? MemberType.PROMOTABLE : MemberType.VOTER))
            .toList();
    return facts.add(new Fact.ConfigurationChanged(N1, facts.records().size(), 1, members));
  }

  private static Facts withLearner(Facts facts) {
    return members(facts, 4, 1, 2, 3)
        .add(new Fact.NodeStarting(N4))
        .add(new Fact.RoleChanged(N4, Role.PROMOTABLE, 1))
        .add(new Fact.NodeStarted(N4, 1, 0));
  }

  private static Facts wiped(Facts facts) {
    return facts
        .killed(2)
        .fault("w", FaultKind.WIPED_DISK, 2, FaultPhase.VERIFIED, null, "done", "c1");
  }

  private static Facts removedByHand(Facts facts, int node, int... left) {
    return members(facts, 0, left)
        .add(new Fact.NodeRemoved(NodeId.of(node)), Membership.OUTSIDE.value());
  }

  private static Facts outOfSpace() {
    Facts facts = cluster(3).add(new Fact.StoreMeasured(N2, 6_000_000, QUOTA, 0));
    IntStream.rangeClosed(1, 3).forEach(node -> facts.digest(node, 77, "aa"));
    return later(facts.add(new Fact.SpaceAlarm(true, 6_000_000)));
  }

  private static List<String> names(Facts facts) {
    return RecoveryPlan.of(facts.state()).steps().stream()
        .map(step -> ENGLISH.format(step.name()))
        .toList();
  }

  private static List<String> lines(Facts facts) {
    PlanStep first = RecoveryPlan.of(facts.state()).steps().getFirst();
    assertThat(PastedLines.mistakesIn(first.terminalLines())).isEmpty();
    return first.terminalLines();
  }

  @Test
  void zshReadsEveryStepAsBashDoes(@TempDir Path folder) throws Exception {
    Facts lostQuorum =
        wiped(cluster(3))
            .killed(3)
            .fault("x", FaultKind.WIPED_DISK, 3, FaultPhase.VERIFIED, null, "done", "c1");
    List<String> blocks =
        Stream.of(wiped(cluster(3)), lostQuorum, withLearner(outOfSpace()), outOfSpace())
            .flatMap(facts -> RecoveryPlan.of(facts.state()).steps().stream())
            .map(step -> String.join("\n", step.terminalLines()))
            .toList();

    assertThat(blocks)
        .anyMatch(
            block -> block.matches("(?s).*\ncp -R [^\n]*/n1\"[^\n]*\n.* n1 --force-new-cluster"));
    assertThat(PastedLines.refusedByBash(blocks, folder)).isEmpty();
    assertThat(PastedLines.differentInZsh(blocks, folder)).isEmpty();
  }

  @Test
  void repairMovesFilesAsideAndAsksOnlyAnotherVoter() {
    assertThat(lines(wiped(cluster(3))))
        .containsExactly(
            LOAD_VARIABLES,
            "etcdctl --endpoints=$N1_CLIENT member remove a2",
            "etcdctl --endpoints=$N1_CLIENT member add n2 --learner --peer-urls=$N2_PEER && {"
                + " [ ! -d \"$LIFEBOAT_DATA/n2\" ] || mv \"$LIFEBOAT_DATA/n2\""
                + " \"$LIFEBOAT_DATA/old-n2-$(date +%s)\"; }",
            "lifeboat member start n2",
            "etcdctl --endpoints=$N1_CLIENT member promote \"$(etcdctl --endpoints=$N1_CLIENT"
                + " member list | grep ', n2, ' | cut -d, -f1)\"");
  }

  @Test
  void repairWaitsUntilEtcdWouldAcceptIt() {
    Facts facts =
        wiped(cluster(3)).requested("c2", new StartNode(N1)).completed("c2", Outcome.Ok.PLAIN);

    assertThat(names(facts).getFirst()).startsWith("Wait until the members have been connected");
    assertThat(names(later(facts))).containsExactly("Repair n2");
  }

  @Test
  void waitForConnectionsCountsFromTheEndOfASlowStart() {
    Facts facts =
        later(wiped(cluster(3)).requested("c2", new StartNode(N1)))
            .completed("c2", Outcome.Ok.PLAIN);

    assertThat(names(facts).getFirst()).startsWith("Wait until the members have been connected");
  }

  @Test
  void learnerIsAwaitedOnlyUntilItCanBePromoted() {
    Facts facts = wiped(withLearner(cluster(3)));
    assertThat(names(facts))
        .containsExactly("Wait for n4 to catch up", "Promote n4 in a terminal", "Repair n2");

    facts.levels(4, 1, 1, 99);
    assertThat(names(facts)).containsExactly("Promote n4 in a terminal", "Repair n2");
    assertThat(lines(facts)).endsWith("etcdctl --endpoints=$N1_CLIENT member promote a4");
  }

  private static Facts corrupt(Facts facts, int node) {
    return facts
        .fault("d", FaultKind.FILES, node, FaultPhase.VERIFIED, null, "done", "c1")
        .fault("d", FaultKind.FILES, node, FaultPhase.COMPLETED, null);
  }

  @Test
  void runningMemberIsRemovedBeforeItEnds() {
    assertThat(lines(corrupt(cluster(2), 2)))
        .startsWith(LOAD_VARIABLES, "etcdctl --endpoints=$N1_CLIENT member remove a2", "sleep 2");
  }

  @Test
  void damagedLeaderHandsOverBeforeLearnerStarts() {
    Facts facts = corrupt(withLearner(cluster(3)).killed(4), 1);

    assertThat(names(facts))
        .containsExactly("Make n2 leader", "Start n4", "Promote n4 in a terminal", "Repair n1");
  }

  @Test
  void memberWithFilesOfEarlierOneIsRepairedInsteadOfStarted() {
    Facts facts =
        cluster(3)
            .killed(2)
            .add(
                new Fact.NodeStartRefused(N2, Explanation.ETCD_FILES_OF_OLD_ID.of("/etcd lab/n2")));

    assertThat(names(facts)).containsExactly("Repair n2");
  }

  @Test
  void memberThatWasRemovedByHandIsAddedAgain() {
    Facts facts = removedByHand(cluster(3), 2, 1, 3);

    assertThat(names(facts)).containsExactly("Wait for the cluster to settle", "Add n2");
    assertThat(names(later(facts))).containsExactly("Add n2");
  }

  @Test
  void clusterThatWasShrunkOnPurposeNeedsNothing() {
    Facts byHand = removedByHand(removedByHand(cluster(5), 5, 1, 2, 3, 4), 4, 1, 2, 3);
    Facts byConsole =
        cluster(3).requested("c1", new RemoveNode(N2)).completed("c1", Outcome.Ok.PLAIN);

    assertThat(names(byHand)).isEmpty();
    assertThat(names(removedByHand(byConsole, 2, 1, 3))).isEmpty();
  }

  @Test
  void alarmIsDisarmedOnlyOnceThereIsRoom() {
    Facts facts = outOfSpace();
    assertThat(lines(facts))
        .containsExactly(
            LOAD_VARIABLES,
            "etcdctl --endpoints=$ENDPOINTS compact --physical --command-timeout=5m 77",
            "etcdctl --endpoints=$N2_CLIENT defrag --command-timeout=5m",
            "etcdctl --endpoints=$N3_CLIENT defrag --command-timeout=5m",
            "etcdctl --endpoints=$N1_CLIENT defrag --command-timeout=5m");

    facts.add(new Fact.StoreMeasured(N2, 600_000, QUOTA, 77));
    assertThat(lines(facts)).endsWith("etcdctl --endpoints=$ENDPOINTS alarm disarm");
  }

  @Test
  void quotaIsRaisedOnlyIfDefragmentingAfterCompactionHasNotHelped() {
    Fact defragmentation = new Fact.MaintenanceObserved(N2, Maintenance.DEFRAGMENTATION);
    Facts facts = later(outOfSpace().add(defragmentation));
    assertThat(names(facts)).containsExactly("Compact and defragment in a terminal");

    later(facts.add(new Fact.StoreMeasured(N2, 6_000_000, QUOTA, 77)));
    assertThat(names(facts)).containsExactly("Defragment in a terminal");

    assertThat(names(facts.add(defragmentation)))
        .containsExactly("Wait for the defragmentation of n2");
    assertThat(lines(later(facts)))
        .containsExactly(
            "lifeboat member stop n2",
            "lifeboat member start n2 --log-level=debug --quota-backend-bytes=2147483648");
  }

  private static Facts withForcedSwitch(Facts facts, DegradeSwitch name) {
    return facts.add(Degradations.turned(name, SwitchPosition.FORCED_ON));
  }

  @ParameterizedTest
  @EnumSource(DegradeSwitch.class)
  void switchIsReleasedOnlyWhenStoreAcceptsWrites(DegradeSwitch name) {
    Facts facts = withForcedSwitch(outOfSpace(), name).killed(3);

    assertThat(names(facts))
        .hasSize(3)
        .startsWith("Start n3", "Compact and defragment in a terminal")
        .last(STRING)
        .endsWith("back to auto");
  }

  @Test
  void eachRefusalEndsBeforeTheStepsThatItRefuses() {
    Facts facts =
        withForcedSwitch(corrupt(outOfSpace(), 2), DegradeSwitch.READ_ONLY)
            .add(new Fact.StoreAlarm(StoreAlarmKind.CORRUPT, "a2", true))
            .add(new Fact.StoreAlarm(StoreAlarmKind.NO_CREDENTIALS, "", true));

    assertThat(names(later(facts)))
        .containsExactly(
            "etcd refuses Lifeboat’s client",
            "Repair n2",
            "Disarm the alarm in a terminal",
            "Compact and defragment in a terminal",
            "Set “read-only” back to auto");
  }

  @Test
  void releaseThatTheStoreRefusedIsOfferedAgainAfterwards() {
    Facts facts = withForcedSwitch(outOfSpace(), DegradeSwitch.READ_ONLY);
    Command release = RecoveryPlan.of(facts.state()).steps().getLast().command();
    for (String id : List.of("c1", "c2")) {
      facts
          .requested(id, release)
          .completed(id, new Outcome.Fail(FailReason.ENGINE, Explanation.ETCD_NO_SPACE.of()));
    }
    later(facts.add(new Fact.SpaceAlarm(false, 600_000)));

    assertThat(names(later(facts))).containsExactly("Set “read-only” back to auto");
  }

  @Test
  void longOperationsLeaveOutMemberThatIsDown() {
    List<String> lines =
        RecoveryPlan.of(outOfSpace().killed(3).state()).steps().getLast().terminalLines();

    assertThat(lines).hasSize(4).noneMatch(line -> line.matches(".*(ENDPOINTS|N3_).*"));
  }
}
