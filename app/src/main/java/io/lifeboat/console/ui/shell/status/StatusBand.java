package io.lifeboat.console.ui.shell.status;

import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.alarms.AlarmBanner;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.SteadyButton;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * The band above every page. Its first row says whether the service is up, who leads, how many more
 * may fail and whether anything was lost. Its second row has one sentence and one action, which it
 * shares with an active alarm until it is acknowledged.
 */
public final class StatusBand extends VBox {
  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");
  private static final PseudoClass CROWDED = PseudoClass.getPseudoClass("crowded");
  private static final PseudoClass LED = PseudoClass.getPseudoClass("led");

  private final Actions actions;
  private final Display display;
  private final I18n i18n;
  private final AlarmBanner alarm;
  private final Label state = label("status-state");
  private final Tooltip level = new Tooltip();
  private final Label leader = label("status-leader");
  private final QuorumIndicator quorumIndicator = new QuorumIndicator();
  private final Label quorum = label("status-quorum");
  private final Label tolerance = label("status-tolerance");
  private final Label writes = label("status-writes");
  private final ActionButton heal;
  private final ToggleButton freeze;
  private final HBox statusRow;
  private final HeadlineView headline;
  private final Label past = pill("past-mark", MaterialDesignH.HISTORY);
  private final HBox marks = Boxes.row("status-marks", past);
  private final Button whatToDo;
  private final SteadyButton action = new SteadyButton();

  public StatusBand(ViewContext context, AlarmBanner alarm, Runnable healAll, Runnable openAdvice) {
    this.actions = context.actions();
    this.display = context.display();
    this.i18n = context.i18n();
    this.alarm = alarm;
    setId("status-band");
    getStyleClass().add("status-band");
    setMinWidth(0);
    heal = new ActionButton("heal-all", healAll, "heal-all");
    freeze =
        Buttons.withIcon(
            new ToggleButton(),
            "freeze-display",
            MaterialDesignP.PAUSE,
            i18n.bind(UiMsg.CMD_FREEZE),
            "icon-button",
            "flat");
    headline = new HeadlineView(i18n);
    whatToDo = Boxes.uncut(Buttons.of("what-to-do", i18n.bind(PlanMsg.TITLE), openAdvice));
    statusRow = createStatusRow();
    statusRow.widthProperty().subscribe(this::fitStatusRow);
    getChildren().addAll(statusRow, createHeadlineRow());
  }

  private HBox createStatusRow() {
    state.setMinWidth(USE_PREF_SIZE);
    leader.setGraphic(new FontIcon(MaterialDesignC.CROWN));
    writes.setTooltip(Tooltips.bound(i18n.bind(FrameMsg.WRITES_MEANS)));
    VBox margins = Boxes.column("status-margins", quorum, tolerance);
    HBox.setHgrow(margins, Priority.ALWAYS);
    heal.setMinWidth(USE_PREF_SIZE);
    freeze.selectedProperty().bindBidirectional(display.frozenProperty());
    freeze.setMinWidth(USE_PREF_SIZE);
    return Boxes.row(
        "status-answers", state, leader, quorumIndicator, margins, writes, freeze, heal);
  }

  private HBox createHeadlineRow() {
    headline.visibleProperty().bind(alarm.visibleProperty().not());
    StackPane words = new StackPane(headline, alarm);
    words.setMinWidth(0);
    words.setPrefWidth(0);
    HBox.setHgrow(words, Priority.ALWAYS);
    marks.setMinWidth(USE_PREF_SIZE);
    action.getStyleClass().add("status-action");
    HBox row = Boxes.row("status-sentence", marks, words, whatToDo, action);
    row.setId("status-sentence");
    return row;
  }

  private static Label label(String id) {
    Label label = new Label();
    label.setId(id);
    label.setMinWidth(0);
    return label;
  }

  private static Label pill(String id, Ikon icon) {
    Label pill = new Label("", new FontIcon(icon));
    pill.setId(id);
    pill.getStyleClass().add("mark-pill");
    return pill;
  }

  public void setNarrow(boolean narrow) {
    pseudoClassStateChanged(NARROW, narrow);
  }

  /** Labels the window permanently with its role. */
  public void showRoleBadge(String id, MessageKey message, Ikon icon) {
    Label mark = pill(id, icon);
    mark.textProperty().bind(i18n.bind(message));
    marks.getChildren().addFirst(mark);
  }

  /** Removes the freeze control, because a recording has a pause button. */
  public void hideFreeze() {
    freeze.setVisible(false);
  }

  /**
   * Draws this state.
   *
   * @param plan the steps that the user may take
   * @param replay what is replayed instead of the present, or null
   */
  public void show(
      ConsoleState shown, Headline news, RecoveryPlan plan, @Nullable Text replay, long nowNanos) {
    show(StatusModel.of(shown));
    headline.show(news, shown);
    alarm.show(display.latest(), nowNanos);
    Labels.setShown(whatToDo, alarm.isVisible() || !plan.steps().isEmpty());
    boolean offersStep = alarm.showWith(news) && (news.abnormal() || !alarm.isVisible());
    SteadyButton.Offer offer =
        plan.nextAction()
            .filter(_ -> offersStep)
            .map(step -> SteadyButton.Offer.of("headline-offer", step, actions, i18n))
            .orElse(null);
    Text notNow =
        display.frozenProperty().get()
            ? Text.of(UiMsg.FROZEN_MARK, display.lagMicros() / 1_000_000L)
            : replay;
    Labels.showOrHide(past, i18n, notNow);
    Labels.setShown(heal, !shown.ledger().hidden());
    ActionItem all = actions.healAll();
    heal.show(i18n, all);
    fitStatusRow();
    // A trainee must also acknowledge the alarms that have cleared.
    boolean waits = alarm.isVisible() || (shown.ledger().hidden() && alarm.alarm() != null);
    action.offer(waits && offer == null ? alarm.acknowledgement() : offer);
  }

  /** A row that does not fit is set in smaller type, but is measured in the usual size. */
  private void fitStatusRow() {
    statusRow.pseudoClassStateChanged(CROWDED, false);
    statusRow.applyCss();
    statusRow.pseudoClassStateChanged(CROWDED, statusRow.prefWidth(-1) > statusRow.getWidth());
    statusRow.applyCss();
  }

  private void show(StatusModel model) {
    show(state, model.state(), model.tone());
    level.setText(model.level() == null ? "" : i18n.text(model.level()));
    state.setTooltip(model.level() == null ? null : level);
    leader.setText(i18n.text(model.leader()));
    leader.pseudoClassStateChanged(LED, model.led());
    quorumIndicator.show(model.pips(), i18n);
    quorum.setText(i18n.text(model.quorum()));
    Labels.showOrHide(tolerance, i18n, model.tolerance());
    show(writes, model.writes(), model.writesTone());
  }

  private void show(Label label, Text text, StatusModel.Tone tone) {
    label.setText(i18n.text(text));
    for (StatusModel.Tone each : StatusModel.Tone.values()) {
      label.pseudoClassStateChanged(PseudoClass.getPseudoClass(each.styleClass()), each == tone);
    }
  }
}
