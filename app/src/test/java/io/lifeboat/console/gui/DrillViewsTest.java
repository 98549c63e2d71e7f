package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.ActOnAlarm;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.PlayedCluster;
import io.lifeboat.console.application.training.drill.PlayedSession;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.pages.drills.DrillFrame;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import io.lifeboat.console.ui.pages.drills.DrillPanel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A drill by clicks, from the list to the debrief, on a cluster that is played. */
class DrillViewsTest extends GuiTest {
  private final AtomicLong nanos = new AtomicLong(1);
  private final PlayedCluster cluster = new PlayedCluster(() -> nanos.get() / 1_000);
  private final List<String> opened = new ArrayList<>();
  private final I18n i18n = new I18n(Language.ENGLISH);
  private DrillController drills;
  private DrillPane pane;
  private DrillSession session;
  private @Nullable Drill replacement;

  private void openPane(int width, int height) throws Exception {
    drills =
        DrillController.of(
            (drill, seed) -> {
              opened.add(drill.id() + " " + seed);
              session =
                  PlayedSession.withBriefing(
                      cluster, replacement == null ? drill : replacement, seed, nanos::get);
              drills.attach(session);
              cluster.start();
            },
            new DrillFiles(folder.resolve("own")),
            new DrillHistory(folder.resolve("drills.jsonl")),
            FxThread::later);
    openAlone(
        () -> {
          pane = new DrillPane(drills, i18n, new Appearance(Theme.LIGHT, 1));
          return pane;
        },
        width,
        height);
  }

  @AfterEach
  void closeSession() {
    if (session != null) {
      session.close();
    }
  }

  /** As the window does it, several times a second. */
  private void until(String what, BooleanSupplier condition) {
    await(
        what,
        () -> {
          pane.show();
          return condition.getAsBoolean();
        });
  }

  private void pass(long ms) {
    nanos.addAndGet(ms * 1_000_000);
    cluster.beat();
  }

  private void chooseFirst() {
    until("the drills", () -> isThere("drill-offer-the-leader-dies"));
    click("drill-next");
    until("the drill", () -> isThere("drill-title"));
  }

  private void begin() {
    chooseFirst();
    until("the briefing", () -> isThere("drill-begin"));
    click("drill-begin");
    until("it prepares", () -> session.status().phase() == DrillStatus.Phase.PREPARING);
    pass(2_000);
    until("it runs", () -> isThere("drill-task-serve"));
  }

  private void breakIt() {
    pass(6_100);
    until("the leader is killed", () -> cluster.asked().contains(new KillNode(NodeId.of(1), 0)));
    pass(1_100);
    until("the first cue", () -> isThere("drill-task-acknowledge"));
    pass(2_000);
    until("the second cue", () -> isThere("drill-task-diagnose"));
  }

  @Test
  void typedNameCountsWhenDrillBegins() throws Exception {
    openPane(900, 800);
    drills.useName(null, name -> {});
    chooseFirst();
    until("the briefing", () -> isThere("drill-begin") && find("drill-begin").isFocused());
    click("drill-ask-name");
    type("Ada");
    until("its button", () -> !find("drill-use-name").isDisabled());
    press(KeyCode.TAB);
    assertThat(onFx(drills::needsName)).as("No name can still be chosen").isTrue();

    click("drill-begin");

    until("it prepares", () -> session.status().phase() == DrillStatus.Phase.PREPARING);
    assertThat(onFx(drills::recordedName)).isEqualTo("Ada");
  }

  @Test
  void clicksThroughDrillFromListToDebrief() throws Exception {
    replacement =
        DrillParser.parse(
            "with a model answer",
            BuiltInDrills.load("the-leader-dies")
                .text()
                .replaceFirst("\\{", "{\"solution\": [\"lifeboat do start n1\"],"));
    openPane(900, 800);
    begin();
    assertThat(textOf("drill-title")).isEqualTo("Respond to your first alarm");
    breakIt();
    cluster.submit(new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));
    until("it is acknowledged", () -> textOf("drill-stage-acknowledge").startsWith("✓"));

    reveal("drill-hint-diagnose");
    click("drill-hint-diagnose");
    assertThat(isThere("drill-hint-diagnose")).isFalse();
    click("drill-hint-diagnose-confirm");
    until("the hint", () -> words(find("drill-task-diagnose")).contains("What was its role"));

