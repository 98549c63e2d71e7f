package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.scenario.comparison.ComparedCluster;
import io.lifeboat.console.application.scenario.comparison.ComparisonRequest;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The form for a comparison's scenario, clusters and seed. */
final class ComparisonForm extends VBox {
  static final String FIRST = "leader-loss";

  private final ComparisonModel model;
  private final I18n i18n;
  private final Runnable onChange;
  private final ComboBox<String> scenario = new ComboBox<>();
  private final Label offer = Labels.wrapping("muted");
  private final TextField seed = new TextField();
  private final Map<ComparedCluster, CheckBox> boxes = new EnumMap<>(ComparedCluster.class);
  private final TextField command = new TextField();

  /**
   * Creates the form.
   *
   * @param buttons the buttons next to the seed; the first one starts the runs
   * @param onChange called when the selection changes
   */
  ComparisonForm(ComparisonModel model, I18n i18n, ActionButton[] buttons, Runnable onChange) {
    this.model = model;
    this.i18n = i18n;
    this.onChange = onChange;
    getStyleClass().add("compare-form");
    scenario.setId("compare-scenario");
    scenario.getItems().setAll(BuiltInScenarios.NAMES);
    scenario.setValue(FIRST);
    scenario.accessibleTextProperty().bind(i18n.bind(ComparisonMsg.SCENARIO));
    scenario.setOnAction(e -> {
      model.choose(scenario.getValue());
      onChange.run();
    });
    seed.setId("compare-seed");
    seed.setPrefColumnCount(7);
    seed.setText(model.seed());
    seed.textProperty()
        .addListener((o, was, is) -> {
          model.setSeedText(is);
          onChange.run();
        });
    seed.setOnAction(e -> buttons[0].button().fire());
    FlowPane start = new FlowPane(12, 5, withLabel(ComparisonMsg.SEED, seed));
    start.getChildren().addAll(buttons);
    offer.setId("compare-offer");
    Label rough = Labels.bound(i18n.bind(ComparisonMsg.ROUGH), "muted");
    rough.setId("compare-rough");
    command.setId("compare-command");
    command.getStyleClass().add("compare-command");
    command.setEditable(false);
    command.accessibleTextProperty().bind(i18n.bind(ComparisonMsg.COMMAND));
    getChildren()
        .addAll(
            withLabel(ComparisonMsg.SCENARIO, scenario),
            offer,
            Labels.bound(i18n.bind(ComparisonMsg.CLUSTERS), "kit-title"),
            clusters(ComparisonMsg.LEVELS, ComparisonMsg.LEVELS_MEAN, ComparedCluster::isLevel),
            clusters(
                ComparisonMsg.STRATEGIES,
                ComparisonMsg.STRATEGIES_MEAN,
                ComparedCluster::isStrategy),
            clusters(
                ComparisonMsg.ALGORITHMS,
                ComparisonMsg.ALGORITHMS_MEAN,
                ComparedCluster::isAlgorithm),
            start,
            rough,
            command);
  }

  private HBox withLabel(ComparisonMsg key, Node control) {
    Label label = Labels.line(i18n.bind(key), "muted");
    label.setLabelFor(control);
    return Boxes.centredRow(5, label, control);
  }

  private FlowPane clusters(
      ComparisonMsg heading, ComparisonMsg meaning, Predicate<ComparedCluster> those) {
    Label label = Labels.line(i18n.bind(heading));
    FlowPane pane = new FlowPane(12, 3, label);
    for (ComparedCluster cluster : ComparedCluster.values()) {
      if (those.test(cluster)) {
        CheckBox box =
            Buttons.withText(
                new CheckBox(),
                "compare-with-" + cluster.name().toLowerCase(Locale.ROOT),
                i18n.bind(cluster.title()));
        box.setMnemonicParsing(false);
        box.setSelected(model.isChosen(cluster));
        box.selectedProperty()
            .addListener((o, was, is) -> {
              model.choose(cluster, is);
              onChange.run();
            });
        boxes.put(cluster, box);
        pane.getChildren().add(box);
      }
    }
    pane.getChildren().add(Labels.line(i18n.bind(meaning), "muted"));
    return pane;
  }

  /** Updates the form, which is disabled during a run. */
  void show(boolean changeable) {
    scenario.setDisable(!changeable);
    seed.setDisable(!changeable);
    boxes.values().forEach(box -> box.setDisable(!changeable));
    offer.setText(
        model.scenarioDescription(i18n.locale().getLanguage()).map(i18n::text).orElse(""));
    command.setText(model.order().map(ComparisonRequest::commandLine).orElse(""));
  }

  void chooseAlgorithms() {
    boxes.forEach(
        (cluster, box) -> box.setSelected(cluster.isAlgorithm() && !cluster.isNamedEngine()));
  }

  void focus() {
    scenario.requestFocus();
  }
}
