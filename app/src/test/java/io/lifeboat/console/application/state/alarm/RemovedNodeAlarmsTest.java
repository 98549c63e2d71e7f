package io.lifeboat.console.application.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RemovedNodeAlarmsTest {
  private static final NodeId N3 = NodeId.of(3);
  private static final List<NodeId> OTHERS = List.of(NodeId.of(1), NodeId.of(2));

  static Stream<Fact> troubles() {
    Finding corrupt =
        new Finding(FilePart.JOURNAL, FindingKind.CORRUPT_RECORD, "1.log", null, 0, 0, "1", "2", 0);
    return Stream.of(
        new Fact.NodeKilled(N3, null),
        new Fact.NodeQuarantined(N3, Phrase.verbatim("damaged")),
        new Fact.DiskSpace(N3, "/data", 0, 1_000),
        new Fact.DiskLatency(N3, true, 900),
        new Fact.DamageFound(N3, ScanOccasion.ON_DEMAND, List.of(corrupt), 1),
        new Fact.ReplicasDiffer(
            5,
            List.of(new DigestGroup("aa", OTHERS), new DigestGroup("bb", List.of(N3))),
            List.of(N3)),
        new Fact.RepairChanged(N3, RepairKind.REBUILD, RepairPhase.FAILED, Phrase.EMPTY, null),
        new Fact.LinkCut(N3, NodeId.of(1)));
  }

  @ParameterizedTest
  @MethodSource("troubles")
  void removalClearsAlarmsOfNode(Fact trouble) {
    Facts facts = Facts.healthy(3).add(trouble, "c1").load(5, Served.ALL);
    assertThat(facts.state().alarms().active()).isNotEmpty();

    List<Member> left = OTHERS.stream().map(node -> new Member(node, MemberType.VOTER)).toList();
    facts
        .add(new Fact.ConfigurationChanged(NodeId.of(1), 9, 1, left))
        .add(new Fact.NodeRemoved(N3), "c2")
        .load(5, Served.ALL);
    assertThat(facts.state().alarms().active()).noneMatch(line -> line.clearedMicros() == null);
  }
}
