package io.lifeboat.console.ui.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.FaultView;
import io.lifeboat.console.ui.action.ActionItem;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.Boxes;
import io.lifeboat.console.ui.control.Converters;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.control.Tooltips;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Sets the factor of the overload. Its left end is the usual load, without a limit. */
final class LoadSlider extends VBox {
  private final Display display;
  private final Actions actions;
  private final I18n i18n;
  private final Slider slider = new Slider(0, Overload.MAX_FACTOR, 0);
  private final Label value = Labels.plain("kit-title");
  private final Tooltip preview = Tooltips.wrapping();
  private double inForce;
  private String ended = "";

  /** The slider keeps the user's position until then, or until facts confirm it. */
  private long pendingUntilNanos = System.nanoTime();

  private boolean updating;

  LoadSlider(Display display, Actions actions, I18n i18n) {
    this.display = display;
    this.actions = actions;
    this.i18n = i18n;
    getStyleClass().add("load-slider");
    slider.setId("load-factor");
    slider.accessibleTextProperty().bind(i18n.bind(DegradationPanelMsg.LOAD));
    slider.setMajorTickUnit(1);
    slider.setMinorTickCount(1);
    slider.setBlockIncrement(Overload.MIN_FACTOR);
    slider.setSnapToTicks(true);
    slider.setShowTickMarks(true);
    slider.valueProperty().subscribe((was, is) -> onMoved());
    slider.valueChangingProperty().subscribe((was, is) -> onMoved());
    Tooltip.install(this, preview);
    value.setId("load-value");
    slider.setShowTickLabels(true);
    slider.setLabelFormatter(Converters.of(factor -> factor == 0 ? "" : Math.round(factor) + " ×"));
    Label title = Labels.bound(i18n.bind(DegradationPanelMsg.LOAD), "kit-title");
    Boxes.stretched(title);
    getChildren().addAll(new HBox(title, value), slider);
  }

  private double position() {
    return Math.rint(slider.getValue() / Overload.MIN_FACTOR) * Overload.MIN_FACTOR;
  }

  private Command overload(double factor) {
    return new Overload(factor, display.faultDurationMsProperty().get());
  }

  private void onMoved() {
    if (updating || slider.isValueChanging() || position() == inForce) {
      return;
    }
    inForce = position();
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
    String active = display.latest().ledger().overload().map(FaultView::id).orElse(ended);
    if (inForce == 0 && System.nanoTime() - pendingUntilNanos < 0 && !active.equals(ended)) {
      ended = active;
      actions.submit(new NemesisCommand.RevertFault(active));
    }
  }

  void show(ConsoleState state) {
    Labels.setShown(this, !state.ledger().hidden());
    endOverloadIfUnwanted();
    if (!slider.isValueChanging() && System.nanoTime() - pendingUntilNanos > 0) {
      inForce = state.ledger().overload().isEmpty() ? 0 : state.overloadFactor().orElse(inForce);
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
    preview.setText(i18n.text(item.statusText()));
  }
}