    assertThat(find("drill-say").isDisabled()).isTrue();
    choose(MalfunctionKind.NODE_KILLED);
    reveal("drill-say");
    assertThat(find("drill-say").isDisabled()).isTrue();
    click("drill-node-n1");
    click("drill-say");
    until("the diagnosis", () -> textOf("drill-diagnosis-note").contains("✓ Correct"));
    until("the last task", () -> isThere("drill-task-restore"));
    assertThat(textOf("drill-missing-restore")).startsWith("Not yet: n1 ");
    assertThat(find("drill-checklist-data").getAccessibleText()).contains("(not checked)");
    assertThat(find("drill-checklist-cause").getAccessibleText()).contains("(met)");
    shot("drill-panel");
    cluster.submit(new StartNode(NodeId.of(1)));
    pass(1_500);
    pass(1_500);
    until("the debrief", () -> isThere("debrief-total"));
    shot("drill-debrief");
    assertThat(textOf("debrief-total")).isEqualTo("67 of 70 points (95 %)");
    assertThat(textOf("debrief-verdict")).isEqualTo("Passed. The pass mark is 70 %.");
    assertThat(textOf("debrief-end"))
        .startsWith("The whole checklist holds. Your last step was “Start n");
    assertThat(words(find("debrief-lessons")))
        .contains("Cost 3 points", "Well done", "The rule behind it");
    assertThat(textOf("debrief-rule")).startsWith("When followers have heard nothing");
    assertThat(textOf("harm-0")).isEqualTo("Time when no node could fail");
    assertThat(isThere("debrief-clients")).isTrue();
    click("show-debrief-timeline");
    awaitFrames();
    assertThat(find("debrief-picture").getAccessibleText())
        .contains("the leader’s process has died (n1)");
    click("show-debrief-score");
    assertThat(words(find("debrief-score"))).contains("Hints for task ").contains("-3");
    assertThat(find("debrief-checklist-margin").getAccessibleText()).contains("(met)");
    click("show-debrief-commands");
    shot("drill-debrief-commands");
    assertThat(onFx(() -> ((TextArea) find("debrief-solution")).getText()))
        .as("All of it can be pasted")
        .isEqualTo("lifeboat do start n1");
    click("show-debrief-timeline");
    assertThat(words(find("debrief-effects"))).contains("Start n1: was allowed.");

    assertThat(find("debrief-other").isDisabled()).isTrue();

    until("the next drill", () -> !find("debrief-next").isDisabled());
    assertThat(find("debrief-next").getAccessibleHelp())
        .isEqualTo("Look beyond the process status");

    click("drill-page-catalogue");
    until("the lesson", () -> isThere("learnt-debrief-the-leader-dies"));
    assertThat(textOf("drill-next-title")).isEqualTo("Look beyond the process status");
    assertThat(find("drill-offer-the-leader-dies").getAccessibleHelp())
        .isEqualTo("passed later, or with a hint or pause");
    shot("drill-catalogue");
    click("drill-offer-the-leader-dies");
    assertThat(textOf("drill-facts")).endsWith("best 95 %");

