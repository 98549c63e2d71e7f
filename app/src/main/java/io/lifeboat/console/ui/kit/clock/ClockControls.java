package io.lifeboat.console.ui.kit.clock;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.environment.ClockControl;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.control.ChoiceBox;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** Pause, the next step and the speed. A cluster on the machine's clock has only the first. */
public final class ClockControls extends HBox {
  private static final List<Integer> SPEEDS = List.of(ClockControl.FULL_SPEED, 25, 5);
  private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");

  private final ViewContext context;
  private final I18n i18n;
  private final ActionButton pause;
  private final ActionButton step;
  private final ChoiceBox<Integer> speed = new ChoiceBox<>();
  private int shownPercent = ClockControl.FULL_SPEED;

  /**
   * @param id the start of the ids of its controls
   */
  public ClockControls(String id, ViewContext context, Consumer<ShellCommand> run) {
    this.context = context;
    this.i18n = context.i18n();
    setId(id);
    getStyleClass().add("clock-controls");
    setMinWidth(USE_PREF_SIZE);
    pause = new ActionButton(id + "-pause", () -> run.accept(ShellCommand.PAUSE), "clock-pause");
    step = new ActionButton(id + "-step", () -> run.accept(ShellCommand.STEP));
    speed.setId(id + "-speed");
    speed.accessibleTextProperty().bind(i18n.bind(ClockMsg.SPEED));
    speed.setTooltip(Tooltips.bound(i18n.bind(ClockMsg.SPEED)));
    speed.setConverter(Converters.of(percent -> i18n.text(ClockState.describeSpeed(percent))));
    speed.getItems().setAll(SPEEDS);
    speed.setValue(shownPercent);
    speed.valueProperty().subscribe((_, percent) -> onSpeedChosen(percent));
    getChildren().addAll(pause, step, speed);
  }

  /** The command that pauses a running cluster, or resumes a paused one. */
  public static Command toggle(ConsoleState state) {
    return state.clock().isPaused() ? new ClockCommand.Resume() : new ClockCommand.Pause();
  }

  /** Keeps clicks from taking the focus, so that Space and the arrows stay the stage's. */
  public void refuseFocus() {
    Stream.of(pause.button(), step.button(), speed).forEach(it -> it.setFocusTraversable(false));
  }

  private void onSpeedChosen(@Nullable Integer percent) {
    if (percent != null && percent != shownPercent) {
      context.actions().submit(new ClockCommand.SetSpeed(percent));
    }
  }

  public void show() {
    ConsoleState state = context.display().latest();
    ActionItem toggle = context.actions().item("pause", toggle(state));
    boolean isFrozen = context.display().frozenProperty().get();
    boolean isControllable = ClockState.isControllable(state);
    if (isFrozen) {
      show(pause, ReplayMsg.TO_LIVE, Text.of(ClockMsg.UNFREEZE_MEANS), ShellCommand.PAUSE);
    } else if (!isControllable) {
      show(pause, ClockMsg.FREEZE, Text.of(ClockMsg.FREEZE_MEANS), ShellCommand.PAUSE);
    } else {
      show(
          pause,
          state.clock().isPaused() ? ClockMsg.RESUME : ClockMsg.PAUSE,
          toggle,
          ShellCommand.PAUSE);
    }
    pseudoClassStateChanged(PAUSED, isFrozen || state.clock().isPaused());
    Labels.setShown(step, isControllable);
    Labels.setShown(speed, isControllable);
    if (isFrozen && !context.display().presentingProperty().get()) {
      show(step, ClockMsg.STEP, Text.of(ClockMsg.STEP_IN_PAST), ShellCommand.STEP);
    } else {
      ActionItem next = context.actions().item("step", new ClockCommand.Step(null));
      show(step, ClockMsg.STEP, next, ShellCommand.STEP);
    }
    speed.setDisable(!toggle.isPossible());
    showSpeed(state.clock().percent());
  }

  private void show(ActionButton button, MessageKey name, ActionItem item, ShellCommand key) {
    if (item.isPossible()) {
      show(button, name, item.preview(), key);
    } else {
      button.show(i18n, name, item);
    }
  }

  private void show(ActionButton button, MessageKey name, Text effect, ShellCommand key) {
    button.show(i18n.text(name), i18n.text(ClockMsg.KEY, effect, key.keys()), true);
  }

  /** A terminal may have set a speed that the list lacks. */
  private void showSpeed(int percent) {
    if (percent != shownPercent) {
      shownPercent = percent;
      speed.setValue(percent);
    }
  }
}
