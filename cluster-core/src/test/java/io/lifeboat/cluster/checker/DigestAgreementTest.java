package io.lifeboat.cluster.checker;

import static io.lifeboat.cluster.checker.Facts.N1;
import static io.lifeboat.cluster.checker.Facts.N2;
import static io.lifeboat.cluster.checker.Facts.N3;
import static io.lifeboat.cluster.checker.Facts.digest;
import static io.lifeboat.cluster.checker.Facts.feed;
import static io.lifeboat.cluster.checker.Facts.started;
import static io.lifeboat.cluster.checker.Facts.starting;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DigestAgreementTest {
  private final DigestAgreement checker = new DigestAgreement();

  @BeforeEach
  void startThree() {
    told(starting(N1, N2, N3), started(N1), started(N2), started(N3));
  }

  private void told(Fact... facts) {
    feed(checker::accept, facts);
  }

  /** All three report the same at index 7. */
  private void agreeAtSeven() {
    told(digest(N1, 7, "aa"), digest(N2, 7, "aa"), digest(N3, 7, "aa"));
  }

  /** n1 and n2 report index 7, n3 is at 5. */
  private void thirdLags() {
    told(digest(N1, 7, "aa"), digest(N2, 7, "aa"), digest(N3, 5, "bb"));
  }

  @Test
  void holdsWhenRunningReplicasMatchAtSameIndex() {
    agreeAtSeven();

    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(true, 7L));
    assertThat(checker.result().verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(checker.result().evidence())
        .isEqualTo("3 replicas have the same digest at index 7.");
  }

  @Test
  void holdsOnFullComparisonDespiteMissingIndexReports() {
    told(
        digest(N1, 7, "aa"),
        digest(N2, 8, "ab"),
        digest(N3, 7, "aa"),
        new Fact.ReplicasAgree(8, "cc", List.of(N1, N2, N3)));
    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(true, 8L));

    told(digest(N2, 9, "ad"));
    assertThat(checker.result().verdict()).as("one went on").isEqualTo(Verdict.NOT_KNOWN);
    told(new Fact.ReplicasAgree(9, "dd", List.of(N1, N2)));
    assertThat(checker.result().verdict()).as("n3 was absent").isEqualTo(Verdict.NOT_KNOWN);
    told(new Fact.ReplicasAgree(9, "dd", List.of(N1, N2, N3)));
    assertThat(checker.result().verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void failsWhenRecomputedDigestsDifferButStoredOnesMatch() {
    agreeAtSeven();
    told(secondDiffers(8));

    assertThat(checker.result().verdict()).isEqualTo(Verdict.BROKEN);
    assertThat(checker.result().evidence())
        .isEqualTo("At index 8 the digests differ: n1 has cc, n2 has dd.");
  }

  @Test
  void failsWhenTwoReplicasEverDifferAtSameIndex() {
    told(
        digest(N1, 7, "aa"),
        digest(N2, 7, "ab"),
        digest(N1, 9, "cc"),
        digest(N2, 9, "cc"),
        digest(N3, 9, "cc"));

    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(false, 7L));
    assertThat(checker.result().verdict()).isEqualTo(Verdict.BROKEN);
    assertThat(checker.result().evidence())
        .isEqualTo("At index 7 the digests differ: n1 has aa, n2 has ab.");
  }

  @Test
  void isUnknownWhileReplicaLags() {
    thirdLags();

    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(null, null));
    assertThat(checker.result().evidence())
        .isEqualTo("The replicas reached no common index: n1 is at 7, n2 is at 7, n3 is at 5.");
  }

  @Test
  void excludesAndReportsStoppedReplicas() {
    thirdLags();
    told(new Fact.NodeKilled(N3, null));

    assertThat(checker.result().verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(checker.result().evidence()).endsWith("at index 7; n3 is not running.");
  }

  @Test
  void excludesFrozenReplicaUntilResumed() {
    thirdLags();
    told(new Fact.NodeFrozen(N3));
    assertThat(checker.result().verdict()).isEqualTo(Verdict.HOLDS);

    told(new Fact.NodeUnfrozen(N3));
    assertThat(checker.result().verdict()).isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void restartedReplicaMustReportAgain() {
    agreeAtSeven();
    told(new Fact.NodeStopped(N3), new Fact.NodeStarting(N3), started(N3));
    assertThat(checker.result().evidence()).contains("n3 reported no digest");

    told(digest(N3, 7, "aa"));
    assertThat(checker.result().verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void lastRemainingReplicaHasNothingToCompare() {
    told(digest(N1, 7, "aa"), new Fact.NodeStopped(N2), new Fact.NodeStopped(N3));

    assertThat(checker.result().verdict()).isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void singleReplicaAgreesWithItself() {
    DigestAgreement single = new DigestAgreement();
    feed(single::accept, starting(N1), started(N1), digest(N1, 4, "aa"));

    assertThat(single.result().verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void agreementReturnsOnlyWhenSuspectIsComparedAgain() {
    told(secondDiffers(6), new Fact.ReplicasAgree(7, "aa", List.of(N1, N3)));
    agreeAtSeven();
    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(false, 6L));

    told(new Fact.ReplicasAgree(9, "ee", List.of(N1, N2, N3)));
    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(true, 9L));
    assertThat(checker.result().verdict()).isEqualTo(Verdict.BROKEN);

    told(secondDiffers(12));
    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(false, 12L));
  }

  @Test
  void completedRebuildEndsDifference() {
    told(
        digest(N2, 7, "ab"),
        digest(N1, 7, "aa"),
        secondDiffers(7),
        rebuildOfSecond(RepairPhase.FAILED));
    assertThat(checker.agreement().agree()).isFalse();

    told(new Fact.NodeStarting(N2), started(N2), rebuildOfSecond(RepairPhase.COMPLETED));
    assertThat(checker.agreement().agree()).isNull();

    agreeAtSeven();
    assertThat(checker.agreement()).isEqualTo(new DigestAgreement.Agreement(true, 7L));
  }

  private static Fact secondDiffers(long index) {
    return new Fact.ReplicasDiffer(
        index,
        List.of(new DigestGroup("cc", List.of(N1, N3)), new DigestGroup("dd", List.of(N2))),
        List.of(N2));
  }

  private static Fact rebuildOfSecond(RepairPhase phase) {
    return new Fact.RepairChanged(N2, RepairKind.REBUILD, phase, Phrase.EMPTY, null);
  }
}
