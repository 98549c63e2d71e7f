package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.side.faults.FaultType;
import io.lifeboat.console.ui.side.faults.Preset;
import java.util.List;
import java.util.Set;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The panel of faults: set up, preview, inject, revert; with the mouse and by keyboard alone. */
class FaultsPanelTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private ScriptedCluster cluster;

  @BeforeEach
  void openThePanelOfFaults() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    click("show-faults");
    await("the panel", () -> isThere("fault-form"));
  }

  @Test
  void selectsPreviewsAndInjectsDelay() throws Exception {
    chooseFault("Delay messages");
    await(
        "what is missing",
        () -> textOf("fault-preview").equals("Select the nodes whose links are affected."));
    assertThat(find("inject").isDisabled()).isTrue();

    awaitFrames();
    Point2D direction = onFx(() -> at("direction", 0, 0));
    click("links-of-n2");
    await("the action by name", () -> textOf("inject").equals("Delay links of n2"));
    awaitFrames();
    assertThat(onFx(() -> at("direction", 0, 0))).as("no field moves").isEqualTo(direction);
    await("its preview", () -> textOf("fault-preview").contains("200 ms ± 50 ms delay"));
    number("number-delayMs", "450");
    await("the preview follows", () -> textOf("fault-preview").contains("450 ms ± 50 ms delay"));
    reveal("kind-append");
    click("kind-append");
    click("kind-heartbeat");
    choose("partition-duration", "after 10 s");
    shot("delay-en-light-1440x900");
    await(
        "automatic revert",
        () -> textOf("fault-preview").contains("reverts automatically in 10 s"));
    click("inject");

    Set<Link> links =
        LinkShapes.between(List.of(N2), List.of(N1, N3, NodeId.of(4), NodeId.of(5), NodeId.CLIENT));
    assertThat(cluster.asked())
        .containsExactly(
            new DisturbLinks(
                links,
                Set.of(MessageKind.APPEND, MessageKind.HEARTBEAT),
                LinkEffect.NONE.withDelay(450, 50, DelayShape.UNIFORM),
                10_000));
  }

  @Test
  void longPreviewLeavesNodesInSightAndListHasNoMargin() throws Exception {
    size(1280, 640);
    chooseFault("Cut links");
    click("links-of-n2");
    await("the preview", () -> textOf("fault-preview").contains("would start an election"));
    awaitFrames();

    assertThat(onFx(() -> at("links-with-n2", 0, 1).getY()))
        .isLessThan(onFx(() -> find("fault-preview").localToScreen(0, 0).getY()));

    chooseFault("Kill");
    click("target-role");
    Node list = onFx(() -> Window.getWindows().getLast().getScene().lookup(".context-menu"));
    assertThat(onFx(list::getBoundsInLocal)).isEqualTo(onFx(list::getLayoutBounds));
    press(KeyCode.ESCAPE);
  }

  @Test
  void previewGrowsWithItsText() throws Exception {
    cluster.submit(new KillNode(N1, 0));
    awaitLeader(N2);
    type(".");
    click("target-n1");
    await("the refusal", () -> textOf("fault-preview").contains("not running"));
    awaitFrames();

    choose("target-role", "the leader");

    await("the preview", () -> textOf("fault-preview").startsWith("Kills n2"));
    await("its last line", () -> at("fault-preview", 0, 1).getY() < at("inject", 0, 0).getY());
  }

  @Test
  void clickOnNodeShowsItsFactsAndKeepsTheForm() {
    chooseFault("Lose messages");

    click("node-n2");

    await("the node", () -> isThere("action-kill") && textOf("action-kill").equals("Kill n2"));
    click("show-faults");
    await("the form", () -> isThere("number-lossPercent"));
  }

  @Test
  void longNameOfFaultIsNotCut() throws Exception {
    size(1280, 640);
    chooseFault("Intercept the next message");
    press(KeyCode.SHORTCUT, KeyCode.EQUALS);

    awaitFrames();

    assertThat(onFx(() -> Clipping.in(stage().getScene())))
        .noneMatch(finding -> finding.contains("fault-type"));
  }

  @Test
  void lowWindowKeepsTheShareOfLossInSight() throws Exception {
    size(1280, 640);
    chooseFault("Lose messages");
    click("links-of-n1");

    await("the preview", () -> textOf("fault-preview").contains("20 % lost"));
    awaitFrames();
    await(
        "the field above it",
        () -> at("number-lossPercent", 0, 1).getY() < at("fault-preview", 0, 0).getY());
  }

  @Test
  void typedRateIsAppliedByAClickElsewhereAndEscapeCloses() {
    click("show-degradation");
    click("open-usual-load");
    number("workload-rate-field", "200");

    click("tolerance-title");

    await("the command", () -> !cluster.asked().isEmpty());
    assertThat(cluster.asked())
        .map(command -> ((SetWorkload) command).settings().operationsPerSecond())
        .containsOnly(200);
    click("workload-rate-field");
    press(KeyCode.ESCAPE);
    await("the switches", () -> !isThere("workload"));
  }

  @Test
  void loadTakesOnlyWholeRates() {
    click("show-degradation");
    click("open-usual-load");
    for (String mistake : List.of("1,5", "5001")) {
      number("workload-rate-field", mistake);
      press(KeyCode.ENTER);
      await("the range", () -> isThere("workload-rate-field-hint"));
    }
    assertThat(textOf("workload-rate-field-hint")).endsWith("from 1 to 5,000.");
    assertThat(cluster.asked()).isEmpty();

    number("workload-rate-field", "1,500");
    press(KeyCode.ENTER);
    assertThat(cluster.asked())
        .map(command -> ((SetWorkload) command).settings().operationsPerSecond())
        .containsOnly(1_500);
    assertThat(isThere("workload-rate-field-hint")).isFalse();
  }

  @Test
  void outOfRangeNumberShowsValidRange() {
    chooseFault("Lose messages");
    click("links-of-n1");
    number("number-lossPercent", "120");

    await(
        "what is wrong",
        () -> textOf("fault-preview").equals("Loss: enter a number from 0 to 100."));
    assertThat(find("inject").isDisabled()).isTrue();
    number("number-lossPercent", "12,5");
    await("possible", () -> !find("inject").isDisabled());
  }

  @Test
  void resolvesRoleAndShowsMatchingNodes() {
    choose("target-role", "a minority");
    await("who that is", () -> textOf("inject").matches("Kill n\\d and n\\d"));
    String said = textOf("inject");
    click("inject");

    await("both", () -> cluster.asked().size() == 2);
    assertThat(cluster.asked())
        .containsExactly(
            new KillNode(new NodeId(said.substring(5, 7)), 0),
            new KillNode(new NodeId(said.substring(12, 14)), 0));
  }

  @Test
  void listHasEveryFaultAndNarrowsByNameOrFamily() throws Exception {
    click("fault-type");
    ListView<?> list = (ListView<?>) find("fault-list");
    assertThat(onFx(() -> list.getItems().size()))
        .isEqualTo(FaultType.ALL.size() + Preset.values().length);
    shot("faults-list");

    type("shapes");
    await("the shapes", () -> list.getItems().size() == Preset.values().length);
    type("zz");
    await("nothing", () -> list.getItems().isEmpty());
    press(KeyCode.ENTER);

    assertThat(textOf("fault-type")).isEqualTo("Fault: Kill");
    assertThat(cluster.asked()).isEmpty();
  }

  @Test
  void presetFillsForm() {
    chooseFault(console().i18n().text(Preset.ISOLATE_LEADER.message()));
    await("its button", () -> textOf("inject").equals("Isolate n1"));
    assertThat(cluster.asked()).isEmpty();
    click("inject");

    assertThat(cluster.asked()).containsExactly(new IsolateNode(N1, 0));
  }

  @Test
  void formAimsAtLiveLeaderWhileDisplayIsFrozen() throws Exception {
    choose("target-role", "the leader");
    await("the first leader", () -> textOf("inject").equals("Kill n1"));
    click("freeze-display");

    cluster.elect(N2);
    awaitLeader(N2);

    assertThat(onFx(() -> textOf("inject"))).isEqualTo("Kill n2");
  }

  @Test
  void partitionsTwoGroups() {
    chooseFault("Partition");
    click("group-A-n1");
    assertThat(find("inject").isDisabled()).isTrue();
    click("group-B-n2");
    click("group-B-n3");
    click("inject");

    await("the partition", () -> !cluster.asked().isEmpty());
    assertThat(cluster.asked()).containsExactly(new PartitionNodes(Set.of(N1), Set.of(N2, N3), 0));
  }

  @Test
  void buttonShowsLongNameOfFaultWhole() throws Exception {
    closeWindow();
    open(new ScriptedCluster(9, true), 1280, 640);
    awaitLeader(N1);
    click("show-faults");
    chooseFault("Partition");
    for (int node = 1; node <= 9; node++) {
      String id = (node < 5 ? "group-A-n" : "group-B-n") + node;
      reveal(id);
      click(id);
    }

    await("the name", () -> textOf("inject").contains("n9"));
    shot("inject-long");
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }

  @Test
  void ledgerShowsAndRevertsSingleFault() {
    cluster.submit(new KillNode(N2, 0));
    cluster.submit(new PartitionNodes(Set.of(N1), Set.of(N3), 0));
    await("how many", () -> textOf("faults-active").equals("Active · 2"));
    click("faults-active");
    await("the ledger", () -> isThere("fault-f2"));
    cluster.calm(2);
    await("the alarm that moves all below its banner", () -> isThere("alarm-banner"));
    click("revert-f2");

    await("reverted", () -> cluster.asked().contains(new RevertFault("f2")));
    click("heal-reason");
    type("end of class");
    click("ledger-heal-all");
    await("healed", () -> cluster.asked().contains(new HealAll("end of class")));
    await("unlocked by itself", () -> cluster.asked().contains(new RearmFaults()));
    await("nothing is locked", () -> !isThere("ledger-locked") && !state().areFaultsLocked());
  }

  @Test
  void injectsFaultUsingOnlyKeyboard() throws Exception {
    click("quick-custom");
    await("the search", () -> find("fault-search").isFocused());
    type("isolate");
    press(KeyCode.DOWN);
    press(KeyCode.UP);
    press(KeyCode.ENTER);
    await(
        "its fields",
        () -> textOf("fault-type").startsWith("Fault: Isolate") && isThere("target-n4"));
    onFx(() -> {
      find("target-n4").requestFocus();
      return null;
    });
    press(KeyCode.SPACE);
    await("the button", () -> textOf("inject").equals("Isolate n4"));
    for (int i = 0; i < 12 && !find("inject").isFocused(); i++) {
      press(KeyCode.TAB);
    }
    assertThat(find("inject").isFocused()).isTrue();
    press(KeyCode.SPACE);

    await("isolated", () -> cluster.asked().contains(new IsolateNode(NodeId.of(4), 0)));
  }

  private void number(String id, String text) {
    click(id);
    press(KeyCode.SHORTCUT, KeyCode.A);
    type(text);
    await("typed " + text, () -> ((TextField) find(id)).getText().equals(text));
  }

  /** Chooses by the name that is shown. */
  private void choose(String id, String name) {
    await("a choice " + id, () -> isThere(id));
    try {
      onFx(() -> {
        select((ChoiceBox<?>) find(id), name);
        return null;
      });
    } catch (Exception e) {
      throw new AssertionError(name + " in " + id, e);
    }
  }

  private static <T> void select(ChoiceBox<T> box, String name) {
    for (T item : box.getItems()) {
      if (box.getConverter().toString(item).equals(name)) {
        box.setValue(item);
        return;
      }
    }
    throw new AssertionError("no " + name);
  }
}
