package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.Language;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.ChoiceBox;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The client changes sides in a partition of a real cluster under load. */
class ClientSideWindowTest extends GuiTest {
  private static final int MAJORITY = 1;
  private static final int MINORITY = 2;

  @ParameterizedTest
  @EnumSource(names = {"LOW", "MEDIUM"})
  void writeNeedsTheMajoritysSide(ToleranceLevel level) throws Exception {
    EmbeddedCluster cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(48)
                .withTolerance(level)
                .withPolicy(BuiltInPolicies.source("conservative", PolicyLanguage.LUA)));
    List<Fact> healedBetweenNodes = new CopyOnWriteArrayList<>();
    cluster.subscribe(record -> {
      if (record.fact() instanceof Fact.LinkHealed f
          && !f.from().isClient()
          && !f.to().isClient()) {
        healedBetweenNodes.add(f);
      }
    });
    open(cluster, 1_280, 640);
    await("a leader", () -> state().service().leaderReady());
    click("show-data");
    Set<NodeId> majority = Set.of(NodeId.of(3), NodeId.of(4), NodeId.of(5));
    cluster.submit(new PartitionNodes(Set.of(NodeId.of(1), NodeId.of(2)), majority, 0));
    await(
        "a leader in the majority",
        () -> state().service().leaderReady() && majority.contains(state().service().leader()));
    await("the choice", () -> ((ChoiceBox<?>) find("client-side")).getValue() != null);

    moveTo(MINORITY);
    click("write-once");
    await(
        "the reason",
        () -> textOf("hand-details").contains("no quorum on the client’s side (2 of 5"));
    for (Language each : List.of(Language.CHINESE, Language.ENGLISH)) {
      language(each);
      awaitFrames();
      shot("client-side-" + level + "-" + each.tag());
      assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    }

    moveTo(MAJORITY);
    await(
        "service",
        () -> state().service().downSinceMicros() == null && !state().degradation().isDegraded());
    click("write-once");
    await("the write", () -> textOf("hand-details").contains("Not yet on n1 and n2"));
    shot("client-side-majority");

    moveTo(MINORITY);
    assertThat(healedBetweenNodes).isEmpty();
    click("heal-all");
    await("all links", () -> state().cutLinks().isEmpty());
    await("no choice", () -> !find("client-side").getParent().isVisible());
  }

  private void moveTo(int place) throws Exception {
    onFx(() -> {
      ((ChoiceBox<?>) find("client-side")).getSelectionModel().select(place);
      return null;
    });
    await(
        "the move",
        () ->
            state().faults().size() == 1
                && state().topology().isLinked(NodeId.CLIENT, NodeId.of(1)) == (place == MINORITY)
                && state().topology().isLinked(NodeId.CLIENT, NodeId.of(5)) == (place == MAJORITY));
  }
}
