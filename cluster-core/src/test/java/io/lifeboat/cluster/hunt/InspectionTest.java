package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each question gets a planted fault, and the nearest cluster without one. No wait takes time. */
class InspectionTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final Outcome REFUSED =
      new Outcome.Fail(FailReason.ENGINE, Phrase.verbatim("planted"));

  enum Flaw {
    NONE,
    ALARM_STAYS,
    LATEST_IS_OLDER,
    BACKUP_LAGS,
    BACKUP_REFUSED,
    BACKUP_UNANSWERED,
    BACKUP_DAMAGED,
    RESTORE_REFUSED,
    NO_FAILOVER,
    NO_SERVICE
  }

  private final FactLog log = new FactLog(Environment.system());
  private final Set<String> alarms = new HashSet<>();
  private final List<NodeId> killed = new ArrayList<>();
  private Flaw flaw = Flaw.NONE;
  private boolean busy;
  private long lateMs;
  private long sequence;
  private long nowMicros;

  @BeforeEach
  void startCluster() {
    add(new Fact.ClusterStarting(List.of(N1, N2, N3), 300, 60, false, 1, EngineKind.ATOMIX, false));
    Stream.of(N1, N2, N3).forEach(node -> add(new Fact.NodeStarting(node)));
    add(new Fact.LeaderElected(N1, 1));
  }

  @Test
  void goodClusterLosesItsLeaderUnseenByOtherOracles() throws Exception {
    List<FactRecord> before = log.after(0);
    busy = true;

    assertThat(ask()).isEqualTo(Inspection.Answer.GOOD);
    assertThat(killed).containsExactly(N1);
    assertThat(Inspection.factsBefore(log.after(0))).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "ALARM_STAYS, stale-alarm breaker-open",
    "LATEST_IS_OLDER, bad-backup not-latest",
    "BACKUP_LAGS, bad-backup write-missing",
    "BACKUP_REFUSED, bad-backup back-up",
    "BACKUP_DAMAGED, bad-backup verify-backup",
    "RESTORE_REFUSED, bad-backup restore",
    "NO_FAILOVER, failure-not-tolerated"
  })
  void findsPlantedFault(Flaw planted, String finding) throws Exception {
    flaw = planted;
    alarms.add("breaker-open");

    assertThat(ask().symptoms())
        .map(each -> (each.subject() + " " + each.variant()).strip())
        .containsExactly(finding);
  }

  @ParameterizedTest
  @EnumSource(names = {"ALARM_STAYS", "BACKUP_REFUSED", "RESTORE_REFUSED", "NO_FAILOVER"})
  void busyMachineLeavesWaitUndecided(Flaw planted) throws Exception {
    flaw = planted;
    alarms.add("breaker-open");
    busy = true;

    assertUndecided("too busy");
  }

  @Test
  void alarmOfClusterThatDoesNotServeIsNotStale() throws Exception {
    flaw = Flaw.NO_SERVICE;
    alarms.add("service-unavailable");

    assertThat(ask().symptoms())
        .extracting(Symptom::kind)
        .containsExactly(Symptom.Kind.SERVICE_LOST);
  }

  @Test
  void unansweredBackupIsUndecided() throws Exception {
    flaw = Flaw.BACKUP_UNANSWERED;
    assertUndecided("back-up did not succeed");
  }

  @Test
  void missingFactsAreUndecided() throws Exception {
    alarms.add("node-down");
    add(new Fact.FactsDropped(1));
    assertUndecided("Facts are missing");
  }

  @Test
  void shrinkingAwayTheEndOfFaultMakesNoFinding() throws Exception {
    alarms.add("link-degraded");
    add(
        new Fact.FaultChanged(
            "f1", FaultKind.ISOLATE, List.of(N3), FaultPhase.VERIFIED, null, Phrase.EMPTY));
    assertUndecided("Still in force: isolate");
  }

  @Test
  void secondFailureOfThreeNeedNotBeTolerated() throws Exception {
    flaw = Flaw.NO_FAILOVER;
    alarms.add("node-down");
    add(new Fact.NodeStopped(N3));
    assertUndecided("No majority");
  }

  @Test
  void memberWithoutVoteIsNoExcuse() throws Exception {
    flaw = Flaw.NO_FAILOVER;
    takeVoteOfN3();
    assertThat(ask().symptoms())
        .extracting(Symptom::kind)
        .containsExactly(Symptom.Kind.FAILURE_NOT_TOLERATED);
  }

  @Test
  void leaderIsNotKilledDuringRepair() throws Exception {
    add(new Fact.RepairChanged(N3, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null));
    assertUndecided("A repair has not ended");
    assertThat(killed).isEmpty();

    add(new Fact.RepairChanged(N3, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null));
    assertThat(ask()).isEqualTo(Inspection.Answer.GOOD);
    assertThat(killed).containsExactly(N1);
  }

  @Test
  void neitherOfTwoNodesIsKilled() throws Exception {
    takeVoteOfN3();
    add(new Fact.NodeRemoved(N3));
    assertThat(ask()).isEqualTo(Inspection.Answer.GOOD);
    assertThat(killed).isEmpty();
  }

  @Test
  void disputeEndsWithItsSecondLastParty() {
    add(
        new Fact.ReplicasDiffer(
            5,
            List.of(new DigestGroup("a", List.of(N1)), new DigestGroup("b", List.of(N2))),
            List.of()));
    assertCauseEnds("cannot-tell", new Fact.NodeRemoved(N2));
  }

  @Test
  void differenceEndsWithAgreement() {
    add(new Fact.ReplicasDiffer(5, List.of(), List.of(N2)));
    add(new Fact.ReplicasAgree(6, "a", List.of(N1, N3)));
    assertCauseEnds("replica-differs", new Fact.ReplicasAgree(7, "a", List.of(N1, N2, N3)));
  }

  @Test
  void failedRepairEndsWhenItsNodeIsBack() {
    add(new Fact.NodeStopped(N2));
    add(new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.FAILED, Phrase.EMPTY, null));
    assertCauseEnds("repair-failed", new Fact.NodeStarting(N2));
  }

  @Test
  void damageEndsWithItsRepair() {
    add(new Fact.DamageFound(N2, ScanOccasion.ON_DEMAND, List.of(), 1));
    assertCauseEnds(
        "corruption-found",
        new Fact.RepairChanged(N2, RepairKind.REBUILD, RepairPhase.COMPLETED, Phrase.EMPTY, null));
  }

  @Test
  void alarmsOfQuotaEndWhenStoreHasRoom() {
    add(new Fact.QuotaUsed(9_990_000, 10_000_000));
    assertCauseEnds("store-full", new Fact.QuotaUsed(7_500_000, 10_000_000));
    assertCauseEnds("store-nearly-full", new Fact.QuotaUsed(7_499_999, 10_000_000));
  }

  @Test
  void flappingEndsAfterOneMinute() {
    Stream.of(2, 3, 4).forEach(term -> add(new Fact.LeaderElected(N1, term)));
    nowMicros = 61_000_000;
    assertCauseEnds("leader-flapping", new Fact.FaultsRearmed());
  }

  private void assertCauseEnds(String alarm, Fact end) {
    ObservedHealth health = new ObservedHealth();
    log.after(0).forEach(health::accept);
    assertThat(health.hasCause(alarm)).isTrue();
    add(end);
    health.accept(log.after(0).getLast());
    assertThat(health.hasCause(alarm)).isFalse();
  }

  private void assertUndecided(String reason) throws InterruptedException {
    Inspection.Answer answer = ask();
    assertThat(answer.symptoms()).isEmpty();
    assertThat(answer.doubt()).contains(reason);
  }

  private void takeVoteOfN3() {
    add(
        new Fact.ConfigurationChanged(
            N1, 2, 1, List.of(new Member(N1, MemberType.VOTER), new Member(N2, MemberType.VOTER))));
  }

  private Inspection.Answer ask() throws InterruptedException {
    Store store = new Store();
    return new Inspection(
            EngineKind.ATOMIX, store::submit, log, new FixedAlarms(alarms), 0, () -> lateMs)
        .ask();
  }

  private void add(Fact fact) {
    log.onFact(new FactRecord(++sequence, nowMicros, FactRecord.CONDUCTOR, null, fact));
  }

  /** Answers at once, and has the planted flaw. */
  private final class Store {
    private final List<String> keys = new ArrayList<>();
    private List<String> saved = List.of();

    CommandId submit(Command command) {
      CommandId id = new CommandId("c" + sequence);
      lateMs += busy ? 1_000 : 0;
      add(new Fact.CommandRequested(id, command, null, null));
      add(new Fact.CommandCompleted(id, answer(command)));
      return id;
    }

    private Outcome answer(Command command) {
      return switch (command) {
        case OperatorCommand.ClientWrite _ when flaw == Flaw.NO_FAILOVER && !killed.isEmpty() ->
            REFUSED;
        case OperatorCommand.ClientWrite _ when flaw == Flaw.NO_SERVICE -> REFUSED;
        case OperatorCommand.BackUp _ when flaw == Flaw.BACKUP_REFUSED -> REFUSED;
        case OperatorCommand.BackUp _ when flaw == Flaw.BACKUP_UNANSWERED ->
            new Outcome.Info(Phrase.verbatim("planted"));
        case OperatorCommand.VerifyBackup _ when flaw == Flaw.BACKUP_DAMAGED -> REFUSED;
        case OperatorCommand.RestoreBackup _ when flaw == Flaw.RESTORE_REFUSED -> REFUSED;
        case OperatorCommand.ClientRead read ->
            new Outcome.Ok(
                new ReadAnswer(keys.contains(read.key()) ? "written" : null, 1, null, false)
                    .toPhrase());
        default -> {
          carryOut(command);
          yield Outcome.Ok.PLAIN;
        }
      };
    }

    private void carryOut(Command command) {
      switch (command) {
        case OperatorCommand.ClientWrite write -> {
          keys.add(write.key());
          if (flaw != Flaw.ALARM_STAYS) {
            alarms.remove("breaker-open");
          }
        }
        case OperatorCommand.BackUp _ -> {
          saved = List.copyOf(flaw == Flaw.BACKUP_LAGS ? keys.subList(0, keys.size() - 1) : keys);
          add(new Fact.BackupWritten(new BackupInfo("new", 9, saved.size(), 1, ""), 1));
        }
        case OperatorCommand.VerifyBackup _ ->
            add(new Fact.BackupChecked(flaw == Flaw.LATEST_IS_OLDER ? "old" : "new", null));
        case OperatorCommand.RestoreBackup _ -> keys.retainAll(saved);
        case NemesisCommand.KillNode kill -> {
          killed.add(kill.node());
          add(new Fact.NodeKilled(kill.node(), null));
        }
        default -> {
          // Rearming changes nothing here.
        }
      }
    }
  }

  private record FixedAlarms(Set<String> active) implements AlarmWatch {
    @Override
    public void onFact(FactRecord record) {}

    @Override
    public AlarmWatch.Seen since(long atMicros) {
      return new AlarmWatch.Seen(Set.of(), active);
    }
  }
}
