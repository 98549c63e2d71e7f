package io.lifeboat.console.ui.pages.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.ui.dock.links.LinkMark;
import io.lifeboat.console.ui.kit.control.Mark;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.pages.cluster.RingViewModel.Edge;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What the ring shows of a picture. */
class RingViewModelTest {

  private static NodeCardModel card(ConsoleState state, int node) {
    return RingViewModel.of(state).cards().get(node - 1);
  }

  private static Edge edge(ConsoleState state, NodeId a, NodeId b) {
    return RingViewModel.of(state).edges().stream()
        .filter(edge -> edge.a().equals(a) && edge.b().equals(b))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void drillThatConcealsComparisonsShowsNoChecksums() {
    DrillRun run =
        DrillRun.begun("since-yesterday", BuiltInDrills.load("since-yesterday").text(), 7);
    for (int node = 1; node <= 3; node++) {
      run.tell(new Fact.ReplicaDigest(NodeId.of(node), 9_000, (node == 3 ? "b" : "a").repeat(16)));
    }

    assertThat(RingViewModel.of(run.fold().actualState()).cards())
        .extracting(card -> card.checksum().signedDigits())
        .containsExactly("aaaa", "aaaa", "≠ bbbb");
    assertThat(RingViewModel.of(run.fold().traineeState()).cards())
        .allMatch(
            card -> card.checksum().digits() == null && card.mark().badge() == Mark.Badge.NONE);
  }

  @Test
  void emptyOverviewReportsNoData() {
    RingViewModel model = RingViewModel.of(ConsoleState.BLANK);

    assertThat(model.cards()).isEmpty();
    assertThat(model.notice()).isNotNull();
    assertThat(model.notice().key()).isEqualTo(UiMsg.OVERVIEW_BLANK);
    assertThat(model.messagesPerSecond()).isEmpty();
  }

  @Test
  void startingClusterShowsNoNoticeThatShiftsRing() {
    RingViewModel model = RingViewModel.of(Facts.starting(3).state());

    assertThat(model.cards()).hasSize(3);
    assertThat(model.notice()).isNull();
  }

  @Test
  void leaderHasDistinctShapeAndHealthyNodeNoNote() {
    ConsoleState state = Facts.healthy(5).state();

    assertThat(card(state, 1).mark().shape()).isEqualTo(Mark.Shape.LEADER);
    assertThat(RingViewModel.of(state).cards()).allMatch(card -> card.note() == null);
    assertThat(card(state, 2).mark().shape()).isEqualTo(Mark.Shape.FOLLOWER);
    assertThat(RingViewModel.of(state).notice()).isNull();
  }

  @Test
  void killedLeaderIsNoLongerShownAsLeader() {
    ConsoleState state = Facts.healthy(5).killed(1).ready(2, 2).state();

    assertThat(card(state, 1).mark().shape()).isEqualTo(Mark.Shape.KILLED);
    assertThat(note(state, 1)).isEqualTo("Killed");
    assertThat(edge(state, NodeId.of(1), NodeId.of(2)).isDrawn()).isFalse();
    assertThat(card(state, 2).mark().shape()).isEqualTo(Mark.Shape.LEADER);
  }

  @Test
  void isolatedLeaderIsStaleAfterNewElection() {
    ConsoleState state = Facts.healthy(5).isolated(1, 5).ready(2, 2).state();

    assertThat(card(state, 1).mark().shape()).isEqualTo(Mark.Shape.STALE_LEADER);
    assertThat(card(state, 1).mark().cutOff()).isTrue();
    assertThat(edge(state, NodeId.of(1), NodeId.of(2)).forth()).containsExactly(LinkMark.CUT);
    assertThat(edge(state, NodeId.of(2), NodeId.of(3)).isHealthy()).isTrue();
  }

  @Test
  void drawsOneWayCutInOneDirectionOnly() {
    ConsoleState state = Facts.healthy(3).add(new Fact.LinkCut(NodeId.of(2), NodeId.of(1))).state();

    assertThat(edge(state, NodeId.of(1), NodeId.of(2)).forth()).isEmpty();
    assertThat(edge(state, NodeId.of(1), NodeId.of(2)).back()).containsExactly(LinkMark.CUT);
  }

  @Test
  void candidateShowsVotes() {
    ConsoleState state =
        Facts.healthy(3)
            .add(new Fact.RoleChanged(NodeId.of(2), Role.CANDIDATE, 2))
            .asks(2, 3, MessageKind.VOTE, 2)
            .answers(2, 3, MessageKind.VOTE, 2, true)
            .state();
    Mark mark = card(state, 2).mark();

    assertThat(mark.shape()).isEqualTo(Mark.Shape.CANDIDATE);
    assertThat(mark.voters()).isEqualTo(3);
    assertThat(mark.votes()).isPositive();
  }

  @Test
  void unknownDigestIsNotShownAsEqual() {
    NodeCardModel card = card(Facts.healthy(3).state(), 1);

    assertThat(card.details().getLast().key()).isEqualTo(ReplicasMsg.NOT_COMPARED);
  }

  @Test
  void messagesPerSecondAreExact() {
    LinkTraffic link =
        new LinkTraffic(
            NodeId.of(1),
            NodeId.of(2),
            Map.of(MessageKind.APPEND, 7L, MessageKind.HEARTBEAT, 3L),
            0,
            null,
            null);
    ConsoleState state = Facts.healthy(3).add(new Fact.Traffic(250, List.of(link))).state();

    assertThat(RingViewModel.of(state).messagesPerSecond()).contains(40L);
  }

  private static String note(ConsoleState state, int node) {
    return Messages.strict(Language.ENGLISH)
        .format(Objects.requireNonNull(card(state, node).note()));
  }

  private static Facts split(Facts facts, List<Integer> one, List<Integer> other) {
    for (int a : one) {
      other.forEach(b -> facts.cut(NodeId.of(a), NodeId.of(b)).cut(NodeId.of(b), NodeId.of(a)));
    }
    return facts;
  }

  @Test
  void drawsOnlyLeaderLinksInHealthyCluster() {
    assertThat(RingViewModel.of(Facts.healthy(5).state()).edges())
        .filteredOn(Edge::isDrawn)
        .hasSize(5)
        .allMatch(edge -> edge.a().equals(NodeId.of(1)) || edge.b().equals(NodeId.of(1)));
  }

  @Test
  void partitionShowsTwoRegionsWithHollowMinority() {
    ConsoleState state = split(Facts.healthy(5), List.of(4, 5), List.of(1, 2, 3)).state();
    RingViewModel model = RingViewModel.of(state);

    assertThat(model.sides().groups())
        .map(group -> Messages.strict(Language.ENGLISH).format(model.sides().name(group)))
        .containsExactly("Majority: 3 of 5", "No quorum: 2 of 5");
    assertThat(model.cards())
        .map(card -> card.mark().cutOff())
        .containsExactly(false, false, false, true, true);
    assertThat(edge(state, NodeId.of(1), NodeId.of(4)).isDrawn()).isFalse();
  }

  @Test
  void bridgeShowsCutLinksWithoutPartition() {
    ConsoleState state = split(Facts.healthy(5), List.of(4, 5), List.of(1, 2)).state();
    assertThat(RingViewModel.of(state).sides()).isEqualTo(PartitionSides.NONE);
    assertThat(edge(state, NodeId.of(2), NodeId.of(4)).isDrawn()).isTrue();
  }

  @Test
  void isolatedDeadNodesShareOneRegion() {
    Facts facts = Facts.healthy(5).killed(1).killed(2).killed(3);
    split(facts, List.of(1), List.of(2, 3, 4, 5));
    split(facts, List.of(2), List.of(3, 4, 5));
    ConsoleState state = split(facts, List.of(3), List.of(4, 5)).state();

    assertThat(RingViewModel.of(state).sides().groups())
        .map(PartitionSides.Group::running)
        .containsExactly(2, 0);
    assertThat(edge(state, NodeId.of(1), NodeId.of(2)).isDrawn()).isFalse();
  }

  @Test
  void lostQuorumShowsOneRegion() {
    PartitionSides sides =
        RingViewModel.of(Facts.healthy(5).killed(2).killed(3).killed(4).state()).sides();
    assertThat(sides.groups())
        .singleElement()
        .matches(group -> !group.hasQuorum() && group.running() == 2);
  }

  @Test
  void marksNodeBehindOnlyBeyondReportingSkew() {
    Facts facts = Facts.healthy(3).levels(1, 1, 1, 200).levels(2, 1, 1, 195).levels(3, 1, 1, 24);
    assertThat(card(facts.state(), 2).note()).isNull();
    assertThat(note(facts.state(), 3)).isEqualTo("176 behind");
    assertThat(card(facts.state(), 3).mark().badge()).isEqualTo(Mark.Badge.BEHIND);
  }

  @Test
  void marksDamageBeforeDetection() {
    ConsoleState state =
        Facts.healthy(3)
            .fault("f1", FaultKind.FILES, 2, FaultPhase.VERIFIED, null, "1 bit", "c1")
            .fault("f1", FaultKind.FILES, 2, FaultPhase.COMPLETED, null)
            .state();
    assertThat(card(state, 2).mark().badge()).isEqualTo(Mark.Badge.UNNOTICED);
    assertThat(note(state, 2)).isEqualTo("damaged, not detected");
  }
}
