package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.side.faults.Choice;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Sets the factor of the overload, and how its clients retry. Its left end is the usual load,
 * without a limit.
 */
final class LoadSlider extends VBox {
  /** Fits the capacity until clients retry. Choosing their retries starts this load. */
  private static final double BUSY_FACTOR = 0.8;

  private static final List<Optional<RetryMode>> MODES =
      Stream.concat(
              Stream.of(Optional.<RetryMode>empty()),
              Stream.of(RetryMode.values()).map(Optional::of))
          .toList();

  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Slider slider = new Slider(0, Overload.MAX_FACTOR, 0);
  private final Label value = Labels.plain("kit-title");
  private final Tooltip preview = Tooltips.wrapping();
  private final Choice<Optional<RetryMode>> retries;
  private final HBox heading;
  private double inForce;
  private String ended = "";

  /** The slider keeps the user's position until then, or until facts confirm it. */
  private long pendingUntilNanos = System.nanoTime();

  private boolean updating;

  /**
   * Creates the slider.
   *
   * @param usualLoad opens the settings of the usual load, and stands at the slider's left end
   */
  LoadSlider(ViewContext context, Node usualLoad) {
    this.display = context.display();
    this.actions = context.actions();
    this.i18n = context.i18n();
    getStyleClass().add("load-slider");
    slider.setId("load-factor");
    slider.accessibleTextProperty().bind(i18n.bind(DegradationPanelMsg.LOAD));
    slider.setMajorTickUnit(1);
    slider.setMinorTickCount(1);
    slider.setBlockIncrement(Overload.MIN_FACTOR);
    slider.setShowTickMarks(true);
    slider.valueProperty().subscribe((was, is) -> onMoved());
    slider.valueChangingProperty().subscribe((was, is) -> onMoved());
    value.setId("load-value");
    slider.setShowTickLabels(true);
    slider.setLabelFormatter(Converters.of(factor -> factor == 0 ? "" : Math.round(factor) + " ×"));
    Label title = Labels.bound(i18n.bind(DegradationPanelMsg.LOAD), "kit-title");
    title.setMinWidth(USE_PREF_SIZE);
    Boxes.stretched(value);
    retries =
        new Choice<>(
            "load-retries",
            DegradationPanelMsg.LOAD_RETRIES,
            i18n,
            mode ->
                mode.map(each -> DegradationFormatter.of(each).capitalised())
                    .orElse(Text.of(DegradationPanelMsg.RETRIES_PATIENT)),
            _ -> apply(inForce == 0 ? BUSY_FACTOR : inForce));
    retries.show(MODES, Optional.empty());
    heading = new HBox(title, value, retries);
    // A disabled slider would not show its tooltip, which then gives the reason.
    StackPane track = new StackPane(slider);
    Tooltip.install(track, preview);
    HBox.setHgrow(track, Priority.ALWAYS);
    getChildren().addAll(heading, new HBox(usualLoad, track), new LockNotice("load", context));
  }

  private double position() {
    double at = slider.getValue();
    double tick = Math.rint(at / Overload.MIN_FACTOR) * Overload.MIN_FACTOR;
    return Math.abs(at - BUSY_FACTOR) < Math.abs(at - tick) ? BUSY_FACTOR : tick;
  }

  /** A running overload keeps its duration, because the present one was chosen for other faults. */
  private Command overload(double factor) {
    return new Overload(
        factor,
        display
            .latest()
            .overload()
            .map(Overload::durationMs)
            .orElse(display.faultDurationMsProperty().get()),
        retries.getValue().orElse(null),
        null);
  }

  private void onMoved() {
    if (!updating && !slider.isValueChanging() && position() != inForce) {
      apply(position());
    }
  }

  private void apply(double factor) {
    inForce = factor;
    pendingUntilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    if (inForce > 0) {
      actions.submit(overload(inForce));
    }
    endOverloadIfUnwanted();
  }

  /**
   * The overload of the previous move may be reported only after the slider has gone to the left.
   */
  private void endOverloadIfUnwanted() {
    String active = display.latest().ledger().overload().map(InjectedFault::id).orElse(ended);
    if (inForce == 0 && System.nanoTime() - pendingUntilNanos < 0 && !active.equals(ended)) {
      ended = active;
      actions.submit(new NemesisCommand.RevertFault(active));
    }
  }

  void show(ConsoleState state) {
    Labels.setShown(heading, !state.ledger().hidden());
    Labels.setShown(slider, !state.ledger().hidden());
    endOverloadIfUnwanted();
    if (!slider.isValueChanging() && System.nanoTime() - pendingUntilNanos > 0) {
      inForce =
          state.ledger().overload().isEmpty()
              ? 0
              : state.overload().map(Overload::factor).orElse(inForce);
      if (inForce == 0 || state.overload().isPresent()) {
        retries.show(MODES, state.overload().map(Overload::retries));
      }
      updating = true;
      slider.setValue(inForce);
      updating = false;
    }
    double factor = slider.isValueChanging() ? position() : inForce;
    value.setText(
        i18n.text(
            factor == 0 ? DegradationPanelMsg.LOAD_USUAL : DegradationPanelMsg.LOAD_FACTOR,
            factor));
    ActionItem item = actions.item("", overload(factor == 0 ? Overload.DEFAULT_FACTOR : factor));
    slider.setDisable(!item.isPossible());
    retries.setDisable(!item.isPossible());
    preview.setText(i18n.text(item.statusText()));
  }
}
