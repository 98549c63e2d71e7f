package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a planned change has reached a member of etcd. */
class ChangeConditionsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final String QUOTA = "--quota-backend-bytes=16000000";

  private static DrillRun opened(String drill, Fact... before) {
    return DrillRun.begunOnEtcdAfter(List.of(before), BuiltInDrills.load(drill).text())
        .cue("change")
        .calm(1);
  }

  /** Empty if the change is complete. */
  private static String missing(DrillRun run) {
    return new ChangeConditions(
            run.course().drill().changes().getFirst(), run.fold().actualState(), run.course())
        .findMissing()
        .map(Messages.strict(Language.ENGLISH)::format)
        .orElse("");
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.23, 3.4.0, n3 must run the new version",
    "3.4.30, 3.4.0, n3 must run the new version",
    "3.5.30, 3.4.0, the cluster’s version has not risen",
    "3.5.30, 3.5.0, ''"
  })
  void upgradeNeedsNewMinorVersionOnMembersAndCluster(
      String lastMember, String cluster, String expected) {
    DrillRun run = opened("etcd-upgrade", versions("3.4.23", "3.4.23", "3.4.0"));

    assertThat(missing(run.tell(versions("3.5.30", lastMember, cluster)))).isEqualTo(expected);
  }

  private static Fact versions(String others, String last, String cluster) {
    return new Fact.VersionsObserved(Map.of(N1, others, N2, others, N3, last), cluster);
  }

  @Test
  void flagNeedsItsValueOnEveryMember() {
    DrillRun run = opened("etcd-patch");

    assertThat(missing(run.tell(withLastFlag("--quota-backend-bytes=1600000"))))
        .isEqualTo("n3 must run with " + QUOTA);
    assertThat(missing(run.tell(withLastFlag(QUOTA)))).isEmpty();
  }

  private static Fact withLastFlag(String flag) {
    return new Fact.MembersSetUp(
        "3.4.23",
        "data",
        Stream.of(N1, N2, N3)
            .map(node ->
                new MemberSettings(
                    node, null, "", "", node.value(), List.of(node.equals(N3) ? flag : QUOTA)))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({"1000, true", "1001, false"})
  void databaseMustShrinkToHalf(long bytes, boolean hasShrunk) {
    DrillRun run =
        opened("etcd-defragment", withLastFlag(QUOTA), new Fact.StoreMeasured(N1, 2_000, 9_000, 0))
            .tell(new Fact.StoreMeasured(N1, bytes, 9_000, 0));

    assertThat(ChangeConditions.hasShrunk(N1, run.course())).isEqualTo(hasShrunk);
  }

  @Test
  void renewalNeedsLaterCertificateThatClientsAccept() {
    DrillRun run = opened("etcd-rotate", certificates(1_000, 1_000));
    String refusal = " must serve a new certificate that clients accept";

    assertThat(missing(run.tell(certificates(2_000, 1_000)))).isEqualTo("n3" + refusal);
    assertThat(missing(run.tell(certificates(2_000, 2_000)))).isEmpty();
    assertThat(missing(run.tell(fault("f1", FaultKind.FREEZE, N1)))).isEmpty();
    assertThat(missing(run.tell(fault("f2", FaultKind.CERTIFICATE, N2)))).isEqualTo("n2" + refusal);
  }

  private static Fact certificates(long othersUntil, long lastUntil) {
    return new Fact.Certificates(
        Stream.of(N1, N2, N3)
            .map(node ->
                new CertificateInfo(node, "aa", node.equals(N3) ? lastUntil : othersUntil, 50))
            .toList(),
        List.of(),
        Map.of());
  }

  private static Fact fault(String id, FaultKind kind, NodeId node) {
    return new Fact.FaultChanged(id, kind, List.of(node), FaultPhase.INJECTING, null, Phrase.EMPTY);
  }
}
