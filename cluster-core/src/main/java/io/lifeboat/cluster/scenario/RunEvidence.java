package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.LeaderlessService;
import io.lifeboat.cluster.checker.OperationCounter;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.Fact.OperationsJudged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data that the checks of a run evaluate.
 *
 * @param safety the verdicts on Raft's safety properties
 * @param audit null when there was no audit, for the reason in {@code auditMissing}
 * @param unavailableMs null when the load never started
 * @param factsMissing how many facts a bounded queue dropped
 * @param clientHistory the result of the linearizability check; null when there is none, for the
 *     reason in {@code clientHistoryMissing}
 * @param threadsLateMs the total delay of threads on this machine
 * @param recoveries those of the steps that await one, then the one after the last fault
 * @param faultsEnded whether the recovery after the last fault was probed
 * @param repairs the last news of each node that was repaired
 */
record RunEvidence(
    SafetyChecker safety,
    CheckResult digests,
    @Nullable WriteAudit audit,
    String auditMissing,
    @Nullable Long unavailableMs,
    OperationCounter.Totals operations,
    LeaderlessService leaderless,
    long factsMissing,
    @Nullable OperationsJudged clientHistory,
    String clientHistoryMissing,
    long threadsLateMs,
    List<RecoveryResult> recoveries,
    boolean faultsEnded,
    List<Fact.RepairChanged> repairs,
    @Nullable Symptoms symptoms,
    WorkCheck.Work work) {

  public RunEvidence {
    recoveries = List.copyOf(recoveries);
    repairs = List.copyOf(repairs);
  }
}
