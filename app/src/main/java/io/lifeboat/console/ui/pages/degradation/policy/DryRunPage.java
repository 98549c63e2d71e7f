package io.lifeboat.console.ui.pages.degradation.policy;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.policy.Draft;
import io.lifeboat.console.application.policy.DraftFault;
import io.lifeboat.console.application.policy.DryRunController;
import io.lifeboat.console.application.policy.HealthFormatter;
import io.lifeboat.console.application.policy.HealthSample;
import io.lifeboat.console.application.policy.PolicyComparison;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.policy.PolicyEditor;
import io.lifeboat.console.application.policy.PolicyEditor.CheckState;
import io.lifeboat.console.application.policy.PolicyResults;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Compares the decisions of the edited policy and another one for the same measurement. */
final class DryRunPage extends VBox {
  private static final KeysByName<DryRunController.Choice> CHOICE_NAMES =
      KeysByName.of(DryRunController.Choice.class, PolicyMsg.class, "with-*");
  private static final String ACTIVE = "";

  private final PolicyEditor editor;
  private final DryRunController dryRun;
  private final I18n i18n;
  private final Map<DryRunController.Choice, RadioButton> choices =
      new EnumMap<>(DryRunController.Choice.class);
  private final Map<DryRunController.Choice, Label> reasons =
      new EnumMap<>(DryRunController.Choice.class);
  private final ChoiceBox<HealthSample> samples = new ChoiceBox<>();
  private final ChoiceBox<String> yardstick = new ChoiceBox<>();
  private final RecordedDifferencesBar recorded;
  private final Label summary = Labels.wrapping("dry-run-summary");
  private final Label health = Labels.wrapping("health-words");
  private final Label floor;
  private final VerdictGrid editedGrid;
  private final VerdictGrid comparedGrid;
  private final FlowPane tables;
  private boolean isUpdating;

  DryRunPage(PolicyController policies, I18n i18n, BooleanSupplier isShop) {
    this.editor = policies.editor();
    this.dryRun = policies.dryRun();
    this.i18n = i18n;
    getStyleClass().add("policy-page");
    editedGrid = new VerdictGrid("mine", i18n, isShop);
    comparedGrid = new VerdictGrid("other", i18n, isShop);
    tables = Boxes.flow("verdict-tables", editedGrid, comparedGrid);
    recorded = new RecordedDifferencesBar(dryRun, i18n);
    summary.setId("dry-run-summary");
    health.setId("dry-run-health");
    floor = Labels.bound(i18n.bind(PolicyMsg.DRY_FLOOR), "muted");
    getChildren().addAll(createChoiceBar(), recorded, summary, tables, health, floor);
    dryRun.setOnChange(this::show);
  }

  // Selection

  private FlowPane createChoiceBar() {
    ToggleGroup group = new ToggleGroup();
    FlowPane with = new FlowPane(12, 4);
    with.getStyleClass().add("dry-run-choices");
    for (DryRunController.Choice each : DryRunController.Choice.values()) {
      RadioButton button =
          Buttons.withText(
              new RadioButton(), "try-" + kebabCase(each), i18n.bind(CHOICE_NAMES.key(each)));
      button.setToggleGroup(group);
      button.setOnAction(e -> dryRun.choose(each));
      choices.put(each, button);
      Label reason = Labels.plain("muted");
      reasons.put(each, reason);
      HBox box =
          Boxes.centredRow(6, button, each == DryRunController.Choice.SAMPLE ? samples : reason);
      with.getChildren().add(box);
    }
    HBox beside = Boxes.centredRow(6, caption(PolicyMsg.COMPARE_WITH, yardstick), yardstick);
    with.getChildren().add(beside);
    samples.setId("try-samples");
    samples.accessibleTextProperty().bind(i18n.bind(PolicyMsg.WITH_SAMPLE));
    samples.getItems().setAll(HealthSample.values());
    samples.setValue(dryRun.sample());
    samples
        .valueProperty()
        .addListener((o, was, is) -> {
          if (is != null && !isUpdating) {
            dryRun.choose(is);
          }
        });
    yardstick.setId("compare-with");
    yardstick.getItems().add(ACTIVE);
    yardstick.getItems().addAll(BuiltInPolicies.NAMES);
    yardstick.setValue(ACTIVE);
    yardstick
        .valueProperty()
        .addListener((o, was, is) -> {
          if (is != null && !isUpdating) {
            dryRun.compareWith(is.equals(ACTIVE) ? null : is);
            show();
          }
        });
    refresh();
    return with;
  }

