package io.lifeboat.console.ui.drill;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.training.drill.DrillController;
import io.lifeboat.console.application.training.drill.MalfunctionKind;
import io.lifeboat.console.ui.control.ActionButton;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/**
 * The form in which the trainee names the fault and its location. It offers every kind of fault.
 */
final class DiagnosisForm extends VBox {
  /** A longer list fits neither above nor below the form on a small screen. */
  private static final int VISIBLE_KINDS = 10;

  private final DrillController desk;
  private final I18n i18n;
  private final ComboBox<MalfunctionKind> kinds = new ComboBox<>();
  private final FlowPane nodes = new FlowPane();
  private final ActionButton say;
  private final Label note = new Label();
  private List<NodeId> shown = List.of();

  DiagnosisForm(DrillController desk, I18n i18n) {
    this.desk = desk;
    this.i18n = i18n;
    getStyleClass().add("drill-diagnosis");
    kinds.setId("drill-kind");
    kinds.getItems().setAll(MalfunctionKind.values());
    kinds.setVisibleRowCount(VISIBLE_KINDS);
    kinds.setMaxWidth(Double.MAX_VALUE);
    kinds.setConverter(new MalfunctionConverter());
    kinds.accessibleTextProperty().bind(i18n.bind(DrillMsg.DIAGNOSIS_KIND));
    kinds.valueProperty().addListener((o, was, is) -> validateForm());
    nodes.getStyleClass().add("drill-tools");
    nodes.accessibleTextProperty().bind(i18n.bind(DrillMsg.DIAGNOSIS_NODES));
    say = new ActionButton("drill-say", this::submitDiagnosis);
    Label question = Labels.bound(i18n.bind(DrillMsg.DIAGNOSIS), "column-head");
    question.setMinWidth(USE_PREF_SIZE);
    say.setMinWidth(USE_PREF_SIZE);
    kinds.setMinWidth(0);
    kinds.setPrefWidth(0);
    HBox.setHgrow(kinds, Priority.ALWAYS);

    HBox.setHgrow(nodes, Priority.ALWAYS);
    note.setId("drill-diagnosis-note");
    note.setWrapText(true);
    note.getStyleClass().add("two-lines");
    HBox what = new HBox(6, question, kinds);
    what.setAlignment(Pos.CENTER_LEFT);
    getChildren().addAll(what, new HBox(6, nodes, say), note);
    validateForm();
  }

  private final class MalfunctionConverter extends StringConverter<MalfunctionKind> {
    @Override
    public String toString(@Nullable MalfunctionKind kind) {
      return kind == null ? "" : i18n.text(kind.label());
    }

    @Override
    public @Nullable MalfunctionKind fromString(String words) {
      return null; // The box is not editable.
    }
  }

  /** Updates the texts after a language change. */
  void refreshTexts() {
    MalfunctionKind chosen = kinds.getValue();
    kinds.setConverter(new MalfunctionConverter());
    kinds.getItems().setAll(MalfunctionKind.values());
    kinds.setValue(chosen);
    validateForm();
  }

  void show(List<NodeId> all) {
    if (all.equals(shown)) {
      return;
    }
    List<NodeId> chosen = selectedNodes();
    shown = all;
    nodes.getChildren().clear();
    for (NodeId node : all) {
      ToggleButton button = new ToggleButton(node.value());
      button.setId("drill-node-" + node);
      button.setSelected(chosen.contains(node));
      button.selectedProperty().addListener((o, was, is) -> validateForm());
      nodes.getChildren().add(button);
    }
    validateForm();
  }

  /**
   * Takes a node that was clicked on the ring. Before the kind is chosen, the trainee may only be
   * looking at nodes, so each click replaces the last. After that, it adds or removes the node.
   */
  void selectNode(NodeId node) {
    for (Node each : nodes.getChildren()) {
      ToggleButton button = (ToggleButton) each;
      boolean clicked = button.getText().equals(node.value());
      button.setSelected(kinds.getValue() == null ? clicked : clicked != button.isSelected());
    }
  }

  private List<NodeId> selectedNodes() {
    return nodes.getChildren().stream()
        .map(ToggleButton.class::cast)
        .filter(ToggleButton::isSelected)
        .map(button -> new NodeId(button.getText()))
        .toList();
  }

  /** Shows the verdict on a diagnosis until the trainee starts the next one. */
  void showResult(String verdict) {
    note.setText(verdict);
  }

  private void validateForm() {
    note.setText(i18n.text(DrillMsg.DIAGNOSIS_NODES));
    MalfunctionKind kind = kinds.getValue();
    boolean somewhere = kind != null && kind.isNodeSpecific();
    nodes.setDisable(kind != null && !somewhere);
    DrillMsg line =
        kind == null
            ? DrillMsg.DIAGNOSIS_NO_KIND
            : somewhere && selectedNodes().isEmpty()
                ? DrillMsg.DIAGNOSIS_NO_NODE
                : DrillMsg.DIAGNOSIS_MEANS;
    say.show(i18n.text(DrillMsg.DIAGNOSIS_SAY), i18n.text(line), line == DrillMsg.DIAGNOSIS_MEANS);
  }

  private void submitDiagnosis() {
    MalfunctionKind kind = kinds.getValue();
    if (kind != null) {
      desk.diagnose(kind, selectedNodes());
      nodes.getChildren().forEach(each -> ((ToggleButton) each).setSelected(false));
      kinds.setValue(null);
    }
  }
}
