package io.lifeboat.console.ui.pages.degradation;

import static io.lifeboat.cluster.model.WorkloadSettings.MAX_RATE;

import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.ShopMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.side.faults.Choice;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The usual load: what the built-in client sends while no overload replaces it. */
final class WorkloadView extends VBox {

  private final Actions actions;
  private final I18n i18n;
  private final Label replaced = Labels.wrapping("kit-title");
  private final Switch enabled = new Switch();
  private final Choice<RequestMix> mix;
  private final Label shares = Labels.withId(Labels.wrapping("row-label"), "workload-shares");
  private final Slider rate = new Slider(0, Math.log10(MAX_RATE), Math.log10(50));
  private final TextField rateField = new TextField();
  private final Slider writes = new Slider(0, 100, 50);
  private final Label writesValue = new Label();

  private WorkloadSettings settings = WorkloadSettings.DEFAULT;
  private boolean updating;
  private boolean hasShown;

  WorkloadView(Actions actions, I18n i18n, Runnable onClose) {
    this.actions = actions;
    this.i18n = i18n;
    mix =
        new Choice<>(
            "workload-mix",
            UiMsg.WORKLOAD_REQUESTS,
            i18n,
            WorkloadView::nameOf,
            chosen -> send(settings.withMix(chosen)));

    setId("workload");
    setSpacing(6);
    replaced.setId("workload-replaced");
    Label title = Labels.bound(i18n.bind(DegradationPanelMsg.USUAL_LOAD_TITLE), "kit-title");
    HBox heading =
        Boxes.centredRow(
            6, Boxes.stretched(title), Buttons.close("close-usual-load", i18n, onClose));
    getChildren().addAll(heading, replaced, createLoadSection());
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        key -> {
          if (key.getCode() == KeyCode.ESCAPE) {
            key.consume();
            onClose.run();
          }
        });
  }

  private Node createLoadSection() {
    Buttons.withText(enabled, "workload-on", i18n.bind(UiMsg.WORKLOAD_ON));
    enabled.selectedProperty().addListener((o, was, is) -> send(settings.withEnabled(is)));
    rate.setId("workload-rate");
    rate.accessibleTextProperty().bind(i18n.bind(UiMsg.WORKLOAD_RATE));
    rate.valueProperty().addListener((o, was, is) -> onRateSliderMoved());
    rate.valueChangingProperty().addListener((o, was, is) -> onRateSliderMoved());
    rateField.setId("workload-rate-field");
    rateField.setPrefColumnCount(5);
    rateField.accessibleTextProperty().bind(i18n.bind(UiMsg.WORKLOAD_RATE));
    rateField.setOnAction(e -> onRateEntered());
    rateField
        .focusedProperty()
        .addListener((o, was, is) -> {
          if (!is) {
            onRateEntered();
          }
        });
    writes.setId("workload-writes");
    writes.accessibleTextProperty().bind(i18n.bind(UiMsg.WORKLOAD_WRITES));
    writes.valueProperty().addListener((o, was, is) -> onWritesSliderMoved());
    writes.valueChangingProperty().addListener((o, was, is) -> onWritesSliderMoved());
    GridPane grid = new GridPane();
    grid.getStyleClass().add("load-grid");
    ColumnConstraints sliders = new ColumnConstraints();
    sliders.setHgrow(Priority.ALWAYS);
    grid.getColumnConstraints().add(sliders);
    grid.add(label(UiMsg.WORKLOAD_RATE), 0, 0, 2, 1);
    grid.addRow(1, rate, Boxes.uncut(rateField));
    grid.add(label(UiMsg.WORKLOAD_WRITES), 0, 2, 2, 1);
    grid.addRow(3, writes, Boxes.uncut(writesValue));
    VBox switches = new VBox(6, enabled, mix, shares);
    switches.getStyleClass().add("switches");
    Label hint =
        Inputs.numberHint(rateField, MAX_RATE, i18n.bind(DrillFormMsg.NOT_WHOLE, 1, MAX_RATE));
    return new VBox(8, switches, grid, hint);
  }

  private static Text nameOf(RequestMix mix) {
    return Text.of(
        mix.shop()
            ? ShopMsg.LOAD
            : mix.equals(RequestMix.PLAIN) ? UiMsg.WORKLOAD_PLAIN : UiMsg.WORKLOAD_MIXED);
  }

  private static Text sharesOf(RequestMix mix) {
    return mix.shop()
        ? Text.of(ShopMsg.LOAD_SHARES)
        : Text.of(
            UiMsg.WORKLOAD_MIX,
            mix.criticalPercent(),
            mix.batchPercent(),
            mix.scanPercent(),
            mix.localPercent());
  }

  private Label label(UiMsg key) {
    return Boxes.uncut(Labels.line(i18n.bind(key), "row-label"));
  }

  private void onRateSliderMoved() {
    int operations = (int) Math.round(Math.pow(10, rate.getValue()));
    if (!updating) {
      rateField.setText(Integer.toString(operations));
      if (!rate.isValueChanging() && operations != settings.operationsPerSecond()) {
        send(settings.withOperationsPerSecond(Math.clamp(operations, 1, MAX_RATE)));
      }
    }
  }

  private void onRateEntered() {
    int operations = (int) Inputs.parseNumber(rateField.getText(), MAX_RATE);
    if (rateField.getText().isBlank()) {
      rateField.setText(Integer.toString(settings.operationsPerSecond()));
    } else if (operations > 0 && operations != settings.operationsPerSecond()) {
      send(settings.withOperationsPerSecond(operations));
    }
  }

  private void onWritesSliderMoved() {
    int percent = (int) Math.round(writes.getValue());
    writesValue.setText(percent + " %");
    if (!updating && !writes.isValueChanging() && percent != settings.writePercent()) {
      send(settings.withWritePercent(percent));
    }
  }

  private void send(WorkloadSettings wanted) {
    if (!updating) {
      actions.submit(new SetWorkload(wanted));
    }
  }

  void show(ConsoleState state) {
    replaced.setText(i18n.text(FactsMsg.WORKLOAD_REPLACED));
    Labels.setShown(replaced, state.isLoadReplaced());
    boolean hasChanged = !hasShown || !state.workload().equals(settings);
    hasShown = true;
    updating = true;
    try {
      settings = state.workload();
      enabled.setSelected(settings.enabled());
      RequestMix now = settings.classes();
      // A file may have its own shares, which take the place of the usual mixed ones.
      RequestMix mixed = now.shop() || now.equals(RequestMix.PLAIN) ? RequestMix.VARIED : now;
      mix.show(
          List.of(RequestMix.SHOP, mixed, RequestMix.PLAIN), now.shop() ? RequestMix.SHOP : now);
      shares.setText(i18n.text(sharesOf(now)));
      if (hasChanged && !rate.isValueChanging() && !writes.isValueChanging()) {
        rate.setValue(Math.log10(settings.operationsPerSecond()));
        if (!rateField.isFocused()) {
          rateField.setText(Integer.toString(settings.operationsPerSecond()));
        }
        writes.setValue(settings.writePercent());
        writesValue.setText(settings.writePercent() + " %");
      }
    } finally {
      updating = false;
    }
  }
}