    // Nothing was recorded, but the last debrief is still known.
    click("attempt-debrief-0");
    until("the debrief again", () -> isThere("debrief-date"));
  }

  /** Chooses any kind, also one that this drill's seed does not offer. */
  private void choose(MalfunctionKind kind) throws Exception {
    focus("drill-kind");
    press(KeyCode.DOWN);
    onFx(() -> {
      ListView<MalfunctionKind> list = openKinds().orElseThrow();
      list.getItems().setAll(List.of(kind));
      list.getSelectionModel().selectFirst();
      return null;
    });
    press(KeyCode.ENTER);
    assertThat(typedKind()).isEqualTo(i18n.text(kind.label()));
  }

  @SuppressWarnings("unchecked")
  private static Optional<ListView<MalfunctionKind>> openKinds() {
    return Window.getWindows().stream()
        .flatMap(window -> Stream.ofNullable(window.getScene().lookup("#drill-kinds")))
        .map(list -> (ListView<MalfunctionKind>) list)
        .findFirst();
  }

  private String typedKind() throws Exception {
    return onFx(() -> ((TextField) find("drill-kind")).getText());
  }

  private List<MalfunctionKind> listedKinds() throws Exception {
    return onFx(() -> List.copyOf(openKinds().orElseThrow().getItems()));
  }

  @Test
  void diagnosisIsSearchedAndSubmittedByKeyboard() throws Exception {
    openPane(420, 800);
    begin();
    breakIt();
    assertThat(onFx(() -> find("drill-kind").isFocused())).as("A still acknowledges").isFalse();
    focus("drill-kind");
    press(KeyCode.DOWN);
    assertThat(listedKinds()).hasSizeGreaterThan(2);
    shot("drill-kinds-all");

    type("zebra");
    press(KeyCode.ENTER);
    assertThat(listedKinds()).isEmpty();
    press(KeyCode.ESCAPE);
    assertThat(onFx(() -> openKinds().isPresent())).isFalse();
    assertThat(typedKind()).isEmpty();

    type("kill");
    assertThat(listedKinds()).contains(MalfunctionKind.NODE_KILLED);
    press(KeyCode.ESCAPE);

    type("node-killed");
    assertThat(listedKinds()).containsExactly(MalfunctionKind.NODE_KILLED);
    press(KeyCode.ESCAPE);
    type("DIED proc");
    assertThat(listedKinds()).containsExactly(MalfunctionKind.NODE_KILLED);
    press(KeyCode.DOWN);
    press(KeyCode.ENTER);
    assertThat(typedKind()).isEqualTo("a node’s process has died");
    assertThat(onFx(() -> find("drill-node-n1").isFocused())).isTrue();
    press(KeyCode.SPACE);
    for (int i = 0; i < 3; i++) {
      press(KeyCode.TAB);
    }
    press(KeyCode.SPACE);

    until("the diagnosis", () -> textOf("drill-diagnosis-note").contains("✓ Correct"));
    assertThat(typedKind()).isEmpty();
    assertThat(onFx(() -> find("drill-kind").isFocused())).as("A still acknowledges").isFalse();
  }

  @Test
  void diagnosisIsSearchedInChineseAndTabTakesIt() throws Exception {
    openPane(420, 800);
    begin();
    breakIt();
    onFx(() -> {
      i18n.languageProperty().set(Language.CHINESE);
      return null;
    });
    focus("drill-kind");

    type("节点宕机");
    assertThat(listedKinds()).containsExactly(MalfunctionKind.NODE_KILLED);
    shot("drill-kinds-zh");
    press(KeyCode.TAB);
    assertThat(typedKind()).isEqualTo("某个节点的进程宕机");
    click("drill-node-n1");
    assertThat(find("drill-say").isDisabled()).isFalse();

    focus("drill-kind");
    press(KeyCode.SHORTCUT, KeyCode.A);
    type("node's died");
    assertThat(listedKinds()).containsExactly(MalfunctionKind.NODE_KILLED);
    assertThat(find("drill-say").isDisabled()).as("typing drops the choice").isTrue();
  }

  private List<String> selectedAfterRingClicks(int... nodes) throws Exception {
    return onFx(() -> {
      for (int node : nodes) {
        ((DrillPanel) find("drill")).selectNode(NodeId.of(node));
      }
      return Stream.of("n1", "n2", "n3")
          .filter(node -> ((ToggleButton) find("drill-node-" + node)).isSelected())
          .toList();
    });
  }

  @Test
  void nodeThatWasOnlyInspectedIsNotDiagnosed() throws Exception {
    openPane(900, 800);
    begin();
    breakIt();

    selectedAfterRingClicks(3);
    choose(MalfunctionKind.NODE_KILLED);
    assertThat(selectedAfterRingClicks(2)).containsExactly("n2");
    click("drill-say");
    until("the evidence", () -> textOf("drill-diagnosis-note").contains("n2’s process is running"));

    selectedAfterRingClicks(3);
    choose(MalfunctionKind.NODE_FROZEN);
    click("drill-node-n1");
    assertThat(selectedAfterRingClicks()).containsExactly("n1");

    selectedAfterRingClicks(3);
    choose(MalfunctionKind.LINK_CUT);
    assertThat(selectedAfterRingClicks(1, 2)).containsExactly("n1", "n2");

    choose(MalfunctionKind.NODE_KILLED);
    selectedAfterRingClicks(1);
    click("drill-say");
    until("the diagnosis", () -> textOf("drill-diagnosis-note").contains("✓ Correct"));
    assertThat(isThere("drill-diagnoses")).as("the miss that was corrected").isFalse();
  }

  @Test
  void drillWithoutItsFaultOffersAnotherTry() throws Exception {
    openPane(900, 800);
    begin();
    cluster.refuse(KillNode.class);
    pass(6_100);

    until("the offer", () -> isThere("drill-again"));
    assertThat(textOf("drill-state")).endsWith("there is no score.");
    click("drill-again");

    assertThat(opened).hasSize(2);
    assertThat(folder.resolve("drills.jsonl")).doesNotExist();
  }

  @Test
  void givingUpRequiresConfirmationAndShowsDebrief() throws Exception {
    openPane(900, 800);
    begin();
    cluster.submit(new LogbookCommand.Attend("Ann", true));
    cluster.submit(new LogbookCommand.Attend("Ben", true));
    click("drill-finish");
    click("drill-finish-cancel");
    assertThat(isThere("drill-finish-confirm")).isFalse();
    click("drill-finish");
    click("drill-finish-confirm");
    until("the debrief", () -> isThere("debrief-total"));
    assertThat(textOf("debrief-end")).isEqualTo("The drill was ended early.");
    assertThat(textOf("debrief-trainees")).isEqualTo("Team score: Ann, Ben");
    shot("drill-debrief-team");
    click("show-debrief-score");
    assertThat(words(find("debrief-score"))).contains("Not started");
    click("debrief-again");
    assertThat(opened).hasSize(2);
    assertThat(opened.get(0)).isEqualTo(opened.get(1));
  }

  @Test
  void frameSaysThatDrillWaitsForChecklist() throws Exception {
    openPane(900, 800);
    begin();
    breakIt();
    DrillFrame frame = onFx(() -> new DrillFrame(drills, i18n, () -> {}, true));
    cluster.submit(new StartNode(NodeId.of(1)));
    session.diagnose(MalfunctionKind.NODE_KILLED, List.of(NodeId.of(1)));
    until("the last task", () -> isThere("drill-task-restore"));
    pass(1_500);
    pass(1_500);
    until("it is met", () -> textOf("drill-stage-restore").startsWith("✓"));
    assertThat(session.status().outstanding().awaitsChecklist()).isFalse();

    cluster.submit(new KillNode(NodeId.of(3), 0));
    pass(1_500);
    cluster.submit(new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));

    until(
        "the frame says so",
        () -> {
          frame.show();
          return ((Labeled) frame.lookup("#frame-task")).getText().contains("checklist holds");
        });
  }

  @Test
  void hidesMalfunctionUntilDiagnosed() throws Exception {
    openPane(900, 800);
    begin();
    breakIt();
    String all = words(pane);
    assertThat(all).doesNotContain("leader-killed").doesNotContain("the leader’s process has died");
    assertThat(all).doesNotContain("Correct: the leader");
  }

  @Test
  void showsDrillInChinese() throws Exception {
    openPane(900, 800);
    onFx(() -> {
      i18n.languageProperty().set(Language.CHINESE);
      return null;
    });
    begin();
    assertThat(textOf("drill-title")).isEqualTo("处理第一个告警");
    breakIt();
    assertThat(words(pane)).doesNotContain("⟦").contains("出了什么问题？");
  }

  @Test
  void editorAsksBeforeItDiscardsUnsavedChanges() throws Exception {
    openPane(900, 800);
    until("the drills", () -> isThere("drill-offer-the-leader-dies"));
    teach("drill-write");
    until("a drill to start from", () -> !find("drill-open").isDisabled());
    click("drill-open");
    click("drill-open");
    assertThat(isThere("drill-discard-question")).isFalse();
    String opened = onFx(() -> pane.editor().text());
    type("x");

    for (String button : List.of("drill-new", "drill-open")) {
      click(button);
      until("the question", () -> isThere("drill-discard-question"));
      click("drill-discard-cancel");
      assertThat(onFx(() -> pane.editor().text())).isEqualTo("x" + opened);
    }
    onFx(() -> {
      pane.editDraft(opened);
      return null;
    });
    until("the question", () -> isThere("drill-discard-question"));
    click("drill-discard-cancel");
    click("drill-open");
    click("drill-discard-confirm");
    until("the opened drill", () -> pane.editor().text().equals(opened));
  }

  @Test
  void editsValidatesAndSavesDrill() throws Exception {
    openPane(900, 800);
    until("the drills", () -> isThere("drill-offer-the-leader-dies"));
    teach("drill-write");
    until("a drill to start from", () -> !find("drill-open").isDisabled());
    click("drill-open");
    until("no mistake", () -> textOf("drill-verdict").equals("No errors."));
    String text = onFx(() -> pane.editor().text());
    onFx(() -> {
      pane.editor().edit(text.replace("\"basic\"", "\"easy\""));
      return null;
    });
    until("the mistake", () -> textOf("drill-verdict").startsWith("Line 3, column 12: "));
    until("its mark", () -> isThere("drill-mistake-in-3"));
    assertThat(find("drill-save").isDisabled()).isTrue();
    onFx(() -> {
      ((Hyperlink) find("drill-verdict")).fire();
      return null;
    });
    type("x");
    until(
        "what is typed is where the mistake is", () -> pane.editor().text().contains("x\"easy\""));
    onFx(() -> {
      pane.editor().edit(text.replace("\"the-leader-dies\"", "\"mine\""));
      return null;
    });
    click("drill-new");
    until("the question", () -> isThere("drill-discard-question"));
    click("drill-save");
    until("it is saved", () -> textOf("drill-editor-note").equals("Saved as mine.drill.json."));
    until("the question is withdrawn", () -> !isThere("drill-discard-question"));
    assertThat(find("drill-save").isDisabled()).isTrue();
    press(KeyCode.ESCAPE);
    click("drill-page-catalogue");
    until("it is in the list", () -> drills.entries().getLast().drill().id().equals("mine"));
  }

  @Test
  void lowPanelFoldsAllButCurrentTasksAndUnfoldsOnRequest() throws Exception {
    openPane(900, 800);
    begin();
    size(340, 440);
    assertThat(isThere("drill-story")).as("while there is nothing to do").isTrue();
    breakIt();
    cluster.submit(new ActOnAlarm(null, AlarmAct.ACKNOWLEDGE, 0));
    until("the done task as a line", () -> isThere("drill-summary-acknowledge"));
    assertThat(words(find("drill-task-acknowledge"))).isEqualTo("✓ You acknowledged the alarm.\n");
    assertThat(List.of("drill-story", "drill-checklist-margin", "drill-stage-serve"))
        .noneMatch(this::isThere);
    assertThat(textOf("drill-checklist-fold")).isEqualTo("Checklist: 2 of 5 met");

    click("drill-summary-serve");
    until("its points", () -> isThere("drill-stage-serve"));
    focus("drill-briefing");
    press(KeyCode.SPACE);
    until("the story", () -> isThere("drill-story"));
    click("drill-checklist-fold");
    until("the checklist", () -> isThere("drill-checklist-margin"));
  }

  @Test
  void narrowPanelClipsNothing() throws Exception {
    openPane(420, 400);
    begin();
    awaitFrames();
    Point2D form = onFx(() -> find("drill-kind").localToScene(0, 0));
    breakIt();
    awaitFrames();
    assertThat(onFx(() -> find("drill-kind").localToScene(0, 0)))
        .as("new tasks do not move the form")
        .isEqualTo(form);
    assertThat(onFx(() -> isInside(find("drill-say")))).isTrue();
    assertThat(onFx(() -> find("drill-stage-diagnose").localToScene(0, 0).getY()))
        .as("the newest task is visible above it")
        .isBetween(0.0, form.getY());
    for (String id : List.of("drill-task-acknowledge", "drill-task-diagnose", "drill-story")) {
      Node node = find(id);
      assertThat(node.getBoundsInParent().getMaxX()).isLessThanOrEqualTo(420);
    }
  }

  private static String words(Node node) {
    StringBuilder all = new StringBuilder();
    if (node instanceof Labeled labeled && isShown(labeled)) {
      all.append(labeled.getText()).append('\n');
    }
    if (node instanceof TextField field && isShown(field) && field.getText().isEmpty()) {
      all.append(field.getPromptText()).append('\n');
    }
    if (node instanceof Parent parent && isShown(parent)) {
      parent.getChildrenUnmodifiable().forEach(each -> all.append(words(each)));
    }
    return all.toString();
  }
}
