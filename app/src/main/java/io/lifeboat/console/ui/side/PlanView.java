package io.lifeboat.console.ui.side;

import io.lifeboat.console.application.healing.PlanStep;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.SteadyButton;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows the steps back to health. Only the first one has a button and a command for a terminal. */
final class PlanView extends BorderPane {
  private static final PseudoClass FIRST = PseudoClass.getPseudoClass("first");

  private final ViewContext context;
  private final I18n i18n;
  private final Label reason = Labels.withId(Labels.wrapping("plan-reason"), "plan-reason");
  private final Label nothing = Labels.withId(Labels.wrapping("empty-words"), "plan-nothing");
  private final List<StepView> steps = new ArrayList<>();
  private final VBox list = Boxes.column("plan-steps");
  private final SteadyButton button = new SteadyButton();
  private final Label terminal = Labels.withId(Labels.wrapping("command-line"), "plan-terminal");
  private final Label evidence = Labels.withId(Labels.wrapping(), "plan-evidence");
  private final VBox evidenceSection;
  private final Button copy = Buttons.of("plan-copy", this::copyScript);
  private String script = "";
  private String copied = "";

  PlanView(ViewContext context) {
    this.context = context;
    i18n = context.i18n();
    setId("plan");
    button.getStyleClass().add("plan-action");
    button.setMaxWidth(USE_PREF_SIZE);
    evidenceSection =
        Boxes.column(
            "plan-evidence", Labels.line(i18n.bind(PlanMsg.HOW_TO_TELL), "column-head"), evidence);
    StepView first = new StepView(1, button, terminal, copy);
    first.pseudoClassStateChanged(FIRST, true);
    steps.add(first);
    list.getChildren().add(first);
    setCenter(
        LiveScrollPane.vertical(Boxes.column("plan", reason, nothing, list, evidenceSection)));
  }

  void show(RecoveryPlan plan) {
    List<PlanStep> all = plan.steps();
    while (steps.size() < all.size()) {
      steps.add(new StepView(steps.size() + 1));
      list.getChildren().add(steps.getLast());
    }
    for (int place = 0; place < steps.size(); place++) {
      Labels.setShown(steps.get(place), place < all.size());
      if (place < all.size()) {
        steps.get(place).show(all.get(place));
      }
    }
    Labels.showOrHide(reason, i18n, plan.reason());
    boolean isRunning = context.display().latest().phase() == ConsoleState.Phase.RUNNING;
    Text idle = Text.of(isRunning ? PlanMsg.NOTHING : PlanMsg.NOT_RUNNING);
    Labels.showOrHide(nothing, i18n, all.isEmpty() && plan.reason() == null ? idle : null);
    SteadyButton.Offer offer =
        plan.nextAction()
            .map(step -> SteadyButton.Offer.of("plan-action", step, context.actions(), i18n))
            .orElse(null);
    button.offer(offer);
    Labels.setShown(button, offer != null);
    Labels.showOrHide(
        terminal, all.isEmpty() ? null : String.join("\n", all.getFirst().terminalLines()));
    script = all.isEmpty() ? "" : all.getFirst().script();
    copied = script.equals(copied) ? copied : "";
    copy.setText(i18n.text(copied.isEmpty() ? PlanMsg.COPY : PlanMsg.COPIED));
    Labels.setShown(copy, !script.isEmpty());
    Labels.setShown(evidenceSection, !all.isEmpty());
    evidence.setText(
        all.stream()
            .map(step -> i18n.text(step.evidence()))
            .distinct()
            .collect(Collectors.joining("\n")));
  }

  private void copyScript() {
    Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, script));
    copied = script;
    copy.setText(i18n.text(PlanMsg.COPIED));
  }

  private final class StepView extends HBox {
    private final Label name = Labels.wrapping("plan-name");
    private final Label benefit = Labels.wrapping("plan-benefit");

    StepView(int number, Node... more) {
      getStyleClass().add("plan-step");
      name.setId("plan-name-" + number);
      benefit.setId("plan-benefit-" + number);
      VBox words = Boxes.stretched(Boxes.column("plan-words", name, benefit));
      words.getChildren().addAll(more);
      words.setMinWidth(0);
      getChildren().addAll(Boxes.uncut(Labels.line(String.valueOf(number), "plan-number")), words);
    }

    void show(PlanStep step) {
      name.setText(i18n.text(step.name()));
      benefit.setText(i18n.text(step.benefit()));
      Labels.setTroubled(this, step.losesData());
    }
  }
}
