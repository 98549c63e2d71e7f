package io.lifeboat.console.ui.pages.degradation;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** A degrade switch as one toggle, with what it frees and what it costs. */
final class SwitchRow extends HBox {
  private static final PseudoClass FORCED = PseudoClass.getPseudoClass("forced");
  private static final PseudoClass ON = PseudoClass.getPseudoClass("on");

  private final DegradeSwitch degradeSwitch;
  private final OverrideOptions options;
  private final I18n i18n;
  private final Switch toggle = new Switch();
  private final Label line = Labels.wrapping("switch-line");
  private final Label cost = Labels.wrapping("switch-cost");
  private final Tooltip meaning = Tooltips.wrapping();
  private final Button auto;
  private boolean isOn;
  private SwitchPosition next = SwitchPosition.FORCED_ON;

  SwitchRow(DegradeSwitch degradeSwitch, OverrideOptions options, I18n i18n) {
    this.degradeSwitch = degradeSwitch;
    this.options = options;
    this.i18n = i18n;
    String id = "degrade-" + kebabCase(degradeSwitch);
    getStyleClass().add("degrade-row");
    Label title =
        Labels.bound(
            i18n.bind(DegradationFormatter.of(degradeSwitch).capitalised().key()), "degrade-name");
    title.setLabelFor(toggle);
    title.setOnMouseClicked(e -> toggle.fire());
    toggle.setId(id);
    toggle.setMinWidth(USE_PREF_SIZE);
    toggle.accessibleTextProperty().bind(title.textProperty());
    toggle
        .accessibleHelpProperty()
        .bind(line.textProperty().concat(". ").concat(cost.textProperty()));
    toggle.selectedProperty().subscribe((was, is) -> onToggled(is));
    line.setId(id + "-line");
    cost.setId(id + "-cost");
    auto =
        Buttons.of(
            id + "-auto",
            i18n.bind(DegradationPanelMsg.BACK_TO_AUTO),
            () -> {
              toggle.requestFocus();
              options.submit(setting(SwitchPosition.AUTO), true);
            },
            "small");
    auto.setMinWidth(USE_PREF_SIZE);
    Tooltip.install(this, meaning);
    Boxes.stretched(title);
    // In a low window, the style sheet shows the cost next to the name instead of below it.
    StackPane corner =
        new StackPane(Boxes.uncut(Labels.line(cost.textProperty(), "switch-cost", "brief")), auto);
    corner.setAlignment(Pos.CENTER_RIGHT);
    HBox head = Boxes.centredRow(0, title, corner);
    VBox words = Boxes.column("degrade-words", head, line);
    if (degradeSwitch == DegradeSwitch.QUEUE_WRITES) {
      getStyleClass().add("degrade-option");
    } else {
      words.getChildren().add(cost);
      VBox.setVgrow(this, Priority.ALWAYS);
    }
    words.setAlignment(Pos.CENTER_LEFT);
    setHgrow(words, Priority.ALWAYS);
    getChildren().addAll(toggle, words);
  }

  /** Does what a click on the toggle does, and reports why if that is not possible. */
  void flip() {
    onToggled(!isOn);
  }

  private OverrideOptions.Setting setting(SwitchPosition position) {
    return (by, reason, ms, local) ->
        new SwitchCommand.ForceSwitch(degradeSwitch, position, by, reason, ms, local);
  }

  /** The toggle moves when a fact confirms the flip. */
  private void onToggled(boolean wanted) {
    if (wanted != isOn) {
      toggle.setSelected(isOn);
      options.submit(setting(next), next == SwitchPosition.AUTO);
    }
  }

  void show(ConsoleState state, @Nullable SwitchForecast forecast) {
    SwitchState now = state.degradation().switches().get(degradeSwitch);
    boolean isForced = now != null && now.isForced();
    isOn = SwitchFlip.isOn(degradeSwitch, state);
    next = SwitchFlip.next(degradeSwitch, state);
    toggle.setSelected(isOn);
    Text refusal = options.item(setting(next), next == SwitchPosition.AUTO).refusal();
    toggle.setDisable(refusal != null);
    auto.setDisable(refusal != null);
    auto.setVisible(isForced);
    meaning.setText(
        i18n.text(refusal == null ? DegradationFormatter.explain(degradeSwitch, true) : refusal));
    line.setText(
        SwitchLine.of(degradeSwitch, state, forecast).stream()
            .map(i18n::text)
            .collect(Collectors.joining(" · ")));
    cost.setText(i18n.text(SwitchLine.cost(degradeSwitch, state)));
    pseudoClassStateChanged(FORCED, isForced);
    pseudoClassStateChanged(ON, isOn);
  }
}
