package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.VerifyBackup;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.text.Language;
import java.util.Collections;
import java.util.List;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real window on a scripted cluster: what is clicked and typed, what is asked and seen. */
class ConsoleWindowTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private ScriptedCluster cluster;

  @BeforeEach
  void openOnAHealthyCluster() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    await("a card for each node", () -> isThere("node-n5"));
  }

  @Test
  void killingLeaderFromFaceplateShowsNewLeader() {
    press(KeyCode.DIGIT1);
    await("the leader's faceplate", () -> textOf("face-role").equals("Leader"));

    click("action-kill");

    await("the killed node", () -> describe("n1").contains("Killed"));
    await("the new leader", () -> describe("n2").contains("Leader"));
    assertThat(cluster.asked()).containsExactly(new KillNode(N1, 0));
    await("the command's outcome", () -> textOf("last-command").equals("Kill n1: done"));
  }

  @Test
  void footerShortensLongFailureAtEndOfClause() throws Exception {
    var backups = Collections.nCopies(12, "20261230-235318-i8934");
    Outcome failure =
        new Outcome.Fail(FailReason.BAD_ARGUMENT, Explanation.NO_SUCH_BACKUP.of("old", backups));
    CommandId id = new CommandId("c99");
    cluster.tell(new Fact.CommandRequested(id, new VerifyBackup("old"), Actor.OPERATOR, null), id);
    cluster.tell(new Fact.CommandCompleted(id, failure), id);

    await("the cause", () -> textOf("last-command").endsWith("there is no backup old …"));
    assertThat(onFx(() -> find("last-command").getAccessibleText())).endsWith(backups.getLast());
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }

  @Test
  void footerKeepsOutcomeOfCommandWhoseNameDoesNotFit() throws Exception {
    CommandId id = new CommandId("c99");
    VerifyBackup verify = new VerifyBackup("W".repeat(200));
    cluster.tell(new Fact.CommandRequested(id, verify, Actor.OPERATOR, null), id);
    cluster.tell(new Fact.CommandCompleted(id, Outcome.Ok.PLAIN), id);

    await("the outcome", () -> textOf("last-command").endsWith("done"));
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    assertThat(onFx(() -> ((Text) find("last-command").lookup(".text")).getText()))
        .contains("...")
        .endsWith("done");
  }

  @Test
  void actionShowsPreviewOrDisabledReason() {
    press(KeyCode.DIGIT1);
    await("the leader's faceplate", () -> textOf("face-role").equals("Leader"));
    hover("action-kill");
    await("a preview", () -> textOf("face-preview").startsWith("Kills n1, the leader."));

    assertThat(find("action-start").isDisabled()).isTrue();
    hover("action-start");
    await("a reason", () -> textOf("face-preview").equals("n1 is already running."));

    hover("node-n3");
    await("no preview", () -> !isThere("face-preview"));
  }

  @Test
  void switchesLanguageWithoutRestart() {
    click("language");
    await("Chinese words", () -> describe("n1").startsWith("n1  领导者"));
    assertThat(textOf("overview-caption")).contains("每秒");
    assertThat(console().i18n().language()).isEqualTo(Language.CHINESE);

    click("language");
    await("English words", () -> describe("n1").startsWith("n1  Leader"));
  }

  @Test
  void singleKeyFaultsRequirePresentationMode() {
    press(KeyCode.DIGIT2);
    press(KeyCode.K);
    await("why not", () -> textOf("message").contains("works only in presentation mode"));
    assertThat(cluster.asked()).isEmpty();

    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the presentation mode", () -> console().display().presentingProperty().get());
    press(KeyCode.K);

    await("the killed node", () -> describe("n2").contains("Killed"));
    assertThat(cluster.asked()).containsExactly(new KillNode(N2, 0));
  }

  @Test
  void enterInUntouchedPaletteInjectsNoFault() {
    press(KeyCode.DIGIT2);
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    press(KeyCode.ENTER);
    await("the primer", () -> isThere("primer"));
    assertThat(cluster.asked()).isEmpty();

    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette again", () -> isThere("palette-field"));
    type("kill n2");
    press(KeyCode.ENTER);
    await("the killed node", () -> cluster.asked().contains(new KillNode(N2, 0)));
  }

  @Test
  void frozenBandDoesNotReportLaterHealing() throws Exception {
    cluster.submit(new KillNode(N2, 0));
    await("the fault", () -> describe("n2").contains("Killed"));
    click("freeze-display");
    cluster.calm(2);
    await("a later moment", () -> console().display().lagMicros() > 0);
    String frozen = onFx(() -> textOf("headline"));

    click("heal-all");

    await("the progress", () -> textOf("message").matches("(Healing|Back to normal).*"));
    awaitFrames();
    assertThat(onFx(() -> textOf("headline"))).isEqualTo(frozen);
  }

  @Test
  void paletteResolvesCurrentLeader() {
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("kill leader");
    press(KeyCode.ENTER);

    await("the killed leader", () -> cluster.asked().contains(new KillNode(NodeId.of(1), 0)));
  }

  @Test
  void panelNameInPaletteShowsPanelInMainWindow() throws Exception {
    assertThat(isThere("show-hosts")).as("in the rail while unused").isFalse();
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("hosts");
    press(KeyCode.ENTER);

    await("its page", () -> isThere("hosts-turn-on"));
    await("its place in the rail", () -> isThere("show-hosts"));
  }

  @Test
  void detachedPanelStartsWithoutFocusedButton() throws Exception {
    openByPalette("Hosts");
    click("detach-page");

    Scene apart =
        onFx(() ->
            Window.getWindows().stream()
                .filter(window -> window instanceof Stage && !window.equals(stage()))
                .findFirst()
                .orElseThrow()
                .getScene());
    awaitFrames();
    assertThat(onFx(apart::getFocusOwner)).isSameAs(apart.getRoot());
  }

  @Test
  void paletteIgnoresInputMethodDigits() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    compose("ting", "");
    press(KeyCode.ENTER);
    assertThat(isThere("palette")).as("Enter belongs to the input method").isTrue();
    type("1");
    assertThat(typedInPalette()).doesNotContain("1");
    compose("", "停");
    onFx(() -> {
      Node field = find("palette-field");
      javafx.event.Event.fireEvent(
          field,
          new javafx.scene.input.KeyEvent(
              javafx.scene.input.KeyEvent.KEY_TYPED,
              "1",
              "1",
              KeyCode.UNDEFINED,
              false,
              false,
              false,
              false));
      return null;
    });
    assertThat(typedInPalette()).isEqualTo("停");
    type("2");
    assertThat(typedInPalette()).isEqualTo("停2");
    assertThat(cluster.asked()).isEmpty();
  }

  private String typedInPalette() throws Exception {
    return onFx(() -> ((javafx.scene.control.TextField) find("palette-field")).getText());
  }

  /** What an input method reports: text that is still composed, or text that is committed. */
  private void compose(String composed, String committed) throws Exception {
    onFx(() -> {
      Node field = find("palette-field");
      javafx.event.Event.fireEvent(
          field,
          new javafx.scene.input.InputMethodEvent(
              javafx.scene.input.InputMethodEvent.INPUT_METHOD_TEXT_CHANGED,
              composed.isEmpty()
                  ? java.util.List.of()
                  : java.util.List.of(
                      new javafx.scene.input.InputMethodTextRun(
                          composed, javafx.scene.input.InputMethodHighlight.UNSELECTED_RAW)),
              committed,
              0));
      return null;
    });
  }

  @Test
  void onlyClickDigitOrEnterSelectsNode() throws Exception {
    press(KeyCode.DIGIT3);
    onFx(() -> {
      find("node-n1").requestFocus();
      return null;
    });
    awaitFrames();
    assertThat(console().display().selected()).isEqualTo(NodeId.of(3));
    press(KeyCode.ENTER);
    await("n1 is selected", () -> N1.equals(console().display().selected()));
    click("node-n2");
    await("n2 is selected", () -> N2.equals(console().display().selected()));
  }

  @Test
  void paletteRunsCommandFromPartialName() {
    press(KeyCode.DIGIT2);
    press(KeyCode.SHORTCUT, KeyCode.K);
    await("the palette", () -> isThere("palette-field"));
    type("read-only");
    press(KeyCode.ENTER);

    ForceSwitch turn =
        new ForceSwitch(
            DegradeSwitch.READ_ONLY,
            SwitchPosition.FORCED_ON,
            OperatorName.current(),
            "",
            null,
            false);
    await("the switch", () -> cluster.asked().contains(turn));
    assertThat(find("palette").isVisible()).isFalse();
  }

  @Test
  void shortcutFocusesFilterAndNarrowsList() throws Exception {
    int all = state().events().size();
    type("/");
    type("leader");
    await(
        "fewer rows",
        () ->
            !rows().isEmpty()
                && rows().size() < all
                && textOf("occurrence-count").startsWith(rows().size() + " of"));

    press(KeyCode.ESCAPE);
    press(KeyCode.C);
    await("a client write", () -> cluster.asked().stream().anyMatch(ClientWrite.class::isInstance));
  }

  @Test
  void occurrenceExpandsToShowExplanation() throws Exception {
    press(KeyCode.N);
    await("the explanation", () -> isThere("detail-explanation"));
    press(KeyCode.ESCAPE);
    await("it closes", () -> !isThere("detail-explanation"));
  }

  @Test
  void eventListsEachFactThatLedToItOnce() throws Exception {
    cluster.submit(new KillNode(N1, 0));
    awaitLeader(N2);
    ClusterEvent killed =
        state().events().stream()
            .filter(event -> event.cause() != null && !event.evidence().isEmpty())
            .findFirst()
            .orElseThrow();
    String request = console().i18n().text(killed.evidence().getFirst().text());

    click("occurrence-filter");
    type(console().i18n().text(killed.title()));
    await("its row", () -> rows().size() == 1);
    onFx(() -> {
      ((ListView<?>) find("occurrence-list")).getSelectionModel().selectFirst();
      return null;
    });

    await("the explanation", () -> isThere("detail-explanation"));
    shot("event-detail");
    assertThat(
            onFx(() ->
                Clipping.shownIn(find("occurrence-detail"))
                    .filter(Label.class::isInstance)
                    .map(label -> ((Label) label).getText())
                    .toList()))
        .contains("What led to it")
        .filteredOn(line -> line.endsWith(request))
        .hasSize(1);
  }

  @Test
  void frozenDisplayStopsUpdatingAndShowsMarker() {
    await("who leads on the screen", () -> describe("n1").contains("Leader"));
    type("z");
    await("the mark", () -> isThere("past-mark"));
    cluster.submit(new KillNode(N1, 0));
    awaitLeader(N2);
    assertThat(describe("n1")).contains("Leader");

    type("z");
    await("what happened meanwhile", () -> describe("n1").contains("Killed"));
  }

  @Test
  void healAllRestoresClusterWithoutBlockingFaults() {
    cluster.submit(new KillNode(N1, 0));
    awaitLeader(N2);
    cluster.submit(new DamageFiles(NodeId.of(3), FileDamage.FLIP_BITS, 0, 1, false));
    await("silent damage counts", () -> textOf("headline").contains("Not detected yet"));
    assertThat(state().ledger().damage()).hasSize(1);

    press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.H);
    await("the report", () -> textOf("headline").contains("Back to normal: one fault reverted"));
    assertThat(textOf("headline")).contains("n3 repaired");
    assertThat(cluster.asked())
        .contains(new HealAll(""), new RearmFaults(), new RebuildNode(NodeId.of(3)));
    press(KeyCode.DIGIT3);
    await("not locked", () -> !find("action-kill").isDisabled());
  }

  @Test
  void shortcutsResizeTextAndControlsFitSmallestWindow() throws Exception {
    onFx(() -> {
      stage().setWidth(1000);
      stage().setHeight(700);
      return null;
    });
    await("the small window", () -> stage().getScene().getWidth() <= 1000);
    for (String id :
        new String[] {
          "status-writes", "heal-all", "language", "node-n3", "quick-custom", "log-ends"
        }) {
      await(id + " inside the window", () -> isInside(find(id)));
    }
    awaitFrames(); // the narrow band gets its smaller font with the next pulse
    double before =
        ((javafx.scene.text.Text) find("status-leader").lookup(".text")).getFont().getSize();
    press(KeyCode.SHORTCUT, KeyCode.EQUALS);
    await(
        "larger text",
        () ->
            ((javafx.scene.text.Text) find("status-leader").lookup(".text")).getFont().getSize()
                > before);
  }

  /** The keys are those of the French and the German layout. */
  @ParameterizedTest
  @CsvSource({"EQUALS, }", "DIGIT0, @", "PLUS, ~"})
  void typingWithAltGrKeepsTextSize(KeyCode key, String character) throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.EQUALS);
    double before = textSize();

    typeWithAltGr(key, character);

    assertThat(textSize()).isEqualTo(before);
  }

  private double textSize() throws Exception {
    awaitFrames();
    return onFx(() -> ((Labeled) find("heal-all")).getFont().getSize());
  }

  @Test
  void questionMarkTypedWithAltGrOpensHelpSheet() {
    typeWithAltGr(KeyCode.W, "?");
    await("the keys", () -> isThere("help"));
  }

  @Test
  void keysOfMacAndPcToggleFullScreen() {
    press(KeyCode.CONTROL, KeyCode.COMMAND, KeyCode.F);
    await("the full screen", () -> stage().isFullScreen());
    press(KeyCode.F11);
    await("a window", () -> !stage().isFullScreen());
  }

  @Test
  void helpSheetOpensAndCloses() {
    type("?");
    await("the help sheet", () -> isThere("help"));
    press(KeyCode.ESCAPE);
    await("it goes", () -> !isThere("help"));
  }

  @Test
  void failoverAppearsAsOneExpandableRow() throws Exception {
    cluster.submit(new KillNode(NodeId.of(1), 0));
    awaitLeader(NodeId.of(2));
    awaitFrames();
    int folded = onFx(() -> rows().size());
    assertThat(folded).isLessThan(state().events().size() / 2);
    onFx(() -> {
      ListView<?> list = (ListView<?>) find("occurrence-list");
      list.requestFocus();
      list.getSelectionModel().selectLast();
      return null;
    });
    press(KeyCode.ENTER);
    await("its events", () -> rows().size() > folded);
    press(KeyCode.ENTER);
    await("one row again", () -> rows().size() == folded);
  }

  @Test
  void eventsFollowNewestRow() throws Exception {
    click("show-occurrences");
    for (int round = 0; round < 12; round++) {
      for (Command command : List.of(new KillNode(N2, 0), new HealAll("test"))) {
        int before = state().events().size();
        cluster.pass(10_000);
        cluster.submit(command);
        await("new events", () -> state().events().size() > before);
        awaitFrames();
        await("the newest row", this::isLastEventShown);
      }
    }

    ringAt(1280, 640);
    await("the newest row in a smaller list", this::isLastEventShown);
  }

  private boolean isLastEventShown() {
    VirtualFlow<?> flow = (VirtualFlow<?>) find("occurrence-list").lookup(".virtual-flow");
    IndexedCell<?> last = flow.getLastVisibleCell();
    return last != null && last.getIndex() == rows().size() - 1;
  }

  @Test
  void menuHasRareActionsWithTheirEffects() throws Exception {
    cluster.submit(new KillNode(N2, 0));
    await("the killed node", () -> describe("n2").contains("Killed"));
    press(KeyCode.DIGIT2);
    assertThat(onFx(() -> at("action-kill", 0, 1).getY() < at("face-belief-1", 0, 0).getY()))
        .as("actions first")
        .isTrue();

    click("more-actions");
    await(
        "the warning",
        () -> ((Label) find("action-replace").lookup(".menu-line")).getText().contains("Warning"));
    shot("node-menu");
    click("action-replace");

    await(
        "the command",
        () -> cluster.asked().stream().anyMatch(OperatorCommand.ReplaceNode.class::isInstance));
  }

  @Test
  void restoresPanelSizesAfterWindowShrinksAndGrows() throws Exception {
    Bounds before = ringAt(1440, 900);
    ringAt(1000, 700);
    assertThat(ringAt(1440, 900)).isEqualTo(before);
  }

  private Bounds ringAt(int width, int height) throws Exception {
    size(width, height);
    await(
        "the size",
        () -> stage().getScene().getWidth() == width && stage().getScene().getHeight() == height);
    awaitFrames();
    return onFx(() -> find("overview").getLayoutBounds());
  }

  @Test
  void screenReaderCanOperateRingMatricesAndLogs() throws Exception {
    perform("node-n3", AccessibleAction.FIRE);
    assertThat(console().display().selected()).isEqualTo(NodeId.of(3));
    click("show-data");
    click("show-files");
    perform("files-inspect-n2", AccessibleAction.FIRE);
    assertThat(console().display().selected()).isEqualTo(NodeId.of(2));
    click("show-cluster");
    click("show-links");
    perform("cell-n1-n2", AccessibleAction.FIRE);
    assertThat(
            onFx(() -> find("cell-n1-n2").queryAccessibleAttribute(AccessibleAttribute.SELECTED)))
        .isEqualTo(true);
    click("show-data");
    click("show-log");
    awaitFrames();
    String before = onFx(() -> find("log-canvas").getAccessibleText());
    perform("log-canvas", AccessibleAction.DECREMENT);
    assertThat(onFx(() -> find("log-canvas").getAccessibleText())).isNotEqualTo(before);
  }

  private void perform(String id, AccessibleAction action) throws Exception {
    await(id, () -> isThere(id));
    onFx(() -> {
      find(id).executeAccessibleAction(action);
      return null;
    });
  }

  private java.util.List<?> rows() {
    Node list = find("occurrence-list");
    return ((ListView<?>) list).getItems();
  }

  @Test
  void detachedPanelSupportsMainWindowShortcuts() throws Exception {
    openByPalette("Hosts");
    click("detach-page");

    onFx(() -> {
      Event.fireEvent(
          find("hosts"),
          new KeyEvent(KeyEvent.KEY_TYPED, "4", "", KeyCode.UNDEFINED, false, false, false, false));
      return null;
    });
    assertThat(onFx(() -> console().display().selected())).isEqualTo(NodeId.of(4));
  }

  @Test
  void eachPageRemembersWhichPanelsAreOpen() {
    click("show-data");
    await("a whole page", () -> !isThere("side") && !isThere("deck-dock"));
    click("toggle-side");
    click("show-cluster");
    click("toggle-dock");
    await("the cluster without its dock", () -> isThere("side") && !isThere("deck-dock"));
    click("show-data");
    await("the side", () -> isThere("side"));
  }
}
