package io.lifeboat.console.application.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.AddNode;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** From something broken back to normal, judged by facts. */
class HealingProcedureTest {
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);

  private final Facts facts =
      Facts.healthy(5)
          .pause(5_000)
          .fault("f1", FaultKind.KILL, 4, FaultPhase.INJECTING, null)
          .killed(4)
          .add(new Fact.NodeStopped(N3))
          .fault("f2", FaultKind.FILES, 2, FaultPhase.VERIFIED, null, "1 bit", "c1")
          .fault("f2", FaultKind.FILES, 2, FaultPhase.COMPLETED, null);

  private ConsoleState state() {
    return facts.fold().state();
  }

  private HealingProcedure begin(boolean keepsLock) {
    return new HealingProcedure(state(), "", keepsLock, (command, now) -> true, 0);
  }

  private static String english(Text text) {
    return Messages.of(Language.ENGLISH).format(text);
  }

  @Test
  void isSupersededOnlyByFaultAfterUnlocking() {
    HealingProcedure healing = begin(false);
    assertThat(healing.nextCommands(state(), 1)).containsExactly(new HealAll(""));
    facts.pause(10).fault("f3", FaultKind.FREEZE, 5, FaultPhase.INJECTING, null);
    assertThat(healing.isSuperseded(state())).as("Heal all reverts this one too").isFalse();

    facts
        .add(new Fact.FaultsBlocked(""))
        .fault("f1", FaultKind.KILL, 4, FaultPhase.COMPLETED, null)
        .fault("f3", FaultKind.FREEZE, 5, FaultPhase.COMPLETED, null);
    assertThat(healing.nextCommands(state(), 2)).containsExactly(new RearmFaults());
    facts.add(new Fact.FaultsRearmed()).pause(4_000);
    assertThat(healing.isSuperseded(state())).isFalse();

    facts.fault("f4", FaultKind.KILL, 1, FaultPhase.INJECTING, null);
    assertThat(healing.isSuperseded(state())).isTrue();
  }

  @Test
  void repairThatFoundNoLeaderIsTriedOnceMore() {
    Facts damaged =
        Facts.healthy(3)
            .fault("f1", FaultKind.FILES, 2, FaultPhase.VERIFIED, null, "1 bit", "c1")
            .fault("f1", FaultKind.FILES, 2, FaultPhase.COMPLETED, null);
    HealingProcedure healing = new HealingProcedure(damaged.state(), "", false, (_, _) -> true, 0);
    Command repair = new RebuildNode(N2);

    for (String id : List.of("c2", "c3")) {
      assertThat(healing.nextCommands(damaged.state(), 1)).containsExactly(repair);
      damaged
          .requested(id, repair)
          .completed(id, new Outcome.Fail(FailReason.NO_LEADER, Phrase.EMPTY));
    }

    assertThat(healing.nextCommands(damaged.state(), 1)).isEmpty();
    assertThat(healing.isFinished()).isTrue();
  }

  private static HealingProcedure finishedOn(Facts healthy) {
    HealingProcedure healing =
        new HealingProcedure(healthy.state(), "", false, (command, now) -> true, 0);
    assertThat(healing.nextCommands(healthy.state(), 1)).isEmpty();
    assertThat(healing.isFinished()).isTrue();
    return healing;
  }

  @Test
  void isSupersededByDamageWhoseFaultEndsAtOnce() {
    Facts later = Facts.healthy(5);
    HealingProcedure healing = finishedOn(later);
    later
        .fault("f1", FaultKind.STATE, 2, FaultPhase.INJECTING, null)
        .fault("f1", FaultKind.STATE, 2, FaultPhase.FAILED, null);
    assertThat(healing.isSuperseded(later.state())).isFalse();

    later
        .fault("f2", FaultKind.STATE, 2, FaultPhase.VERIFIED, null, "a value", "c1")
        .fault("f2", FaultKind.STATE, 2, FaultPhase.COMPLETED, null);
    assertThat(healing.isSuperseded(later.state())).isTrue();
  }

  @Test
  void acknowledgesOnlyAlarmsRaisedBeforeItFinished() {
    Facts later = Facts.healthy(5);
    HealingProcedure healing = finishedOn(later);
    later.cut(N2, N3).pause(12_000).healed(N2, N3).pause(3_000).levels(1, 1, 1, 10);

    assertThat(healing.acknowledgements(later.state())).isEmpty();
    assertThat(finishedOn(later).acknowledgements(later.state())).hasSize(1);
  }

  @Test
  void healsInStagesAndReportsResult() {
    HealingProcedure healing = begin(false);
    assertThat(healing.nextCommands(state(), 1)).containsExactly(new HealAll(""));
    facts.add(new Fact.FaultsBlocked(""));
    assertThat(healing.nextCommands(state(), 2)).as("the fault is still active").isEmpty();

    facts
        .fault("f1", FaultKind.KILL, 4, FaultPhase.COMPLETED, null)
        .add(new Fact.NodeStarting(N4))
        .add(new Fact.NodeStarted(N4, 1, 10));
    assertThat(healing.nextCommands(state(), 3)).containsExactly(new RearmFaults());
    facts.add(new Fact.FaultsRearmed());
    assertThat(healing.nextCommands(state(), 4)).containsExactly(new StartNode(N3));
    facts.add(new Fact.NodeStarting(N3)).add(new Fact.NodeStarted(N3, 1, 10));
    assertThat(healing.nextCommands(state(), 5)).containsExactly(new RebuildNode(N2));
    facts.add(
        new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null));
    assertThat(healing.nextCommands(state(), 6)).isEmpty();
    assertThat(healing.isFinished()).isFalse();

    facts
        .add(new Fact.NodeRemoved(N2))
        .add(new Fact.NodeStarting(N2))
        .add(new Fact.NodeStarted(N2, 1, 10));
    facts.add(
        new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null));
    assertThat(healing.nextCommands(state(), 7)).isEmpty();
    assertThat(healing.isFinished()).isTrue();
    assertThat(english(healing.report(state())))
        .isEqualTo("Back to normal: one fault reverted, n3 started and n2 repaired.");
    assertThat(RecoveryPlan.of(state()).nextAction()).isEmpty();
  }

  @Test
  void doesNotStartNodeWhoseAdditionIsBeingRefused() {
    Facts adding =
        Facts.healthy(3)
            .requested("c1", new AddNode(N4))
            .add(new Fact.NodeStarting(N4), "c1")
            .add(
                new Fact.NodeStartRefused(N4, Phrase.verbatim("etcdserver: unhealthy cluster")),
                "c1");

    assertThat(Deviation.of(adding.state(), "")).isEmpty();
  }

  @Test
  void failedStartOfNodeThatIsThenRemovedIsNotReportedAsDone() {
    Facts stopped = Facts.healthy(5).pause(5_000).add(new Fact.NodeStopped(N3));
    HealingProcedure healing =
        new HealingProcedure(stopped.state(), "", false, (command, now) -> true, 0);
    assertThat(healing.nextCommands(stopped.state(), 1)).containsExactly(new StartNode(N3));

    stopped
        .requested("c1", new StartNode(N3))
        .add(new Fact.NodeRemoved(N3))
        .completed(
            "c1", new Outcome.Fail(FailReason.WRONG_STATE, Explanation.WAS_REMOVED.of("n3")));

    assertThat(english(healing.report(stopped.state()))).doesNotContain("n3 started");
  }

  @Test
  void reportsFailedRepair() {
    HealingProcedure healing = begin(false);
    healing.nextCommands(state(), 1);
    facts.fault("f1", FaultKind.KILL, 4, FaultPhase.COMPLETED, null);
    facts.add(new Fact.NodeStarted(N4, 1, 10)).add(new Fact.NodeStarted(N3, 1, 10));
    Command rebuild = new RebuildNode(N2);
    assertThat(healing.nextCommands(state(), 2)).containsExactly(rebuild);
    facts
        .requested("c9", rebuild)
        .completed("c9", new Outcome.Fail(FailReason.ENGINE, Phrase.verbatim("no room")));
    healing.nextCommands(state(), 3);
    assertThat(healing.isFinished()).isTrue();
    assertThat(english(healing.report(state()))).endsWith("Not healed: n2 has damaged data.");
    assertThat(RecoveryPlan.of(state()).steps()).extracting(PlanStep::command).contains(rebuild);
  }

  @Test
  void givesUpWithoutProgress() {
    HealingProcedure healing = begin(false);
    long now = 1;
    for (int i = 0; i < 20 && !healing.isFinished(); i++) {
      healing.nextCommands(state(), now);
      now += HealingProcedure.PATIENCE_NANOS + 1;
    }
    assertThat(healing.isFinished()).isTrue();
    assertThat(english(healing.report(state()))).startsWith("Not healed: a fault is still active");
  }

  @Test
  void keepsFaultLockSetByInstructor() {
    Facts locked = Facts.healthy(3).add(new Fact.FaultsBlocked("pause"));
    ConsoleState state = locked.fold().state();
    HealingProcedure kept = new HealingProcedure(state, "", true, (command, now) -> true, 0);
    assertThat(kept.nextCommands(state, 1)).isEmpty();
    assertThat(kept.isFinished()).isTrue();
    HealingProcedure free = new HealingProcedure(state, "", false, (command, now) -> true, 0);
    assertThat(free.nextCommands(state, 1)).isEqualTo(List.of(new RearmFaults()));
  }

  @Test
  void renewsRejectedCertificateWithoutActiveFault() {
    ConsoleState state =
        Facts.healthy(3)
            .add(new Fact.Certificates(List.of(), List.of(new Link(N2, N3)), Map.of()))
            .fold()
            .state();
    assertThat(
            new HealingProcedure(state, "", false, (command, now) -> true, 0)
                .nextCommands(state, 1))
        .containsExactly(new OperatorCommand.RenewCertificates());
  }

  @Test
  void leaderlessClusterIsNotReportedAsNormal() {
    Facts leaderless = Facts.healthy(3).pause(5_000).add(new Fact.SteppedDown(NodeId.of(1), 1));
    HealingProcedure healing =
        new HealingProcedure(leaderless.state(), "", false, (command, now) -> true, 0);

    healing.nextCommands(leaderless.state(), 1);
    assertThat(healing.isFinished()).as("it waits for an election").isFalse();
    healing.nextCommands(leaderless.state(), HealingProcedure.PATIENCE_NANOS + 2);

    assertThat(healing.isFinished()).isTrue();
    assertThat(english(healing.report(leaderless.state())))
        .isEqualTo("Not healed: no leader is ready.");
    assertThat(english(HealingProcedure.plan(leaderless.state()))).contains("no leader is ready");
    assertThat(english(healing.report(leaderless.ready(2, 2).state())))
        .isEqualTo("Back to normal.");
  }

  @Test
  void resumesUnresponsiveProcess() {
    Facts silent = Facts.healthy(3).pause(5_000).add(new Fact.NodeAnswering(N2, false));
    HealingProcedure healing =
        new HealingProcedure(silent.state(), "", false, (command, now) -> true, 0);

    assertThat(healing.nextCommands(silent.state(), 1)).containsExactly(new HealAll(""));
    healing.nextCommands(silent.add(new Fact.NodeAnswering(N2, true)).state(), 2);

    assertThat(english(healing.report(silent.state()))).isEqualTo("Back to normal: n2 resumed.");
  }

  @Test
  void unlocksAgainAfterResumingProcessThatFellSilentLater() {
    Facts late = Facts.healthy(3).pause(5_000).add(new Fact.FaultsBlocked(""));
    HealingProcedure healing =
        new HealingProcedure(
            late.state(),
            "",
            false,
            (command, now) -> CommandService.checkWithAllRights(command, now).isAllowed(),
            0);
    assertThat(healing.nextCommands(late.state(), 1)).containsExactly(new RearmFaults());

    late.add(new Fact.FaultsRearmed()).add(new Fact.NodeAnswering(N3, false));
    assertThat(healing.nextCommands(late.state(), 2)).containsExactly(new HealAll(""));

    late.add(new Fact.FaultsBlocked("")).add(new Fact.NodeAnswering(N3, true));
    assertThat(healing.nextCommands(late.state(), 3)).containsExactly(new RearmFaults());
    assertThat(english(healing.report(late.add(new Fact.FaultsRearmed()).state())))
        .isEqualTo("Back to normal: faults unlocked and n3 resumed.");
  }

  @Test
  void resumesUnresponsiveProcessWhileFaultsAreLocked() {
    ConsoleState state =
        Facts.healthy(3)
            .pause(5_000)
            .add(new Fact.FaultsBlocked("pause"))
            .add(new Fact.NodeAnswering(N2, false))
            .state();
    HealingProcedure healing =
        new HealingProcedure(
            state,
            "",
            true,
            (command, now) -> CommandService.checkWithAllRights(command, now).isAllowed(),
            0);

    assertThat(healing.nextCommands(state, 1)).containsExactly(new HealAll(""));
  }

  @Test
  void rebuildsNodeQuarantinedOnStartup() {
    Facts down = Facts.healthy(3).pause(5_000).killed(2);
    HealingProcedure healing =
        new HealingProcedure(down.state(), "", false, (command, now) -> true, 0);
    assertThat(healing.nextCommands(down.state(), 1)).containsExactly(new StartNode(N2));

    healing.nextCommands(down.add(new Fact.NodeStarting(N2)).state(), 2);

    assertThat(
            healing.nextCommands(
                down.add(new Fact.NodeQuarantined(N2, Phrase.verbatim("lost"))).state(), 3))
        .containsExactly(new RebuildNode(N2));
  }

  @Test
  void namesWhatNoCommandHeals() {
    assertThat(reportOn(Facts.healthyEtcd(3).add(new Fact.SpaceAlarm(true, 1))))
        .isEqualTo("Not healed: etcd is out of space.");
    assertThat(reportOn(Facts.healthy(3).add(new Fact.LeaderElected(N2, 1))))
        .isEqualTo("Not healed: Election Safety is broken (this stays until the run ends).");
    assertThat(reportOn(Facts.healthy(3).add(new Fact.DiskLatency(N2, true, 900))))
        .startsWith("Not healed: the alarm");
  }

  @Test
  void namesToleranceBelowMedium() {
    Facts low = Facts.healthy(3).add(new Fact.ToleranceChanged(ToleranceLevel.LOW));
    assertThat(List.of(reportOn(low), english(HealingProcedure.plan(low.state()))))
        .allMatch(said -> said.endsWith("to heal. The tolerance level stays at Low."));
    assertThat(reportOn(low.add(new Fact.ToleranceChanged(ToleranceLevel.MEDIUM))))
        .endsWith("to heal.");
  }

  private static String reportOn(Facts facts) {
    HealingProcedure healing =
        new HealingProcedure(facts.state(), "", false, (command, now) -> true, 0);
    assertThat(healing.nextCommands(facts.state(), 1)).isEmpty();
    return english(healing.headline(facts.state(), 0).sentence());
  }
}
