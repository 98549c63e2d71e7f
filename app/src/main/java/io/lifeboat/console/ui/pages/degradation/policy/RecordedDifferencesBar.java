package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.console.application.policy.DryRunController;
import io.lifeboat.console.application.policy.RecordedTick;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;

/** Counts the recorded measurements on which two policies differ, and steps through them. */
final class RecordedDifferencesBar extends FlowPane {
  private static final double MICROS_PER_SECOND = 1e6;

  private final DryRunController dryRun;
  private final I18n i18n;
  private final Label count = Labels.plain("recorded-count");
  private final Label at = new Label();
  private final ActionButton previous = new ActionButton("recorded-previous", () -> step(-1));
  private final ActionButton next = new ActionButton("recorded-next", () -> step(1));

  RecordedDifferencesBar(DryRunController dryRun, I18n i18n) {
    super(10, 6);
    this.dryRun = dryRun;
    this.i18n = i18n;
    setId("recorded");
    getStyleClass().add("recorded-bar");
    count.setId("recorded-count");
    at.setId("recorded-at");
    getChildren().addAll(count, previous, next, at);
  }

  private void step(int by) {
    dryRun.showTick(dryRun.nextDifference(by));
  }

  void show() {
    List<RecordedTick> ticks = dryRun.ticks();
    Labels.setShown(this, dryRun.choice() == DryRunController.Choice.RECORDED && !ticks.isEmpty());
    if (ticks.isEmpty()) {
      return;
    }
    long differing = dryRun.differenceCount();
    String text =
        differing == 0
            ? i18n.text(PolicyMsg.RECORDED_EQUAL, ticks.size())
            : i18n.text(PolicyMsg.RECORDED_DIFFERS, differing, ticks.size());
    int leftOut = dryRun.skippedCount();
    count.setText(
        leftOut == 0 ? text : text + " " + i18n.text(PolicyMsg.RECORDED_LEFT_OUT, leftOut));
    showStep(previous, PolicyMsg.PREVIOUS_DIFFERING, -1);
    showStep(next, PolicyMsg.NEXT_DIFFERING, 1);
    double seconds = ticks.get(dryRun.selectedTick()).atMicros() / MICROS_PER_SECOND;
    at.setText(
        i18n.text(
            PolicyMsg.RECORDED_AT,
            dryRun.selectedTick() + 1,
            ticks.size(),
            i18n.number(seconds, 1)));
  }

  private void showStep(ActionButton button, PolicyMsg name, int by) {
    boolean possible = dryRun.nextDifference(by) >= 0;
    button.show(i18n, name, possible ? name : PolicyMsg.NO_MORE_DIFFERING, possible);
  }
}
