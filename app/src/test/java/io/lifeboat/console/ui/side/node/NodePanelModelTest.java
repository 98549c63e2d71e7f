package io.lifeboat.console.ui.side.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.side.node.NodePanelModel.Comparison;
import io.lifeboat.console.ui.side.node.NodePanelModel.Row;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node's belief beside the truth. */
class NodePanelModelTest {

  private static NodePanelModel of(ConsoleState state, int node) {
    return NodePanelModel.of(state, NodeId.of(node)).orElseThrow();
  }

  @Test
  void isEmptyWithoutSelection() {
    assertThat(NodePanelModel.of(Facts.healthy(3).state(), null)).isEmpty();
  }

  @Test
  void agreeingNodeShowsNoDisagreement() {
    ConsoleState state = Facts.healthy(3).levels(2, 1, 1, 10).state();

    assertThat(of(state, 2).disagreement()).isNull();
    assertThat(of(state, 2).comparisons()).noneMatch(Comparison::disagrees);
  }

  @Test
  void describesStaleLeader() {
    ConsoleState state = Facts.healthy(5).levels(1, 1, 1, 10).isolated(1, 5).ready(2, 2).state();
    NodePanelModel model = of(state, 1);

    assertThat(model.disagreement()).isNotNull();
    assertThat(model.disagreement().key()).isEqualTo(UiMsg.DISAGREE_STALE);
    assertThat(model.comparisons()).allMatch(Comparison::disagrees);
  }

  @Test
  void deadNodeShowsNoBeliefs() {
    ConsoleState state = Facts.healthy(5).killed(1).ready(2, 2).state();
    NodePanelModel model = of(state, 1);

    assertThat(model.disagreement()).isNull();
    assertThat(model.comparisons())
        .allMatch(comparison -> comparison.belief().key() == UiMsg.BELIEF_NONE);
  }

  @Test
  void deadNodesIndexesAreMarkedAsLastReported() {
    ConsoleState state = Facts.healthy(5).levels(1, 1, 1, 10).killed(1).state();

    assertThat(of(state, 1).rows().getFirst().value().key()).isEqualTo(UiMsg.FACE_FIGURES_OLD);
  }

  @Test
  void nodeThatNeverRanHasNoFigures() {
    NodeId added = NodeId.of(4);
    ConsoleState state =
        Facts.healthy(3)
            .add(new Fact.NodeStarting(added))
            .add(new Fact.NodeStartRefused(added, Phrase.verbatim("etcdserver: unhealthy cluster")))
            .state();

    assertThat(of(state, 4).indexes()).allMatch(row -> row.value().key() == UiMsg.NOT_KNOWN);
    assertThat(of(state, 4).rows()).noneMatch(row -> row.value().key() == UiMsg.FACE_FIGURES_OLD);
  }

  @Test
  void removedNodeHasNoFigures() {
    ConsoleState state =
        Facts.healthy(3).levels(2, 1, 1, 10).add(new Fact.NodeRemoved(NodeId.of(2))).state();

    assertThat(of(state, 2).indexes()).allMatch(row -> row.value().key() == UiMsg.NOT_KNOWN);
  }

  @Test
  void processOfStartingNodeIsNotKnownToRun() {
    ConsoleState state = Facts.healthy(3).add(new Fact.NodeStarting(NodeId.of(4))).state();

    assertThat(of(state, 4).checks())
        .allMatch(row -> row.value().key() == EvidenceMsg.CHECK_NOT_KNOWN);
  }

  @Test
  void silentNodesFiguresAreMarkedAsLastReported() {
    ConsoleState state = Facts.healthy(3).add(new Fact.NodeAnswering(NodeId.of(2), false)).state();

    assertThat(of(state, 2).rows().getFirst().value().key()).isEqualTo(UiMsg.FACE_FIGURES_OLD);
  }

  @Test
  void showsUnknownDigestAndIntactLinks() {
    NodePanelModel model = of(Facts.healthy(3).state(), 1);

    assertThat(model.rows())
        .extracting(Row::id, row -> row.value().key())
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("digest", ReplicasMsg.NOT_COMPARED),
            org.assertj.core.groups.Tuple.tuple("suspicion", UiMsg.NOT_KNOWN),
            org.assertj.core.groups.Tuple.tuple("links", UiMsg.LINKS_NONE_CUT));
  }

  @Test
  void silenceIsLowerBoundBecauseNewLeaderCountsFromItsElection() {
    LinkSuspicion sinceElection = new LinkSuspicion(NodeId.of(2), NodeId.of(1), 31_000, 100);
    ConsoleState state =
        Facts.healthy(3)
            .killed(1)
            .pause(80_000)
            .ready(2, 2)
            .pause(31_000)
            .add(new Fact.Suspicions(List.of(sinceElection)))
            .state();

    assertThat(of(state, 1).rows())
        .map(row -> Messages.strict(Language.ENGLISH).format(row.value()))
        .anyMatch(value -> value.contains("no heartbeat for at least 31"));
  }

  @Test
  void listsCutLinks() {
    ConsoleState state = Facts.healthy(3).cut(NodeId.of(1), NodeId.of(3)).state();

    assertThat(of(state, 1).rows().getLast().value().arguments()).containsExactly(NodeId.of(3));
    assertThat(of(state, 1).rows().getLast().abnormal()).isTrue();
  }
}