  private Label caption(PolicyMsg text, Node of) {
    Label label = Labels.line(i18n.bind(text), "muted");
    label.setLabelFor(of);
    return label;
  }

  /** Labels the choices in the current language. */
  void refresh() {
    isUpdating = true;
    samples.setConverter(Converters.of(sample -> i18n.text(PolicyLabels.of(sample))));
    yardstick.setConverter(
        Converters.of(name -> name.equals(ACTIVE) ? i18n.text(PolicyMsg.THE_ACTIVE) : name));
    isUpdating = false;
  }

  // Display

  /** The current choices. Cheap enough to call many times a second. */
  void showChoices() {
    isUpdating = true;
    choices.forEach((each, button) -> {
      boolean possible = dryRun.isPossible(each);
      button.setDisable(!possible);
      button.setSelected(each == dryRun.choice());
      PolicyMsg reason =
          each == DryRunController.Choice.NOW ? PolicyMsg.NOW_NONE : PolicyMsg.RECORDED_NONE;
      Label label = reasons.get(each);
      if (label != null) {
        Labels.showOrHide(label, possible ? "" : "(" + i18n.text(reason) + ")");
      }
    });
    isUpdating = false;
  }

  void show() {
    showChoices();
    recorded.show();
    PolicyComparison comparison = dryRun.comparison();
    boolean done = comparison != null && editor.state() == CheckState.VALID;
    Labels.setShown(tables, done);
    Labels.setShown(health, done);
    Labels.setShown(floor, done);
    if (comparison != null && done) {
      show(comparison);
    } else {
      summary.setText(placeholderText());
      Labels.setTroubled(summary, editor.state() == CheckState.FAULTY);
    }
  }

  private String placeholderText() {
    if (editor.state() == CheckState.FAULTY || editor.state() == CheckState.NOT_KNOWN) {
      return i18n.text(PolicyMsg.DRY_FAULTY);
    }
    if (dryRun.pendingCount() > 0) {
      return i18n.text(PolicyMsg.RECORDED_RUNNING, dryRun.pendingCount());
    }
    boolean noOther =
        dryRun.choice() == DryRunController.Choice.RECORDED && dryRun.baseline().isEmpty();
    return i18n.text(noOther ? PolicyMsg.RECORDED_NO_OTHER : PolicyMsg.DRY_WAITING);
  }

  private void show(PolicyComparison comparison) {
    Optional<Draft> against = dryRun.baseline();
    PolicyResults otherVerdicts = comparison.other();
    editedGrid.show(
        i18n.text(PolicyMsg.THIS_TEXT) + ": " + editor.draft().fileName(),
        comparison.mine(),
        otherVerdicts);
    String name = name(against);
    Labels.setShown(comparedGrid, otherVerdicts != null);
    if (otherVerdicts != null) {
      comparedGrid.show(name, otherVerdicts, comparison.mine());
    }
    health.setText(HealthFormatter.of(comparison.health()));
    summary.setText(summary(comparison, name));
    Labels.setTroubled(summary, !comparison.mine().hasResult());
  }

  private String name(Optional<Draft> against) {
    if (against.isEmpty()) {
      return "";
    }
    String policy = against.get().name();
    return dryRun.baselineName() == null ? i18n.text(PolicyMsg.THE_ACTIVE) + ": " + policy : policy;
  }

  private String summary(PolicyComparison comparison, String name) {
    DraftFault fault = comparison.mine().fault();
    if (fault != null) {
      return describeFailure(i18n.text(PolicyMsg.THIS_TEXT), fault);
    }
    PolicyResults beside = comparison.other();
    if (beside == null) {
      return i18n.text(PolicyMsg.DRY_ALONE);
    }
    if (beside.fault() != null) {
      return describeFailure(name, beside.fault());
    }
    int count = comparison.differences().size();
    return count == 0 ? i18n.text(PolicyMsg.DRY_EQUAL) : i18n.text(PolicyMsg.DRY_DIFFERS, count);
  }

  private String describeFailure(String who, DraftFault fault) {
    return "✕ " + i18n.text(PolicyMsg.DRY_FAILED, who, PolicyLabels.of(fault));
  }
}
