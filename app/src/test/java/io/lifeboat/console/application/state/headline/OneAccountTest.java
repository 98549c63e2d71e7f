package io.lifeboat.console.application.state.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The status bar, the alarms, the events and the timeline do not contradict each other. */
class OneAccountTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);
  private static final NodeId N5 = NodeId.of(5);

  private final Facts facts = Facts.healthy(5).load(20, Served.ALL);

  private String bar() {
    ConsoleState state = facts.state();
    return ENGLISH.format(Headline.of(state).withAlarmOf(state).forms().getFirst());
  }

  private static DigestGroup group(String digest, int... nodes) {
    return new DigestGroup(digest, IntStream.of(nodes).mapToObj(NodeId::of).toList());
  }

  private void applyWronglyOnN5() {
    facts
        .fault("f1", FaultKind.WRONG_APPLY, 5, FaultPhase.VERIFIED, null, "1 bit", "c1")
        .fault("f1", FaultKind.WRONG_APPLY, 5, FaultPhase.COMPLETED, null, "1 bit", "c1");
  }

  @Test
  void barLeavesOutWhatItsOtherPartsSay() {
    assertThat(bar()).isEqualTo("Clients are served.");
    facts.killed(5).load(12, Served.ALL);
    assertThat(bar()).isEqualTo("n5 is down.");
    facts.killed(4).killed(3).load(12, Served.NOT_SENT);
    assertThat(bar()).startsWith("Clients are not served. Only 2 of 5 nodes");
  }

  @Test
  void unacknowledgedAlarmDoesNotCoverNews() {
    facts.killed(2).load(12, Served.ALL);
    applyWronglyOnN5();
    assertThat(bar()).endsWith("Not detected yet.");
  }

  @Test
  void damageThatWasFoundAndOverwrittenIsOver() {
    applyWronglyOnN5();
    facts.pause(291);
    facts.add(
        new Fact.ReplicasDiffer(9, List.of(group("aa", 1, 2, 3, 4), group("bb", 5)), List.of(N5)));
    facts
        .load(2, Served.ALL)
        .add(new Fact.ReplicasAgree(99, "cc", group("cc", 1, 2, 3, 4, 5).nodes()));

    assertThat(bar()).isEqualTo("The replicas agree again.");
    facts.load(15, Served.ALL);
    assertThat(bar()).isEqualTo("Clients are served.");
    assertThat(RecoveryPlan.of(facts.state()).steps()).isEmpty();
  }

  @Test
  void damageThatWasFoundWithoutMajorityIsDetected() {
    applyWronglyOnN5();
    facts.add(new Fact.ReplicasDiffer(9, List.of(group("aa", 1, 2), group("bb", 5)), List.of()));
    facts.add(new Fact.ReplicasAgree(99, "cc", group("cc", 1, 2, 3, 4, 5).nodes()));
    facts.load(15, Served.ALL);
    assertThat(bar()).doesNotContain("Not detected");
  }

  @Test
  void replicaThatFailsItsOwnChecksumNeedsNoMajority() {
    Finding changed =
        new Finding(
            FilePart.STATE, FindingKind.CHANGED_VALUE, "price", null, 0, 0, "0a0b", "0a0c", 0);
    facts.add(new Fact.DamageFound(N4, ScanOccasion.READ, List.of(changed), 1));
    facts.add(new Fact.ReplicasDiffer(9, List.of(group("aa", 3, 5), group("bb", 4)), List.of()));
    assertThat(ENGLISH.format(facts.state().events().getLast().title())).doesNotContain("majority");
    facts.load(2, Served.ALL);
    assertThat(facts.state().alarms().find("cannot-tell/cluster")).isEmpty();
    assertThat(bar()).startsWith("“price” was changed in n4’s memory.");

    List<DigestGroup> three = List.of(group("aa", 3), group("bb", 4), group("cc", 5));
    facts.add(new Fact.ReplicasDiffer(19, three, List.of())).load(2, Served.ALL);
    assertThat(facts.state().alarms().find("cannot-tell/cluster")).isPresent();
    assertThat(bar()).contains("no majority shows");
  }

  @Test
  void restartIsNoChangeOfMembers() {
    List<Member> five = facts.state().members().current().members();
    List<Member> four = five.subList(0, 4);
    facts.add(new Fact.ConfigurationChanged(N3, 2, 1, five));
    assertThat(changesOfMembers()).isZero();
    facts.add(new Fact.ConfigurationChanged(N3, 7, 1, four));
    assertThat(changesOfMembers()).isOne();
    facts.killed(3).add(new Fact.ConfigurationChanged(N3, 7, 1, four));
    assertThat(changesOfMembers()).isOne();
  }

  private long changesOfMembers() {
    return facts.state().timeline().marks().stream()
        .filter(mark -> mark.kind() == TimelineMark.Kind.CONFIGURATION)
        .count();
  }

  @Test
  void clearedAlarmIsNotCounted() {
    facts.add(new Fact.DiskLatency(N3, true, 900)).load(20, Served.ALL);
    assertThat(facts.state().visibleAlarms().unclearedCount()).isOne();
    facts.add(new Fact.DiskLatency(N3, false, 1)).load(20, Served.ALL);
    assertThat(facts.state().visibleAlarms().unacknowledgedCount()).isOne();
    assertThat(facts.state().visibleAlarms().unclearedCount()).isZero();
  }
}
