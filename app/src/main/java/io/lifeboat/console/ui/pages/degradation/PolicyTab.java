package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.pages.degradation.policy.PolicyPanel;
import io.lifeboat.console.ui.pages.degradation.traffic.OutcomeStrip;
import javafx.scene.layout.BorderPane;

/** The editor and the policy in force, above what is happening to requests. */
final class PolicyTab extends BorderPane {
  private final PolicyInForceView inForce;
  private final PolicyPanel editor;
  private final OutcomeStrip outcomes;

  PolicyTab(ViewContext context, PolicyController policies, FilePicker files) {
    inForce = new PolicyInForceView(context);
    editor =
        new PolicyPanel(
            policies,
            context.i18n(),
            files,
            inForce,
            () -> CustomerExperience.isShop(context.display().latest()));
    outcomes = new OutcomeStrip(context.i18n());
    setCenter(editor);
    setBottom(outcomes);
  }

  void openEditor() {
    editor.openEditor();
  }

  void openInForce() {
    editor.openPage(PolicyPanel.Page.IN_FORCE);
  }

  void show(ConsoleState state) {
    editor.show();
    inForce.show(state);
    outcomes.show(state);
  }
}
