package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.beans.binding.BooleanExpression;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The policy in force, its service level, the handling of each class, and the gateway's figures.
 */
final class PolicyInForceView extends BorderPane {
  private final I18n i18n;
  private final CommandChoice levels;
  private final VBox levelChoice;
  private final BooleanExpression showsDetails;
  private final Label level = Labels.wrapping();
  private final Label policy = Labels.wrapping("muted");
  private final Label fault = Labels.wrapping("policy-fault");
  private final TreatmentMatrix matrix;
  private final Label gateway = Labels.wrapping();

  PolicyInForceView(ViewContext context) {
    Actions actions = context.actions();
    i18n = context.i18n();
    setId("policy-in-force");
    OverrideOptions options =
        new OverrideOptions("level", actions, i18n, DegradationPanelMsg.LEVEL);
    levels = new CommandChoice(actions, i18n);
    levels.add(
        "level-auto",
        Text.of(DegradationPanelMsg.LEVEL_AUTO),
        Text.of(DegradationPanelMsg.LEVEL_AUTO_MEANS),
        () -> choose(null, options));
    for (ServiceLevel each : ServiceLevel.values()) {
      Text name = DegradationFormatter.of(each);
      levels.add(
          name.key().key(), name, DegradationFormatter.explain(each), () -> choose(each, options));
    }
    level.setId("degradation-level");
    policy.setId("degradation-policy");
    fault.setId("degradation-fault");
    gateway.setId("degradation-gateway");
    matrix = new TreatmentMatrix(i18n);
    levelChoice =
        new VBox(
            6,
            options,
            levels,
            level,
            Labels.bound(i18n.bind(DegradationPanelMsg.LEVEL_MEANS), "muted"));
    showsDetails = context.display().showsDetails();
    VBox content =
        Boxes.column(
            "sheet-body",
            new Card(levelChoice, policy, fault),
            new Card(i18n.bind(DegradationPanelMsg.GATEWAY), gateway),
            new Card(matrix));
    ScrollPane scroll = LiveScrollPane.fitted(content, "sheet");
    setCenter(scroll);
  }

  private static Command choose(@Nullable ServiceLevel level, OverrideOptions options) {
    return options
        .item(
            (by, reason, ms, local) -> new SwitchCommand.ChooseLevel(level, by, reason, ms, local),
            level == null)
        .command();
  }

  void show(ConsoleState state) {
    DegradationState degradation = state.degradation();
    ServiceLevel chosen = degradation.level() == null ? null : degradation.level().chosen();
    // A drill does not turn on the details, and may need the level.
    Labels.setShown(levelChoice, showsDetails.get() || chosen != null || state.ledger().hidden());
    levels.show(chosen == null ? 0 : 1 + chosen.ordinal());
    level.setText(
        DegradationTexts.level(state).stream().map(i18n::text).collect(Collectors.joining(" · ")));
    policy.setText(i18n.text(DegradationTexts.policy(degradation)));
    Labels.showOrHide(fault, DegradationTexts.policyFault(state).map(i18n::text).orElse(""));
    gateway.setText(
        DegradationTexts.gateway(state).stream().map(i18n::text).collect(Collectors.joining("\n")));
    matrix.show(
        degradation.treatments(),
        TrafficSummary.of(state).map(TrafficSummary::classes).orElse(Map.of()),
        CustomerExperience.isShop(state));
  }
}
