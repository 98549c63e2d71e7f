package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The form in which the trainee names the fault and its location. */
final class DiagnosisForm extends VBox {
  private final DrillController drills;
  private final I18n i18n;
  private final KindChooser kinds;
  private final FlowPane nodes = Boxes.flow("drill-tools");
  private final ActionButton say;
  private final ActionButton postpone;
  private final Label note = Labels.wrapping("diagnosis-note");
  private List<NodeId> shown = List.of();
  private @Nullable Diagnosis result;

  /** The node that was last clicked on the ring; null once a diagnosis is submitted. */
  private @Nullable NodeId clicked;

  private boolean wasClickedForKind;

  /**
   * @param onPostpone receives the reason for which the trainee wants to postpone a change
   */
  DiagnosisForm(
      DrillController drills, I18n i18n, BiConsumer<MalfunctionKind, List<NodeId>> onPostpone) {
    this.drills = drills;
    this.i18n = i18n;
    getStyleClass().add("drill-diagnosis");
    kinds = new KindChooser(i18n, this::focusNextStep);
    kinds.valueProperty().addListener((o, was, is) -> validateForm());
    nodes.accessibleTextProperty().bind(i18n.bind(DrillMsg.DIAGNOSIS_NODES));
    say = new ActionButton("drill-say", this::submitDiagnosis);
    say.setMinWidth(USE_PREF_SIZE);
    postpone =
        new ActionButton(
            "drill-postpone",
            () -> onPostpone.accept(Objects.requireNonNull(kinds.getValue()), selectedNodes()));
    postpone.setMinWidth(USE_PREF_SIZE);
    Labels.setShown(postpone, false);
    kinds.setMinWidth(0);
    kinds.setPrefWidth(0);

    HBox.setHgrow(kinds, Priority.ALWAYS);
    HBox.setHgrow(nodes, Priority.ALWAYS);
    note.setId("drill-diagnosis-note");
    // The note may grow, so it stands above the controls, which must not move.
    getChildren().addAll(note, new HBox(6, kinds, postpone), new HBox(6, nodes, say));
    validateForm();
  }

  /** Updates the texts after a language change. */
  void refreshTexts() {
    kinds.refreshTexts();
    validateForm();
  }

  void show(List<MalfunctionKind> choices, List<NodeId> all, boolean mayPostpone) {
    Labels.setShown(postpone, mayPostpone);
    kinds.setChoices(choices);
    if (all.equals(shown)) {
      return;
    }
    List<NodeId> chosen = selectedNodes();
    shown = all;
    nodes.getChildren().clear();
    for (NodeId node : all) {
      ToggleButton button = new ToggleButton(i18n.nameOf(node));
      button.setId("drill-node-" + node);
      button.setUserData(node);
      button.setSelected(chosen.contains(node));
      button.selectedProperty().addListener((o, was, is) -> validateForm());
      button.setOnAction(e -> forgetRingClicks(button));
      nodes.getChildren().add(button);
    }
    validateForm();
  }

  /**
   * Takes a node that was clicked on the ring. Earlier clicks may have been only for looking, so a
   * node replaces the last one, and a link keeps the last two. A partition collects the clicks
   * since it was chosen.
   */
  void selectNode(NodeId node) {
    MalfunctionKind kind = kinds.getValue();
    List<NodeId> next = new ArrayList<>();
    if (kind == MalfunctionKind.PARTITION && wasClickedForKind) {
      next.addAll(selectedNodes());
    } else if (kind != null && kind.isOnLink() && clicked != null && !clicked.equals(node)) {
      next.add(clicked);
    }
    if (!next.remove(node)) {
      next.add(node);
    }
    clicked = node;
    wasClickedForKind = kind != null;
    for (Node each : nodes.getChildren()) {
      ToggleButton button = (ToggleButton) each;
      button.setSelected(next.contains((NodeId) button.getUserData()));
    }
  }

  /** A trainee who uses the buttons has clicked the ring only to look. */
  private void forgetRingClicks(ToggleButton pressed) {
    if (clicked != null && !wasClickedForKind) {
      nodes.getChildren().forEach(each -> ((ToggleButton) each).setSelected(each.equals(pressed)));
    }
    clicked = null;
  }

  void focusKind() {
    kinds.focusField();
  }

  /** Leaving the field also gives the one-key shortcuts back. */
  private void focusNextStep() {
    if (nodes.isDisabled() || nodes.getChildren().isEmpty()) {
      say.button().requestFocus();
    } else {
      nodes.getChildren().getFirst().requestFocus();
    }
  }

  private List<NodeId> selectedNodes() {
    return nodes.getChildren().stream()
        .map(ToggleButton.class::cast)
        .filter(ToggleButton::isSelected)
        .map(button -> (NodeId) button.getUserData())
        .toList();
  }

  /** Shows the verdict on a diagnosis until the trainee starts the next one. */
  void showResult(@Nullable Diagnosis last) {
    result = last;
    validateForm();
  }

  private void validateForm() {
    MalfunctionKind kind = kinds.getValue();
    Diagnosis last = kind == null ? result : null;
    note.setText(
        i18n.text(last == null ? Text.of(instruction(kind)) : DrillFormatter.verdict(last)));
    Labels.setTroubled(note, last != null && !last.right());
    boolean somewhere = kind != null && kind.isNodeSpecific();
    nodes.setDisable(kind != null && !somewhere);
    DrillMsg line =
        kind == null
            ? DrillMsg.DIAGNOSIS_NO_KIND
            : somewhere && selectedNodes().isEmpty()
                ? DrillMsg.DIAGNOSIS_NO_NODE
                : DrillMsg.DIAGNOSIS_MEANS;
    say.show(i18n, DrillMsg.DIAGNOSIS_SAY, line, line == DrillMsg.DIAGNOSIS_MEANS);
    boolean hasReason = line == DrillMsg.DIAGNOSIS_MEANS;
    postpone.show(
        i18n,
        DrillMsg.POSTPONE,
        hasReason ? DrillMsg.POSTPONE_MEANS : DrillMsg.POSTPONE_NO_REASON,
        hasReason);
  }

  private DrillMsg instruction(@Nullable MalfunctionKind kind) {
    if (kind == null) {
      return postpone.isVisible() ? DrillMsg.DIAGNOSIS_IN_CHANGE : DrillMsg.DIAGNOSIS_NO_KIND;
    }
    if (kind == MalfunctionKind.PARTITION) {
      return DrillMsg.DIAGNOSIS_SIDE;
    }
    return kind.isOnLink()
        ? DrillMsg.DIAGNOSIS_ENDS
        : kind.isNodeSpecific() ? DrillMsg.DIAGNOSIS_NODES : DrillMsg.DIAGNOSIS_NOWHERE;
  }

  private void submitDiagnosis() {
    MalfunctionKind kind = kinds.getValue();
    if (kind != null) {
      drills.diagnose(kind, selectedNodes());
      nodes.getChildren().forEach(each -> ((ToggleButton) each).setSelected(false));
      clicked = null;
      kinds.setValue(null);
    }
  }
}
