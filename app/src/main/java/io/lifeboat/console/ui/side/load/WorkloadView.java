package io.lifeboat.console.ui.side.load;

import static io.lifeboat.cluster.model.WorkloadSettings.MAX_RATE;
import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ClientRates;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.side.faults.FaultForm;
import io.lifeboat.console.ui.side.faults.FaultType;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Controls the built-in client's load, and shows the results. */
public final class WorkloadView extends VBox {

  private final Actions actions;
  private final I18n i18n;
  private final Label replaced = Labels.wrapping("kit-title");
  private final Switch enabled = new Switch();
  private final Switch mixed = new Switch();
  private final Slider rate = new Slider(0, Math.log10(MAX_RATE), Math.log10(50));
  private final TextField rateField = new TextField();
  private final Slider writes = new Slider(0, 100, 50);
  private final Label writesValue = new Label();

  private final GridPane figures = Boxes.grid("figures", 4);

  private WorkloadSettings settings = WorkloadSettings.DEFAULT;
  private Consumer<FaultForm> onSetUp = form -> {};
  private boolean updating;
  private @Nullable WorkloadViewModel last;

  public WorkloadView(Actions actions, I18n i18n) {
    this.actions = actions;
    this.i18n = i18n;

    setId("workload");
    getStyleClass().add("panel");
    figures.setId("client-figures");

    replaced.setId("workload-replaced");
    getChildren()
        .addAll(
            replaced,
            Labels.line(i18n.bind(UiMsg.WORKLOAD_HEADING), "panel-heading"),
            createLoadSection(),
            Labels.line(i18n.bind(UiMsg.CLIENT_HEADING), "panel-heading"),
            figures,
            Labels.line(i18n.bind(NemesisMsg.DISTURB_LOAD), "panel-heading"),
            createLoadFaultButtons());
    i18n.languageProperty().addListener((o, was, is) -> refresh());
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
        .addListener(
            (o, was, is) -> {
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
    ColumnConstraints labels = new ColumnConstraints();
    ColumnConstraints sliders = new ColumnConstraints();
    sliders.setHgrow(Priority.ALWAYS);
    grid.getColumnConstraints().addAll(labels, sliders);
    grid.addRow(0, label(UiMsg.WORKLOAD_RATE), rate, rateField);
    grid.addRow(1, label(UiMsg.WORKLOAD_WRITES), writes, writesValue);
    Buttons.withText(mixed, "workload-mixed", i18n.bind(UiMsg.WORKLOAD_MIXED));
    mixed
        .selectedProperty()
        .addListener(
            (o, was, is) -> send(settings.withMix(is ? RequestMix.VARIED : RequestMix.PLAIN)));
    Label mix = Labels.bound(i18n.bind(UiMsg.WORKLOAD_MIX), "row-label");
    mixed.accessibleHelpProperty().bind(mix.textProperty());
    VBox switches = new VBox(6, enabled, mixed, mix);
    switches.getStyleClass().add("switches");
    Label hint =
        Inputs.numberHint(rateField, MAX_RATE, i18n.bind(DrillFormMsg.NOT_WHOLE, 1, MAX_RATE));
    return new VBox(8, switches, grid, hint);
  }

  /** Opens the fault form for load faults. */
  private Node createLoadFaultButtons() {
    FlowPane row = new FlowPane(6, 6);
    for (FaultType type : FaultType.in(Description.Family.LOAD)) {
      Button button =
          Buttons.of(
              "load-" + type.name().toLowerCase(Locale.ROOT).replace('_', '-'),
              i18n.bind(NemesisMsg.AND_MORE, type.message()),
              () -> onSetUp.accept(FaultForm.of(type)));
      row.getChildren().add(button);
    }
    return row;
  }

  public void setOnOpenFaultForm(Consumer<FaultForm> listener) {
    onSetUp = listener;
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

  public void show(ConsoleState state) {

    replaced.setText(i18n.text(FactsMsg.WORKLOAD_REPLACED));
    Labels.setShown(replaced, state.isLoadReplaced());
    WorkloadViewModel model = WorkloadViewModel.of(state);
    if (!model.equals(last)) {
      render(model);
    }
  }

  private void refresh() {
    if (last != null) {
      render(last);
    }
  }

  private void render(WorkloadViewModel model) {
    boolean settingsChanged = last == null || !last.settings().equals(model.settings());
    last = model;
    updating = true;
    try {
      settings = model.settings();
      enabled.setSelected(settings.enabled());
      mixed.setSelected(!settings.classes().equals(RequestMix.PLAIN));
      if (settingsChanged && !rate.isValueChanging() && !writes.isValueChanging()) {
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
    showFigures(model);
  }

  private void showFigures(WorkloadViewModel model) {
    figures.getChildren().clear();
    ClientRates c = model.client();
    addFigure(0, 0, UiMsg.FIGURE_OK, formatCount(Math.round(c.acknowledgedPerSecond())), false);
    addFigure(1, 0, UiMsg.FIGURE_REFUSED, formatCount(Math.round(c.refusedPerSecond())), false);
    addFigure(2, 0, UiMsg.FIGURE_NOT_KNOWN, formatCount(Math.round(c.notKnownPerSecond())), false);
    addFigure(3, 0, UiMsg.FIGURE_FAILED, formatCount(Math.round(c.failedPerSecond())), false);
    addFigure(2, 1, UiMsg.FIGURE_IN_FLIGHT, formatCount(c.inFlight()), false);
    addFigure(0, 1, UiMsg.FIGURE_P50, formatLatency(c.p50Ms()), false);
    addFigure(1, 1, UiMsg.FIGURE_P99, formatLatency(c.p99Ms()), false);
    addFigure(0, 2, UiMsg.FIGURE_TOTAL_OK, formatCount(c.totalAcknowledged()), false);
    addFigure(1, 2, UiMsg.FIGURE_TOTAL_REFUSED, formatCount(c.totalRefused()), false);
    addFigure(
        2, 2, UiMsg.FIGURE_TOTAL_NOT_KNOWN, formatCount(c.totalNotKnown()), c.totalNotKnown() > 0);
    addFigure(3, 2, UiMsg.FIGURE_TOTAL_FAILED, formatCount(c.totalFailed()), c.totalFailed() > 0);
  }

  private void addFigure(int column, int row, UiMsg key, String text, boolean notable) {
    Label number = Labels.line(text, "figure-value");
    if (notable) {
      number.getStyleClass().add("notable");
    }
    number.setId("figure-" + kebabCase(key));
    Label caption = Labels.line(i18n.text(key), "figure-caption");
    figures.add(new VBox(number, caption), column, row);
  }

  private String formatCount(long count) {
    return last != null && last.counted() ? i18n.number((double) count, 0) : "–";
  }

  private String formatLatency(double ms) {
    return Double.isNaN(ms) ? "–" : i18n.number(ms, ms < 10 ? 2 : 0) + " ms";
  }
}
