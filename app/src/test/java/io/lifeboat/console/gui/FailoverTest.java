package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The failovers in the event log of the real window. */
class FailoverTest extends GuiTest {
  private ScriptedCluster cluster;

  @BeforeEach
  void openAfterThreeFailovers() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(NodeId.of(1));
    for (int leader : new int[] {1, 2, 1}) {
      cluster.submit(new KillNode(NodeId.of(leader), 0));
      cluster.submit(new StartNode(NodeId.of(leader)));
      cluster.calm(4);
    }
    click("events-page-failovers");
    await("three sentences", () -> sentences().size() == 3);
  }

  private List<String> sentences() {
    return find("occurrence-list").lookupAll(".cell-title").stream()
        .filter(GuiTest::isShown)
        .sorted(Comparator.comparingDouble(cell -> cell.localToScene(0, 0).getY()))
        .map(cell -> ((Labeled) cell).getText())
        .toList();
  }

  private void openLast() throws Exception {
    onFx(() -> {
      find("occurrence-list").requestFocus();
      return null;
    });
    press(KeyCode.END);
    await("its explanation", () -> isThere("detail-explanation"));
  }

  @Test
  void tellsEachFailoverInSentencesWithTheirMedian() throws Exception {
    assertThat(onFx(this::sentences).getFirst())
        .startsWith("n1 was lost as leader (")
        .contains("). n2 ");
    assertThat(textOf("failover-spread")).startsWith("In 3 failovers, a ").contains("(median)");

    openLast();

    assertThat(textOf("detail-explanation"))
        .contains("another node won: 65", "committed its first entry: ");
  }

  @Test
  void paletteFindsCopyFromAnotherPage() throws Exception {
    onFx(() -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, "")));
    click("events-page-all");
    click("show-degradation");

    openByPalette("Copy as table");

    await("the table", () -> Clipboard.getSystemClipboard().getString().startsWith("No.\t"));
  }

  @Test
  void paletteLeadsFromOpenFailoverToTimeline() throws Exception {
    openLast();

    openByPalette("Show in timeline");

    await("the timeline", () -> isThere("timeline"));
  }

  @Test
  void failoverLeadsToTimeline() throws Exception {
    assertThat(find("failover-timeline").isDisabled()).isTrue();
    openLast();

    click("failover-timeline");

    await("the timeline", () -> isThere("timeline"));
    await("no longer now", () -> !((ToggleButton) find("timeline-follow")).isSelected());
  }

  @Test
  void runningFailoverSaysWhatIsStillMissing() throws Exception {
    cluster.tell(new Fact.NodeKilled(NodeId.of(2), null));

    await("a fourth", () -> sentences().getLast().endsWith("No new leader is elected yet."));
    openLast();
    assertThat(textOf("detail-explanation")).contains("another node won: not yet");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void copiesTableAsText(boolean byKey) throws Exception {
    onFx(() -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, "")));
    if (byKey) {
      openLast();
      press(KeyCode.SHORTCUT, KeyCode.C);
    } else {
      click("failover-copy");
    }
    String copied = onFx(() -> String.valueOf(Clipboard.getSystemClipboard().getString()));
    assertThat(copied)
        .startsWith("No.\tLeader · term")
        .contains(
            "\tAcknowledged\tRefused\tFailed\tNot known\n",
            "n1 · 3 → n2 · 4",
            "Elected: median 65");
  }
}
