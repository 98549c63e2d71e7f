package io.lifeboat.console.ui.shell.status;

import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.HealingMsg;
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
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/**
 * The bar above every page: the state, one sentence with a quiet line below it, and the way back.
 */
public final class StatusBand extends HBox {
  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");
  private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");
  private static final PseudoClass IDLE = PseudoClass.getPseudoClass("idle");

  private final Actions actions;
  private final Display display;
  private final I18n i18n;
  private final AlarmBanner alarm;
  private final Label state = Labels.withId(new Label(), "status-state");
  private final Tooltip level = new Tooltip();
  private final Label past = Labels.withId(Labels.wrapping(), "past-mark");
  private final HeadlineView headline;
  private final StatusLine line;
  private final Button whatToDo;
  private final ActionButton heal;
  private final ToggleButton freeze;

  public StatusBand(ViewContext context, AlarmBanner alarm, Runnable healAll, Runnable openAdvice) {
    this.actions = context.actions();
    this.display = context.display();
    this.i18n = context.i18n();
    this.alarm = alarm;
    setId("status-band");
    getStyleClass().add("status-band");
    setMinWidth(0);
    state.setGraphic(new FontIcon(MaterialDesignC.CHECK_CIRCLE));
    state.visibleProperty().bind(past.visibleProperty().not());
    StackPane states = Boxes.styled(new StackPane(state, past), "status-states");
    headline = new HeadlineView(i18n);
    line = new StatusLine(i18n);
    VBox words = Boxes.stretched(Boxes.column("status-sentence", headline, line));
    words.setId("status-sentence");
    words.setPrefWidth(0);
    whatToDo =
        Boxes.uncut(Buttons.of("what-to-do", i18n.bind(PlanMsg.TITLE), openAdvice, "kit-primary"));
    heal = Boxes.uncut(new ActionButton("heal-all", healAll, "heal-all"));
    freeze =
        Buttons.withIcon(
            new ToggleButton(),
            "freeze-display",
            MaterialDesignH.HISTORY,
            i18n.bind(UiMsg.CMD_FREEZE),
            "icon-button",
            "flat");
    freeze.selectedProperty().bindBidirectional(display.frozenProperty());
    getChildren().addAll(states, words, alarm, whatToDo, heal, Boxes.uncut(freeze));
  }

  public void setNarrow(boolean narrow) {
    pseudoClassStateChanged(NARROW, narrow);
  }

  /** Labels the window permanently with its role. */
  public void showRoleBadge(String id, MessageKey message, Ikon icon) {
    Label mark = Boxes.uncut(Labels.withId(Labels.bound(i18n.bind(message), "mark-pill"), id));
    mark.setGraphic(new FontIcon(icon));
    line.getChildren().addFirst(mark);
  }

  /** Removes the control for looking back, because a recording has its own. */
  public void hideFreeze() {
    Labels.setShown(freeze, false);
  }

  /**
   * Draws this state.
   *
   * @param plan the steps that the user may take
   * @param replay what is replayed instead of the present, or null
   */
  public void show(
      ConsoleState shown, Headline news, RecoveryPlan plan, @Nullable Text replay, long nowNanos) {
    StatusModel model = StatusModel.of(shown);
    showState(model);
    line.show(model, ClockLine.of(shown, display.isLive()));
    alarm.show(display.latest(), nowNanos);
    // An alarm of the running cluster is no sentence about the past.
    headline.show(display.isLive() ? news.withAlarmOf(shown) : news);
    // A drill has no plan, and its advice is for the alarms, also once they are acknowledged.
    boolean hasAdvice = shown.ledger().hidden() && shown.visibleAlarms().unclearedCount() > 0;
    Labels.setShown(whatToDo, alarm.isVisible() || hasAdvice || !plan.steps().isEmpty());
    Text notNow =
        display.frozenProperty().get()
            ? Text.of(UiMsg.FROZEN_MARK, display.lagMicros() / 1_000_000L)
            : Optional.ofNullable(replay).or(() -> describePause(shown.clock())).orElse(null);
    past.pseudoClassStateChanged(PAUSED, replay == null && display.isLive());
    Labels.showOrHide(past, notNow == null ? null : i18n.text(notNow).replace(" · ", "\n"));
    Labels.setShown(heal, !shown.ledger().hidden());
    ActionItem all = actions.healAll();
    heal.show(i18n, all);
    heal.pseudoClassStateChanged(IDLE, all.statusText().contains(Text.of(HealingMsg.PLAN_NOTHING)));
  }

  private static Optional<Text> describePause(ClockState clock) {
    return Optional.of(Text.of(ClockMsg.PAUSED)).filter(_ -> clock.isPaused());
  }

  private void showState(StatusModel model) {
    state.setText(i18n.text(model.state()));
    for (StatusModel.Tone each : StatusModel.Tone.values()) {
      state.pseudoClassStateChanged(
          PseudoClass.getPseudoClass(each.styleClass()), each == model.tone());
    }
    level.setText(model.level() == null ? "" : i18n.text(model.level()));
    state.setTooltip(model.level() == null ? null : level);
  }
}
