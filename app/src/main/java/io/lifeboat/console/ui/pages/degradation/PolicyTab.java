package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.degradation.policy.PolicyPanel;
import io.lifeboat.console.ui.pages.degradation.traffic.OutcomeStrip;
import javafx.scene.layout.BorderPane;

/** The policy editor above what is happening to requests. */
final class PolicyTab extends BorderPane {
  private final PolicyPanel editor;
  private final OutcomeStrip outcomes;

  PolicyTab(PolicyPanel editor, I18n i18n) {
    this.editor = editor;
    outcomes = new OutcomeStrip(i18n);
    setCenter(editor);
    setBottom(outcomes);
  }

  void show(ConsoleState state) {
    editor.show();
    outcomes.show(state);
  }
}
