package io.lifeboat.cluster.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.WorkerTarget;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workers and their ledger, in simulated time. */
@Tag("integration")
class WorkersTest {
  private static WorkerRun start() {
    return WorkerRun.withWorkers(Algorithm.RAFT, 1);
  }

  @Test
  void cutOffHolderStopsBeforeStandbyTakesOver() {
    try (WorkerRun run = start()) {
      run.ok(new NemesisCommand.CutWorker(WorkerTarget.ACTIVE, 0));
      run.pass(4_100);
      assertThat(run.workers().working()).isEmpty();

      run.pass(4_000);
      assertThat(run.token()).isEqualTo(2);
      assertThat(run.account().staleAccepted()).isZero();
    }
  }

  @Test
  void killingFrozenHolderPreventsLateWrite() {
    try (WorkerRun run = start()) {
      WorkerTarget holder = WorkerTarget.valueOf(run.workers().working().getFirst().name());
      run.ok(new NemesisCommand.FreezeWorker(holder, 9_000));
      run.pass(8_000);
      run.ok(new NemesisCommand.KillWorker(holder, 0));
      run.pass(2_000);
      run.ok(new OperatorCommand.StartWorker(holder));
      run.pass(8_000);

      assertThat(run.token()).isEqualTo(2);
      assertThat(run.account().staleAccepted()).isZero();
      assertThat(run.workers().all()).allMatch(each -> each.status() == Worker.Status.RUNNING);
    }
  }

  @Test
  void readOnlyCostsLeaseUnlessDeadlineOutlastsIt() {
    Command readOnly =
        new SwitchCommand.ForceSwitch(
            DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON, "test", "", 7_000L, false);
    try (WorkerRun run = start()) {
      run.ok(readOnly);
      run.pass(12_000);
      long idleMs = run.idleMs();
      assertThat(idleMs).isBetween(3_000L, 4_500L);

      run.ok(new OperatorCommand.SetLease(12_000, 10_000, 500));
      run.pass(1_000);
      run.ok(readOnly);
      run.pass(12_000);
      assertThat(run.idleMs()).isEqualTo(idleMs);
    }
  }

  @Test
  void restoreTakesTokensBackUntilTheyAreRaised() {
    try (WorkerRun run = start()) {
      run.ok(WorkerRun.FENCE);
      run.ok(new OperatorCommand.BackUp());
      for (int takeover = 0; takeover < 2; takeover++) {
        run.ok(new NemesisCommand.KillWorker(WorkerTarget.ACTIVE, 1_000));
        run.pass(9_000);
      }
      assertThat(run.token()).isEqualTo(3);

      run.ok(new OperatorCommand.RestoreBackup(OperatorCommand.LATEST_BACKUP, null));
      run.pass(9_000);
      assertThat(run.token()).isEqualTo(2);
      assertThat(run.workers().areTokensSetBack()).isTrue();
      assertThat(run.account().refused()).isPositive();

      run.ok(new OperatorCommand.RaiseToken());
      run.pass(1_000);
      long refused = run.account().refused();
      run.pass(2_000);
      assertThat(run.token()).isEqualTo(4);
      assertThat(run.workers().areTokensSetBack()).isFalse();
      assertThat(run.account().refused()).isEqualTo(refused);
    }
  }

  @Test
  void toleranceLevelLeavesFencingOn() {
    try (WorkerRun run = start()) {
      run.ok(WorkerRun.FENCE);
      run.ok(new SwitchCommand.SetTolerance(ToleranceLevel.NONE));

      assertThat(run.cluster.report().switchesOn()).contains(SwitchName.FENCING);
    }
  }

  @Test
  void leaseMustOutlastDeadline() {
    try (WorkerRun run = start()) {
      assertThat(run.submit(new OperatorCommand.SetLease(4_000, 4_000, 500)).explanation())
          .isEqualTo(Explanation.LEASE_TOO_SHORT.of());
    }
  }

