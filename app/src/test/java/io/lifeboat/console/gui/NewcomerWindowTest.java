package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import javafx.scene.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a new user sees, and how the rest comes into sight. */
class NewcomerWindowTest extends GuiTest {
  private final ScriptedCluster cluster = new ScriptedCluster(5, true);

  @BeforeEach
  void openAsNewcomer() throws Exception {
    isNewcomer = true;
    open(cluster, 1440, 900);
    awaitLeader(NodeId.of(1));
  }

  private List<String> rail() throws Exception {
    return onFx(() ->
        Clipping.shownIn(find("rail"))
            .map(Node::getId)
            .filter(id -> id != null && id.startsWith("show-"))
            .toList());
  }

  @Test
  void railListsFurtherPageOnceOpened() throws Exception {
    assertThat(rail()).containsExactly("show-cluster", "show-data", "show-degradation");

    openByPalette("Security");
    click("show-cluster");

    awaitFrames();
    assertThat(rail()).endsWith("show-security");
  }

  @Test
  void detailsSwitchShowsWhatExpertsRead() throws Exception {
    List<String> details =
        List.of("show-safety", "show-links", "face-suspicion", "face-commit", "log-ends");
    click("node-n2");
    await("the node's checksum", () -> isThere("face-digest"));
    assertThat(details).noneMatch(this::isThere);
    assertThat(textOf("run-facts")).doesNotContain("ms");
    assertThat(textOf("overview-legend")).doesNotContain("pre-vote");
    shot("newcomer-en-light-1440x900");

    click("details");

    await("the details", () -> details.stream().allMatch(this::isThere));
    assertThat(textOf("run-facts")).contains("Election timeout");
    assertThat(textOf("overview-legend")).contains("pre-vote");

    click("show-links");
    openByPalette("Show or hide details");

    await("no details", () -> details.stream().noneMatch(this::isThere) && isThere("clients"));
  }

  @Test
  void searchOpensHiddenTab() {
    openByPalette("Safety");
    await("its tab", () -> isThere("show-safety"));

    click("show-timeline");

    await("that its tab has gone", () -> !isThere("show-safety"));
  }

  @Test
  void preVotesShowOnlyWithDetails() throws Exception {
    cluster.tell(new Fact.MessageSent(NodeId.of(3), NodeId.of(2), MessageKind.POLL, 2));
    await("the round", () -> state().elections().roundOf(NodeId.of(3)) != null);
    awaitFrames();
    assertThat(isThere("tally-n3")).isFalse();
    click("show-timeline");
    await("the timeline", () -> timelineLegend().contains("Legend"));
    assertThat(onFx(this::timelineLegend)).doesNotContain("Pre-vote");

    click("details");

    await("the count", () -> isThere("tally-n3"));
    await("its mark", () -> timelineLegend().contains("Pre-vote"));
  }

  private String timelineLegend() {
    return String.valueOf(find("timeline").getAccessibleText());
  }
}
