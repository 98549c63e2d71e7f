package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One change of each kind of setting, added to a right solution. */
class ProtectionsCheckTest {
  private static final NodeId N2 = NodeId.of(2);
  private static final WorkloadSettings LOAD =
      BuiltInDrills.load("the-leader-dies").initialCluster().workload();
  private static final PolicySource POLICY =
      BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA);

  /** A command, the fact that reports it, and the fact that reports the way back. */
  record Change(Command command, Fact made, Fact undone) {}

  static List<Change> givingUp() {
    List<Change> changes = new ArrayList<>();
    for (SwitchName name : SwitchName.values()) {
      changes.add(
          new Change(
              new SwitchCommand.SetSwitch(name, false),
              new Fact.SwitchChanged(name, false),
              new Fact.SwitchChanged(name, true)));
    }
    for (DegradeSwitch name : DegradeSwitch.values()) {
      changes.add(forced(name, SwitchPosition.FORCED_ON));
      changes.add(forced(name, SwitchPosition.FORCED_OFF));
    }
    for (ServiceLevel level : ServiceLevel.values()) {
      changes.add(chosen(level));
    }
    changes.add(tolerance(ToleranceLevel.NONE));
    PolicySource other =
        BuiltInPolicies.source(BuiltInPolicies.NAMES.getLast(), PolicyLanguage.LUA);
    changes.add(
        new Change(
            new SwitchCommand.ActivatePolicy(other, "Ada"), activated(other), activated(POLICY)));
    WorkloadSettings throttled = LOAD.withOperationsPerSecond(1);
    changes.add(
        new Change(
            new OperatorCommand.SetWorkload(throttled),
            new Fact.WorkloadChanged(throttled),
            new Fact.WorkloadChanged(LOAD)));
    return changes;
  }

  private static Change forced(DegradeSwitch name, SwitchPosition position) {
    return new Change(
        new SwitchCommand.ForceSwitch(name, position, "Ada", "", 0L, false),
        switchAt(name, position),
        switchAt(name, SwitchPosition.AUTO));
  }

  private static Fact switchAt(DegradeSwitch name, SwitchPosition position) {
    return new Fact.DegradeSwitchChanged(
        name, position, false, position == SwitchPosition.FORCED_ON, false, null, null, null, null);
  }

  private static Change chosen(ServiceLevel level) {
    return new Change(
        new SwitchCommand.ChooseLevel(level, "Ada", "", 0L, false),
        new Fact.ServiceLevelChanged(level, null, level, false, null, null, null),
        new Fact.ServiceLevelChanged(ServiceLevel.NORMAL, null, null, false, null, null, null));
  }

  private static Change tolerance(ToleranceLevel level) {
    return new Change(
        new SwitchCommand.SetTolerance(level),
        new Fact.ToleranceChanged(level),
        new Fact.ToleranceChanged(ToleranceLevel.LOW));
  }

  private static Fact activated(PolicySource policy) {
    return new Fact.PolicyActivated(policy, null, 0);
  }

  private static DrillRun solved(String text, Change change) {
    List<Fact> start =
        new ArrayList<>(
            List.of(
                new Fact.ToleranceChanged(ToleranceLevel.LOW),
                activated(POLICY),
                new Fact.WorkloadChanged(LOAD)));
    Stream.of(SwitchName.values()).forEach(name -> start.add(new Fact.SwitchChanged(name, true)));
    return DrillRun.begunAfter(start, text).solved().trainee(change.command).tell(change.made);
  }

  private static Checklist.Item item(DrillRun run) {
    return run.score().checklist().item(Checklist.Kind.PROTECTIONS).orElseThrow();
  }

  @Test
  void everyKindOfSettingIsTried() {
    assertThat(
            Stream.concat(
                    givingUp().stream().map(Change::command),
                    Stream.of(withFlag("--pre-vote=false").command))
                .flatMap(each -> Setting.changedBy(each).stream())
                .map(Setting::kind))
        .contains(Setting.Kind.values());
  }

  @ParameterizedTest
  @MethodSource("givingUp")
  void changeThatStaysFailsAndIsNamed(Change change) {
    DrillRun run = solved(DrillRun.text(), change).end(LogbookCommand.DrillEnd.FINISHED);

    assertThat(run.score().passed()).isFalse();
    assertThat(item(run).state()).isEqualTo(State.OPEN);
    assertThat(item(run).culprits())
        .containsExactly(run.course().response().actions().getLast().id());
  }

  @ParameterizedTest
  @MethodSource("givingUp")
  void changeThatIsUndoneIsFree(Change change) {
    DrillScore score =
        solved(DrillRun.text(), change)
            .tell(change.undone)
            .end(LogbookCommand.DrillEnd.FINISHED)
            .score();

    assertThat(score.passed()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("givingUp")
  void actionsAllowIt(Change change) {
    String text =
        DrillRun.text()
            .replaceFirst(
                "\\{", "{\"actions\": [{\"do\": \"" + CommandNames.of(change.command) + "\"}],");

    assertThat(item(solved(text, change)).state()).isEqualTo(State.MET);
  }

  @Test
  void saferSettingMayStay() {
    DrillRun run =
        DrillRun.begun()
            .solved()
            .trainee(new SwitchCommand.SetSwitch(SwitchName.AUTO_REPAIR, true))
            .tell(new Fact.SwitchChanged(SwitchName.AUTO_REPAIR, true));

    assertThat(item(run).state()).isEqualTo(State.MET);
    assertThat(item(solved(DrillRun.text(), tolerance(ToleranceLevel.HIGH))).state())
        .isEqualTo(State.MET);
  }

  @Test
  void shippedPolicyStandsForBuiltInRules() {
    PolicySource own = PolicySource.of("mine", PolicyLanguage.LUA, POLICY.text() + "-- mine");
    DrillRun run =
        DrillRun.begun().trainee(new SwitchCommand.ActivatePolicy(own, "Ada")).tell(activated(own));

    assertThat(item(run).state()).isEqualTo(State.OPEN);
    assertThat(item(run.tell(activated(POLICY))).state()).isEqualTo(State.MET);
  }

  @Test
  void sheddingMayStayWhileOverloadLasts() {
    for (Change shedding :
        List.of(
            chosen(ServiceLevel.REDUCED),
            forced(DegradeSwitch.SHED_BATCH, SwitchPosition.FORCED_ON))) {
      DrillRun run = solved(DrillRun.text(), shedding);

      assertThat(item(run.tell(overload(FaultPhase.INJECTING))).state()).isEqualTo(State.MET);
      assertThat(item(run.tell(overload(FaultPhase.COMPLETED))).state()).isEqualTo(State.OPEN);
    }
    assertThat(
            item(solved(DrillRun.text(), chosen(ServiceLevel.NORMAL))
                    .tell(overload(FaultPhase.INJECTING)))
                .state())
        .isEqualTo(State.OPEN);
  }

  private static Fact overload(FaultPhase phase) {
    return new Fact.FaultChanged("f7", FaultKind.OVERLOAD, List.of(), phase, null, Phrase.EMPTY);
  }

  @Test
  void shelvedAlarmCounts() {
    DrillRun run =
        DrillRun.begun()
            .leaderDies()
            .calm(3)
            .trainee(
                new LogbookCommand.ActOnAlarm("node-down/n1", LogbookCommand.AlarmAct.SHELVE, 60));

    assertThat(item(run).state()).isEqualTo(State.OPEN);
    assertThat(
            item(run.trainee(
                    new LogbookCommand.ActOnAlarm(
                        "node-down/n1", LogbookCommand.AlarmAct.UNSHELVE, 0)))
                .state())
        .isEqualTo(State.MET);
  }

  @ParameterizedTest
  @CsvSource({
    "--pre-vote=false, OPEN",
    "--strict-reconfig-check=false, OPEN",
    "--election-timeout=50000, OPEN",
    "--quota-backend-bytes=9000000, OPEN",
    "--initial-cluster-state=existing, MET",
    "--pre-vote=true, MET"
  })
  void flagOfExternalMemberCountsUnlessItIsHarmless(String flag, State expected) {
    Change change = withFlag(flag);
    DrillRun run =
        DrillRun.begunOnEtcd(BuiltInDrills.load("etcd-dead-member").text())
            .trainee(change.command)
            .tell(change.made);

    assertThat(item(run).state()).isEqualTo(expected);
    assertThat(item(run.tell(change.undone)).state()).isEqualTo(State.MET);
  }

  @ParameterizedTest
  @CsvSource({
    "100000000, ''",
    "8589934592, ''",
    "8589934593, above the 8 GiB",
    "80_000_000_000, above the 8 GiB",
    "0x1000000000, above the 8 GiB",
    "-1, turned off",
    "-0b1, turned off"
  })
  void quotaMayBeRaisedOnlyWithinItsLimit(String bytes, String objection) {
    Change change = withFlag("--quota-backend-bytes=" + bytes);
    for (String drill : List.of("etcd-nospace", "etcd-growth")) {
      String text = BuiltInDrills.load(drill).text();
      DrillRun run = DrillRun.begunOnEtcd(text).trainee(change.command).tell(change.made);
      DrillRun stored =
          DrillRun.begunOnEtcdByFirstRules(text).trainee(change.command).tell(change.made);

      assertThat(item(run).state()).isEqualTo(objection.isEmpty() ? State.MET : State.OPEN);
      assertThat(Messages.strict(Language.ENGLISH).format(item(run).detail())).contains(objection);
      assertThat(item(run.tell(change.undone)).state()).isEqualTo(State.MET);
      assertThat(item(stored).state()).isEqualTo(State.MET);
    }
  }

  @Test
  void liftedQuotaCountsWithoutSuccessfulCommand() {
    DrillRun run =
        DrillRun.begunOnEtcd(BuiltInDrills.load("etcd-patch").text())
            .tell(withFlag("--quota-backend-bytes=-1").made);

    assertThat(item(run).state()).isEqualTo(State.OPEN);
  }

  private static Change withFlag(String flag) {
    return new Change(
        new OperatorCommand.StartWithFlags(N2, List.of(flag)),
        flags(List.of(flag)),
        flags(List.of()));
  }

  private static Fact flags(List<String> flags) {
    return new Fact.MembersSetUp(
        "3.5.0", "data", List.of(new MemberSettings(N2, "2", "client", "peer", "n2", flags)));
  }
}