  @Test
  void removedWorkersEndTheirFaultsAndNewOnesStartAtOnce() {
    try (WorkerRun run = start()) {
      run.ok(new NemesisCommand.FreezeWorker(WorkerTarget.ACTIVE, 1_000));
      run.ok(new OperatorCommand.RemoveWorkers());
      run.pass(2_000);
      assertThat(run.workers().isEmpty()).isTrue();

      run.ok(WorkerRun.START);
      run.pass(1_000);
      assertThat(run.token()).isEqualTo(1);
    }
  }

  /** Each renewal is answered within its own deadline, but after that of the previous one. */
  @Test
  void lateRenewalDoesNotReviveGivenUpToken() {
    try (WorkerRun run = WorkerRun.withWorkers(Algorithm.RAFT, 1)) {
      run.ok(new OperatorCommand.SetLease(1_360, 1_080, 100));
      run.ok(new NemesisCommand.SlowClient(200, 0, 0));
      for (int i = 0; i < 100; i++) {
        run.pass(100);
        assertThat(run.workers().areTokensSetBack()).isFalse();
      }
      assertThat(run.idleMs()).as("the holder gave up").isGreaterThan(100);
    }
  }

  @Test
  void ledgerJudgesOwnProgramByItsTokens() {
    try (WorkerRun run = new WorkerRun(Algorithm.RAFT, 1)) {
      run.report("old", 7);
      run.report("new", 9);
      assertThat(run.report("old", 7)).isInstanceOf(ClientAnswer.Served.class);
      assertThat(run.account().staleAccepted()).isEqualTo(1);

      run.ok(WorkerRun.FENCE);
      assertRefused(run.report("old", 7), Explanation.TOKEN_IS_OLDER);
      run.pass(12_000);
      assertThat(run.account().staleAccepted()).isEqualTo(1);
      assertThat(run.idleMs()).isBetween(1_700L, 2_100L);
      assertThat(run.submit(WorkerRun.START).explanation())
          .isEqualTo(Explanation.LEDGER_HAS_PROGRAM.of());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"5000 3000 4000 9000 3500", "1300 1300 2500 4500 5000 1300 8000"})
  void slowProgramIsNotTakenForQuiet(String gapsMs) {
    try (WorkerRun run = new WorkerRun(Algorithm.RAFT, 1)) {
      run.report("a", 1);
      for (String gap : Splitter.on(' ').split(gapsMs)) {
        run.pass(Long.parseLong(gap));
        run.report("a", 1);
      }
      assertThat(run.idleMs()).isZero();
    }
  }

  @Test
  void outageDoesNotLengthenPatience() {
    try (WorkerRun run = new WorkerRun(Algorithm.RAFT, 1)) {
      for (long gapMs : new long[] {1_000, 1_000, 33_000, 1_000, 13_000}) {
        run.report("a", 1);
        run.pass(gapMs);
      }
      assertThat(run.idleMs()).isBetween(39_900L, 40_200L);
    }
  }

  @Test
  void reportsAreBounded() {
    try (WorkerRun run = new WorkerRun(Algorithm.RAFT, 1)) {
      assertRefused(run.report("a".repeat(25), 1), Explanation.BAD_WORKER_NAME);
      assertRefused(run.report("<b>", 1), Explanation.BAD_WORKER_NAME);
      assertRefused(run.report("a", 0), Explanation.BAD_TOKEN);
      List.of("a", "b", "c", "调度").forEach(name -> run.report(name, 1));
      assertRefused(run.report("e", 1), Explanation.TOO_MANY_WORKERS);
      assertThat(IntStream.range(0, 50).mapToObj(_ -> run.report("a", 1)))
          .anySatisfy(answer -> assertRefused(answer, Explanation.TOO_MANY_REPORTS));

      run.ok(new OperatorCommand.RemoveWorkers());
      run.ok(WorkerRun.START);
      assertRefused(run.report("a", 1), Explanation.LEDGER_HAS_WORKERS);
    }
  }

  private static void assertRefused(ClientAnswer answer, Explanation reason) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            ClientAnswer.Refused.class,
            refused -> assertThat(refused.why().template()).isEqualTo(reason));
  }
}
