package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The workers next to the picture, by clicks. */
@Tag("integration")
class WorkersInWindowTest extends WorkersWindow {
  private void setTime(String field, String seconds) throws Exception {
    focus("lease-" + field);
    press(KeyCode.SHORTCUT, KeyCode.A);
    type(seconds);
  }

  @Test
  void frozenHolderWritesLateUntilLedgerFences() throws Exception {
    assertThat(isThere("workers") || isThere("quick-worker")).isFalse();
    startWorkers();
    setTime("leaseMs", "2.5");
    click("lease-apply");
    await("the refusal", () -> textOf("lease-mistake").contains("must be longer than the renewal"));
    setTime("renewDeadlineMs", "2");
    click("lease-apply");
    await(
        "the new times",
        () -> (textOf("worker-A-standing") + textOf("worker-B-standing")).contains("ends in 3 s"));

    click("quick-worker");
    await(
        "the lesson",
        () ->
            textOf("workers-lesson")
                .contains("its lease of 2.5 s ran out. It did not notice, and wrote again."));
    assertThat(textOf("ledger-stale")).doesNotStartWith("0");

    click("ledger-fencing");
    await(
        "one worker",
        () -> !(textOf("worker-A-standing") + textOf("worker-B-standing")).contains("has ended"));
    String stale = textOf("ledger-stale");
    click("quick-worker");
    await("the refusal", () -> textOf("workers-lesson").contains("refused its older token"));
    assertThat(textOf("ledger-stale")).isEqualTo(stale);

    openByPalette("Remove the workers");
    await("the plain picture", () -> !isThere("workers"));
  }
}
