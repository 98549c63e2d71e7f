package io.lifeboat.console.ui.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand.ChooseLevel;
import io.lifeboat.cluster.command.SwitchCommand.SetTolerance;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** Shows the active policy and lets the user choose the service and tolerance levels. */
final class LevelHeader extends VBox {
  private static final PseudoClass DEGRADED = PseudoClass.getPseudoClass("degraded");

  private final I18n i18n;
  private final Label level = new Label();
  private final Label age = new Label();
  private final Label choice = new Label();
  private final Label policy = new Label();
  private final Label fault = new Label();
  private final Label notes = new Label();
  private final ChoiceBox<LevelChoice> levels = new ChoiceBox<>();
  private final ChoiceBox<ToleranceLevel> tolerances = new ChoiceBox<>();
  private final Tooltip arms = new Tooltip();
  private final OverrideForm form;
  private final HBox now;
  private boolean updating;
  private @Nullable DegradationModel shown;

  /** A level, or null to let the policy decide. */
  private record LevelChoice(@Nullable ServiceLevel level) {}

  LevelHeader(Actions actions, I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("level-head");
    form = new OverrideForm("decide", actions, i18n);
    form.setOnClosed(this::onFormClosed);
    configureLabel(level, "degradation-level", "degradation-level");
    level.setMinWidth(USE_PREF_SIZE);
    configureLabel(age, "degradation-age", "muted");
    configureLabel(choice, "degradation-choice", "force-words");
    configureLabel(policy, "degradation-policy", "muted");
    configureLabel(fault, "degradation-fault", "policy-fault");
    configureLabel(notes, "degradation-notes", "tolerance-notes");
    for (Label each : List.of(choice, policy, fault, notes)) {
      each.setWrapText(true);
      each.setMinHeight(Region.USE_PREF_SIZE);
    }
    levels.setId("choose-level");
    levels.getStyleClass().add("level-choice");
    levels.getItems().add(new LevelChoice(null));
    Arrays.stream(ServiceLevel.values()).map(LevelChoice::new).forEach(levels.getItems()::add);
    levels.accessibleTextProperty().bind(i18n.bind(DegradationPanelMsg.LEVEL));
    levels.valueProperty().addListener((o, was, is) -> onLevelSelected(is));
    tolerances.setId("choose-tolerance");
    tolerances.getItems().setAll(ToleranceLevel.values());
    tolerances.accessibleTextProperty().bind(i18n.bind(DegradationPanelMsg.TOLERANCE));
    tolerances.valueProperty().addListener((o, was, is) -> onToleranceSelected(is));
    arms.setWrapText(true);
    arms.setMaxWidth(460);
    tolerances.setTooltip(arms);
    installConverters();
    now = new HBox(8, level, age);
    now.setAlignment(Pos.BASELINE_LEFT);
    FlowPane line =
        new FlowPane(
            18,
            5,
            createLabelledRow(DegradationPanelMsg.LEVEL, levels),
            createLabelledRow(DegradationPanelMsg.TOLERANCE, tolerances));
    line.setRowValignment(javafx.geometry.VPos.CENTER);
    getChildren().addAll(line, form, choice, policy, fault, notes);
  }

  /** The level with its age and reason, for an area that is always visible. */
  HBox currentLevelBox() {
    return now;
  }

  void addPolicyEditorLink(Runnable open) {
    Hyperlink link = new Hyperlink();
    link.setId("degradation-edit-policy");
    link.textProperty().bind(i18n.bind(PolicyMsg.CMD_OPEN));
    link.setOnAction(e -> open.run());
    policy.setGraphic(link);
    policy.setGraphicTextGap(12);
    policy.setContentDisplay(ContentDisplay.RIGHT);
  }

  private static void configureLabel(Label label, String id, String style) {
    label.setId(id);
    label.getStyleClass().add(style);
  }

  private HBox createLabelledRow(MessageKey key, Node control) {
    Label label = new Label();
    label.textProperty().bind(i18n.bind(key));
    label.getStyleClass().add("muted");
    label.setLabelFor(control);
    HBox box = new HBox(5, label, control);
    box.setAlignment(Pos.CENTER_LEFT);
    return box;
  }

  private void installConverters() {
    levels.setConverter(createConverter(LevelHeader::name));
    tolerances.setConverter(createConverter(DegradationFormatter::of));
    arms.setText(
        Arrays.stream(ToleranceLevel.values())
            .map(
                each ->
                    i18n.text(
                        DegradationPanelMsg.TOLERANCE_LINE,
                        DegradationFormatter.of(each),
                        DegradationFormatter.explain(each)))
            .collect(Collectors.joining("\n\n")));
  }

  private static Text name(LevelChoice choice) {
    ServiceLevel chosen = choice.level();
    return chosen == null
        ? Text.of(DegradationPanelMsg.LEVEL_AUTO)
        : DegradationFormatter.of(chosen);
  }

  private <T> StringConverter<T> createConverter(Function<T, Text> name) {
    return new StringConverter<>() {
      @Override
      public String toString(@Nullable T value) {
        return value == null ? "–" : i18n.text(name.apply(value));
      }

      @Override
      public T fromString(String string) {
        throw new UnsupportedOperationException("a choice is not typed");
      }
    };
  }

  // Actions

  private void onLevelSelected(@Nullable LevelChoice next) {
    if (updating || next == null) {
      return;
    }
    form.close();
    form.open(
        new LevelRequest(
            (reason, ms, here) ->
                new ChooseLevel(next.level(), OperatorName.current(), reason, ms, here),
            true,
            next.level() != null));
  }

  private void onToleranceSelected(@Nullable ToleranceLevel next) {
    if (updating || next == null) {
      return;
    }
    form.close();
    form.open(new LevelRequest((reason, ms, here) -> new SetTolerance(next), false, false));
  }

  private interface CommandFactory {
    Command create(String reason, @Nullable Long durationMs, boolean here);
  }

  private record LevelRequest(CommandFactory making, boolean hasReason, boolean canEnd)
      implements OverrideForm.OverrideRequest {
    @Override
    public Command command(String reason, @Nullable Long durationMs, boolean here) {
      return making.create(reason, durationMs, here);
    }
  }

  private void onFormClosed() {
    DegradationModel model = shown;
    if (model != null) {
      render(model);
    }
  }

  // Display

  void show(DegradationModel model) {
    if (!model.equals(shown)) {
      render(model);
    }
    form.updatePreview();
  }

  void refresh() {
    updating = true;
    try {
      installConverters();
    } finally {
      updating = false;
    }
    form.refresh();
    if (shown != null) {
      render(Objects.requireNonNull(shown));
    }
  }

  private void render(DegradationModel model) {
    shown = model;
    level.setText(i18n.text(model.level()));
    level.pseudoClassStateChanged(DEGRADED, model.degraded());
    Text since = model.levelAge();
    age.setText(since == null ? "" : i18n.text(since));
    showTexts(choice, model.choice());
    policy.setText(i18n.text(model.policy()));
    Text trouble = model.fault();
    showTexts(fault, trouble == null ? List.of() : List.of(trouble));
    showTexts(notes, model.notes());
    if (!form.isOpen()) {
      updating = true;
      try {
        levels.setValue(new LevelChoice(model.chosen()));
        tolerances.setValue(model.tolerance());
      } finally {
        updating = false;
      }
    }
  }

  private void showTexts(Label label, List<Text> said) {
    label.setText(said.stream().map(i18n::text).collect(Collectors.joining(" · ")));
    Labels.setShown(label, !said.isEmpty());
  }
}
