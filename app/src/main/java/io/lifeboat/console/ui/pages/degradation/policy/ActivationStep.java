package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.policy.ActivationController;
import io.lifeboat.console.application.policy.Draft;
import io.lifeboat.console.application.policy.DraftFault;
import io.lifeboat.console.application.policy.HealthSample;
import io.lifeboat.console.application.policy.PolicyComparison;
import io.lifeboat.console.application.policy.PolicyResults;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import javafx.css.PseudoClass;
import javafx.geometry.VPos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Previews the changes of activating a policy. Cancel has the focus. */
final class ActivationStep extends BorderPane {
  private static final PseudoClass DIFFERS = PseudoClass.getPseudoClass("differs");

  private final ActivationController activation;
  private final I18n i18n;
  private final BooleanSupplier isShop;
  private final Label title = Labels.plain("activation-title");
  private final Label summary = Labels.wrapping();
  private final GridPane rows = new GridPane();
  private final Button cancel;
  private final Button confirm;

  ActivationStep(ActivationController activation, I18n i18n, BooleanSupplier isShop) {
    this.isShop = isShop;
    this.activation = activation;
    this.i18n = i18n;
    setId("activation");
    getStyleClass().add("activation-step");
    title.setId("activation-title");
    summary.setId("activation-summary");
    rows.getStyleClass().add("activation-rows");
    cancel = Buttons.of("activation-cancel", i18n.bind(PolicyMsg.CANCEL), activation::close);
    confirm = Buttons.of("activation-confirm", activation::confirm);
    ScrollPane scroll = LiveScrollPane.fitted(rows, "policy-scroll");
    VBox top = Boxes.column("policy-page", title, summary);
    setTop(top);
    setCenter(scroll);
    HBox buttons = new HBox(6, cancel, confirm);
    buttons.getStyleClass().add("activation-buttons");
    setBottom(buttons);
  }

  void focusCancel() {
    cancel.requestFocus();
  }

  void show() {
    Draft wanted = activation.pendingDraft();
    if (wanted == null) {
      return;
    }
    title.setText(i18n.text(PolicyMsg.STEP_TITLE, wanted.fileName()));
    confirm.setText(i18n.text(PolicyMsg.STEP_CONFIRM, wanted.fileName()));
    confirm.setDisable(!activation.isReady());
    rows.getChildren().clear();
    ActivationController.Preview preview = activation.preview();
    if (preview == null) {
      summary.setText(i18n.text(PolicyMsg.STEP_WAITING));
      return;
    }
    summary.setText(i18n.text(summary(preview)));
    for (ActivationController.Row row : preview.rows()) {
      addRow(row, rows.getRowCount());
    }
  }

  private static Text summary(ActivationController.Preview preview) {
    if (!preview.faults().isEmpty()) {
      return Text.of(PolicyMsg.STEP_REFUSED, PolicyLabels.of(preview.faults().getFirst()));
    }
    if (preview.isFirst()) {
      return Text.of(PolicyMsg.STEP_FIRST);
    }
    long differing = preview.differenceCount();
    return differing == 0
        ? Text.of(PolicyMsg.STEP_EQUAL)
        : Text.of(PolicyMsg.STEP_DIFFERS, differing, preview.rows().size());
  }

  private void addRow(ActivationController.Row row, int index) {
    HealthSample sample = row.sample();
    Label name =
        Labels.line(
            i18n.text(sample == null ? PolicyMsg.STEP_NOW : PolicyLabels.of(sample)),
            "column-head");
    name.setMinWidth(Region.USE_PREF_SIZE);
    Label label = Labels.of(describeComparison(row.comparison()), "activation-words");
    label.setId("activation-row-" + index);
    label.pseudoClassStateChanged(DIFFERS, row.comparison().hasDifferences());
    rows.addRow(index, name, label);
    GridPane.setValignment(name, VPos.TOP);
  }

  private String describeComparison(PolicyComparison comparison) {
    DraftFault fault = comparison.mine().fault();
    if (fault != null) {
      return "✕ " + i18n.text(PolicyLabels.of(fault));
    }
    PolicyResults before = comparison.other();
    if (before == null) {
      return i18n.text(describeChanges(degradedRequestClasses(comparison.mine())));
    }
    if (before.fault() != null) {
      return "✕ "
          + i18n.text(PolicyMsg.DRY_FAILED, PolicyMsg.THE_ACTIVE, PolicyLabels.of(before.fault()));
    }
    List<Object> changes = new ArrayList<>();
    for (RequestClass request : shopFirst(comparison.differences())) {
      changes.add(
          Text.of(
              PolicyMsg.STEP_CHANGE,
              PolicyLabels.of(request, isShop.getAsBoolean()),
              DegradationFormatter.of(before.treatment(request)),
              DegradationFormatter.of(comparison.mine().treatment(request))));
    }
    return changes.isEmpty()
        ? i18n.text(PolicyMsg.STEP_SAME)
        : "≠ " + i18n.text(describeChanges(changes));
  }

  private static Text describeChanges(List<Object> changes) {
    return changes.isEmpty()
        ? Text.of(PolicyMsg.STEP_ALL_FULL)
        : Text.of(PolicyMsg.STEP_CHANGES, changes.size(), changes);
  }

  private List<Object> degradedRequestClasses(PolicyResults verdicts) {
    List<Object> words = new ArrayList<>();
    for (RequestClass request : shopFirst(RequestClass.values())) {
      if (verdicts.treatment(request) != Treatment.FULL) {
        words.add(
            Text.of(
                PolicyMsg.STEP_VERDICT,
                PolicyLabels.of(request, isShop.getAsBoolean()),
                DegradationFormatter.of(verdicts.treatment(request))));
      }
    }
    return words;
  }

  private List<RequestClass> shopFirst(Collection<RequestClass> requests) {
    return requests.stream()
        .sorted(
            Comparator.comparing(
                each -> isShop.getAsBoolean() && CustomerExperience.nameOf(each).isEmpty()))
        .toList();
  }
}
