package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.InspectLog;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.TermRun;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.control.Switch;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** The logs side by side in the real window: by mouse, by keys, and while nothing is known. */
class LogsTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  /** Where the term of n2 begins in its log and that of n3. */
  private static final long TERM_2 = 5_000_051;

  private static final long LAST = 5_000_100;

  private ScriptedCluster cluster = new ScriptedCluster(3, false);

  /** After a failover: the killed n1 has four entries that n2, leader of term 2, has not. */
  private void openOnLogs(int width, int height) throws Exception {
    cluster = new ScriptedCluster(3, true);
    open(cluster, width, height);
    awaitLeader(N1);
    for (NodeId node : List.of(N1, N2, N3)) {
      long last = node.equals(N1) ? TERM_2 + 3 : TERM_2 - 1;
      shape(node, last, new TermRun(1, 1));
      cluster.tell(new Fact.NodeLevels(node, 1, N1, TERM_2 - 1, TERM_2 - 1, last));
    }
    cluster.submit(new KillNode(N1, 0));
    awaitLeader(N2);
    for (NodeId node : List.of(N2, N3)) {
      shape(node, LAST, new TermRun(1, 1), new TermRun(TERM_2, 2));
      cluster.tell(new Fact.NodeLevels(node, 2, N2, LAST - 2, LAST - 3, LAST));
    }
    cluster.tell(
        new Fact.Replication(N2, 2, List.of(new ReplicationProgress(N3, LAST + 1, LAST, 0))));
    cluster.tell(new Fact.LeaderHeard(N3, N2, 2, state().nowMicros()));
    await("the deck", () -> isThere("show-data"));
    click("show-data");
    click("show-log");
    await("the logs", () -> isThere("log-canvas"));
    await("what they are compared with", () -> textOf("log-sentence").contains("n2"));
  }

  private void shape(NodeId node, long last, TermRun... runs) {
    cluster.tell(new Fact.LogShape(node, 1, last, 0, List.of(runs)));
  }

  private String chosen() {
    return String.valueOf(find("log-canvas").getAccessibleText());
  }

  private boolean follows() {
    return ((Switch) find("log-follow")).isSelected();
  }

  /** Clicks into the cells of a row, counted from 0, of three. */
  private void clickRow(int row, double across) {
    hoverAt("log-canvas", across, (52.0 + 45 * row) / 180);
    clickHere();
  }

  private String focused() {
    Node owner = stage().getScene().getFocusOwner();
    return owner == null ? "" : String.valueOf(owner.getId());
  }

  @Test
  void announcesEntryAtCursorWhenItChanges() throws Exception {
    openOnLogs(1440, 900);
    assertThat(onFx(this::chosen)).startsWith("Logs of all nodes");
    focus("log-canvas");
    press(KeyCode.DOWN);
    press(KeyCode.LEFT);
    await("an entry", () -> chosen().startsWith("n2, index"));

    shape(N2, LAST, new TermRun(1, 7));

    await("its new term", () -> chosen().endsWith("term 7"));
  }

  @Test
  void showsRowPerNodeAndReadsEntryFromItsJournal() throws Exception {
    openOnLogs(1440, 900);
    clickRow(0, 0.5);
    await("the first row", () -> chosen().startsWith("n1, index "));
    clickRow(2, 0.5);
    await("the last row", () -> chosen().startsWith("n3, index "));
    clickRow(1, 0.5);
    await("the leader's row", () -> chosen().startsWith("n2, index "));
    assertThat(chosen()).endsWith(", term 2");
    assertThat(follows()).isFalse();

    long index = Long.parseLong(chosen().replaceAll("n2, index (\\d+), term 2", "$1"));
    assertThat(index).isBetween(TERM_2, LAST);
    await(
        "the question",
        () ->
            cluster.asked().stream()
                .anyMatch(c -> c instanceof InspectLog(NodeId node, _, _) && node.equals(N2)));
    cluster.tell(
        new Fact.LogEntries(
            N2, List.of(new LogEntry(index, 2, "Command", 123, "put k7, 64 bytes"))));
    await("its words", () -> textOf("log-entry-summary").equals("put k7, 64 bytes"));
    assertThat(textOf("log-entry-facts")).startsWith("term 2 · Command · 123 bytes · committed");
    assertThat(textOf("log-entry-others")).contains("n3: = same term 2");
    shot("logs-entry-en-light-1440x900");
  }

  @Test
  void findsAndDescribesNextDifference() throws Exception {
    openOnLogs(1440, 900);
    assertThat(textOf("log-sentence"))
        .startsWith("One range differs from the log of n2, leader of term 2");
    click("log-difference");

    await("the first entry that differs", () -> chosen().equals("n1, index 5000051, term 1"));
    assertThat(textOf("log-entry-others")).contains("n2: ≠ term 2, a different entry");
    assertThat(follows()).isFalse();
    shot("logs-difference-en-light-1440x900");
  }

  @Test
  void keysSelectMoveZoomAndFollow() throws Exception {
    openOnLogs(1440, 900);
    focus("log-canvas");
    press(KeyCode.DOWN);
    press(KeyCode.LEFT);
    await("an entry", () -> chosen().matches("n\\d, index \\d+, term \\d"));
    assertThat(follows()).isFalse();
    press(KeyCode.END);
    await("the end", this::follows);
    press(KeyCode.HOME);
    await("the beginning", () -> !follows());

    clickRow(1, 0.5);
    await("an entry near the beginning", () -> chosen().endsWith(", term 1"));
    assertThat(index()).isLessThan(40);
    String before = chosen();
    press(KeyCode.RIGHT);
    await("the next entry", () -> !chosen().equals(before));
    press(KeyCode.MINUS);
    press(KeyCode.UP);
    await("the row above", () -> chosen().startsWith("n1, "));
  }

  private long index() {
    return Long.parseLong(chosen().replaceAll(".*index (\\d+).*", "$1"));
  }

  @Test
  void jumpsToIndexAndFitsMillionsOfEntries() throws Exception {
    openOnLogs(1440, 900);
    focus("log-index");
    type("25000000x");
    for (String hint : List.of("Enter a whole number", "Index 25,000,000 was not found")) {
      press(KeyCode.ENTER);
      await(hint, () -> isThere("log-index-hint") && textOf("log-index-hint").startsWith(hint));
      press(KeyCode.BACK_SPACE);
    }
    press(KeyCode.ENTER);
    await("the index", () -> chosen().contains("index 2500000, term 1"));
    assertThat(focused()).isEqualTo("log-canvas");

    click("log-whole");
    clickRow(1, 0.98);
    await("near the end", () -> index() > 4_700_000);
    assertThat(index()).isLessThanOrEqualTo(LAST + 1);
    shot("logs-whole-en-light-1440x900");
    click("log-cells");
    clickRow(1, 0.5);
    await("single entries near it", () -> index() > 4_600_000);
  }

  @Test
  void hidesIndexHintWhenLanguageChanges() throws Exception {
    openOnLogs(1440, 900);
    focus("log-index");
    type("x");
    press(KeyCode.ENTER);
    await("the hint", () -> isThere("log-index-hint"));

    language(Language.CHINESE);
    await("no hint", () -> !isThere("log-index-hint"));
    assertThat(isThere("log-index")).isTrue();
  }

  /** A replay can go back to before the selected node was added. */
  @Test
  void selectsInLeadersRowIfSelectedNodeHasNone() throws Exception {
    openOnLogs(1440, 900);
    selectNode(NodeId.of(6));
    awaitFrames();
    assertThat(isThere("log-compact")).isFalse();
    focus("log-index");
    type("7");
    press(KeyCode.ENTER);
    await("the typed index", () -> chosen().contains("n2") && index() == 7);

    selectNode(NodeId.of(6));
    press(KeyCode.RIGHT);
    await("an entry", () -> chosen().contains("n2") && chosen().contains("term 1"));
  }

  @Test
  void frozenDisplayDescribesEntryAsItWas() throws Exception {
    openOnLogs(1440, 900);
    await("the last entry", () -> state().logOf(N3).commitIndex() == LAST - 2);
    selectNode(N2);
    click("freeze-display");
    await("the frozen display", () -> !console().display().isLive());
    cluster.tell(new Fact.NodeLevels(N2, 2, N2, LAST, LAST, LAST));
    shape(N3, LAST, new TermRun(1, 1), new TermRun(TERM_2, 2), new TermRun(LAST, 3));

    focus("log-index");
    type(Long.toString(LAST));
    press(KeyCode.ENTER);
    cluster.tell(new Fact.LogEntries(N2, List.of(new LogEntry(LAST, 2, "Command", 9, "put k7"))));

    await("the content", () -> textOf("log-entry-summary").equals("put k7"));
    assertThat(textOf("log-entry-facts")).endsWith("not committed, according to this node");
    assertThat(textOf("log-entry-others")).contains("n3: = same term 2");
  }

  private void selectNode(NodeId node) throws Exception {
    onFx(() -> {
      console().display().selectedProperty().set(node);
      return null;
    });
  }

  @Test
  void buttonOfCurrentZoomLevelIsDisabled() throws Exception {
    openOnLogs(1440, 900);
    await("single entries", () -> find("log-cells").isDisabled());

    click("log-whole");

    await("the whole log", () -> find("log-whole").isDisabled() && !find("log-cells").isDisabled());
    assertThat(focused()).isEqualTo("log-canvas");
  }

  @Test
  void tabKeyReachesEveryControl() throws Exception {
    openOnLogs(1440, 900);
    focus("log-canvas");
    press(KeyCode.MINUS); // Between the two zoom levels, both of their buttons are enabled.
    focus("log-difference");
    for (String next :
        List.of(
            "log-canvas",
            "log-cells",
            "log-whole",
            "log-index",
            "log-follow",
            "open-entry",
            "open-indices",
            "open-votes")) {
      press(KeyCode.TAB);
      await(next, () -> focused().equals(next));
    }
  }

  @Test
  void paletteOpensLogsPanel() throws Exception {
    openOnLogs(1440, 900);
    click("show-cluster");
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("log");
    press(KeyCode.ENTER);

    await("the logs", () -> isThere("log-canvas"));
    assertThat(console().window().layout().selectedPanels())
        .containsEntry("centre", "data")
        .containsEntry("data", "log");
  }

  @Test
  void showsVotesOfLastElection() throws Exception {
    openOnLogs(1440, 900);

    click("open-votes");
    await(
        "the votes",
        () -> isThere("log-round-0-0") && textOf("log-round-0-0").startsWith("n2 requests votes"));
    assertThat(textOf("log-round-0-0")).isEqualTo("n2 requests votes, term 2: 3 granted, 2 needed");
    assertThat(textOf("log-round-0-1")).isEqualTo("✓ n1 n2 n3");
    assertThat(textOf("log-round-0-2")).isEqualTo("elected");
    assertThat(isThere("log-split-vote")).isFalse();
  }

  @Test
  void flagsSplitVoteUntilLaterTermElectsLeader() throws Exception {
    openOnLogs(1440, 900);
    // The election changes the sentence above this button, which could move it from under the
    // click.
    click("open-votes");
    cluster.tell(new Fact.RoleChanged(N2, Role.CANDIDATE, 3));
    cluster.tell(new Fact.RoleChanged(N3, Role.CANDIDATE, 3));
    ask(N2, N3);
    ask(N3, N2);
    await("the split vote", () -> isThere("log-split-vote"));
    assertThat(textOf("log-split-vote")).startsWith("Split vote in term 3: none of the candidates");
    assertThat(find("log-split-vote").getPseudoClassStates())
        .contains(PseudoClass.getPseudoClass("troubled"));

    cluster.tell(new Fact.RoleChanged(N2, Role.CANDIDATE, 4));
    cluster.tell(new Fact.RoleChanged(N3, Role.FOLLOWER, 4));
    cluster.tell(new Fact.MessageSent(N2, N3, MessageKind.VOTE, 4));
    cluster.tell(new Fact.MessageAnswered(N2, N3, MessageKind.VOTE, 4, true));
    cluster.tell(new Fact.RoleChanged(N2, Role.LEADER, 4));
    cluster.tell(new Fact.LeaderElected(N2, 4));
    await("history", () -> textOf("log-split-vote").startsWith("Term 3 had a split vote"));
    assertThat(find("log-split-vote").getPseudoClassStates())
        .doesNotContain(PseudoClass.getPseudoClass("troubled"));
  }

  private void ask(NodeId candidate, NodeId voter) {
    for (NodeId to : List.of(N1, voter)) {
      cluster.tell(new Fact.MessageSent(candidate, to, MessageKind.VOTE, 3));
    }
    cluster.tell(new Fact.MessageAnswered(candidate, voter, MessageKind.VOTE, 3, false));
    cluster.tell(new Fact.MessageUnanswered(candidate, N1, MessageKind.VOTE, 3));
  }

  @Test
  void showsEmptyStateWithoutData() throws Exception {
    cluster = new ScriptedCluster(3, false);
    open(cluster, 1440, 900);
    await("the deck", () -> isThere("show-data"));
    click("show-data");
    click("show-log");

    await("nothing to compare", () -> textOf("log-sentence").startsWith("No logs to compare"));
    click("open-votes");
    assertThat(textOf("log-no-votes")).isEqualTo("No node has requested votes yet.");
    click("open-entry");
    assertThat(textOf("log-entry-facts")).startsWith("Select a cell");
    assertThat(find("log-difference").isDisabled()).isTrue();
    click("open-indices");
    assertThat(textOf("log-node-0-1")).as("the term of n1").isEqualTo("?");
    assertThat(textOf("log-node-2-6")).as("the last index of n3").isEqualTo("?");
    shot("logs-empty-en-light-1440x900");
  }

  @Test
  void shortWindowShowsAllRowsAndScrollsToDetails() throws Exception {
    openOnLogs(1000, 700);
    assertThat(isInside(find("log-canvas"))).isTrue();
    language(Language.CHINESE);
    click("open-votes");
    await("in Chinese", () -> textOf("log-sentence").contains("领导者"));
    assertThat(textOf("log-round-0-0")).isEqualTo("n2 请求投票，任期 2：已得 3，需要 2");
    await("the details", () -> isInside(find("log-round")));
    shot("logs-zh-light-1000x700");
  }
}
