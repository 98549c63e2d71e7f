package io.lifeboat.cluster.checker;

import static io.lifeboat.cluster.checker.Facts.N1;
import static io.lifeboat.cluster.checker.Facts.N2;
import static io.lifeboat.cluster.checker.Facts.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fault excuses only the digests that it can have changed. */
class ChangedMemoryTest {
  private static final Fact AGREEMENT = new Fact.ReplicasAgree(5, "a", List.of(N1, N2, N3));

  private SafetyChecker checker = SafetyChecker.start();

  private void add(Fact... facts) {
    Facts.feed(record -> checker = checker.next(record), facts);
  }

  private void fault(FaultKind kind, FaultPhase... phases) {
    for (FaultPhase phase : phases) {
      add(new Fact.FaultChanged("f1", kind, List.of(N3), phase, null, Phrase.EMPTY));
    }
  }

  private void changeN3(FaultKind kind) {
    fault(kind, FaultPhase.INJECTING, FaultPhase.VERIFIED, FaultPhase.COMPLETED);
  }

  private static Fact repair(NodeId node, RepairPhase phase) {
    return new Fact.RepairChanged(node, RepairKind.REBUILD, phase, Phrase.EMPTY, null);
  }

  private boolean isViolatedIfWrong(NodeId node) {
    return checker
            .next(Facts.at(1, 1, Facts.digest(node, 9, "b")))
            .next(Facts.at(2, 2, Facts.digest(N1, 9, "a")))
            .violations()
        > 0;
  }

  @ParameterizedTest
  @EnumSource(names = {"STATE", "WRONG_APPLY"})
  void faultExcusesItsNodeUntilRepair(FaultKind kind) {
    changeN3(kind);
    assertThat(isViolatedIfWrong(N3)).isFalse();
    assertThat(isViolatedIfWrong(N2)).isTrue();
    add(repair(N3, RepairPhase.STARTED));
    assertThat(isViolatedIfWrong(N3)).isFalse();
    add(repair(N3, RepairPhase.COMPLETED));
    assertThat(isViolatedIfWrong(N3)).isTrue();
  }

  @Test
  void damagedFileExcusesNothing() {
    changeN3(FaultKind.FILES);
    assertThat(isViolatedIfWrong(N3)).isTrue();
  }

  @Test
  void revertedFaultExcusesUntilReplicasAgree() {
    fault(FaultKind.WRONG_APPLY, FaultPhase.RUNNING);
    add(AGREEMENT);
    assertThat(isViolatedIfWrong(N3)).isFalse();
    fault(FaultKind.WRONG_APPLY, FaultPhase.COMPLETED);
    add(AGREEMENT);
    assertThat(isViolatedIfWrong(N3)).isTrue();
  }

  @Test
  void changeSpreadsWithCopyAndMaySurviveRestart() {
    changeN3(FaultKind.WRONG_APPLY);
    add(repair(N2, RepairPhase.STARTED));
    add(new Fact.StateReceived(N2, N3, 4), new Fact.NodeStarting(N2));
    add(repair(N2, RepairPhase.COMPLETED));
    assertThat(isViolatedIfWrong(N2)).isFalse();
    add(AGREEMENT);
    assertThat(isViolatedIfWrong(N2)).isTrue();
  }

  @Test
  void violationOutlastsFaultAndRepair() {
    add(Facts.digest(N1, 2, "a"), Facts.digest(N3, 2, "b"));
    changeN3(FaultKind.STATE);
    add(repair(N3, RepairPhase.STARTED), repair(N3, RepairPhase.COMPLETED), AGREEMENT);
    assertThat(checker.finding(SafetyProperty.STATE_MACHINE_SAFETY).asCheck().verdict())
        .isEqualTo(Verdict.BROKEN);
  }

  @Test
  void withHiddenFaultsOnlyLogsProveViolation() {
    checker = SafetyChecker.withHiddenFaults();
    add(Facts.starting(N1, N2, N3));
    assertThat(isViolatedIfWrong(N3)).isFalse();
    add(new Fact.LogBlock(N1, 1, 64, 1, "a"), new Fact.LogBlock(N3, 1, 64, 1, "b"));
    assertThat(checker.finding(SafetyProperty.STATE_MACHINE_SAFETY).verdict())
        .isEqualTo(Verdict.BROKEN);
  }
}
