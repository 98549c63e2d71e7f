package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** All that a trainee's window shows while it would give an answer away: the tasks. */
public final class TerminalOnlyPage extends StackPane {
  private final DrillPanel tasks;

  public TerminalOnlyPage(DrillController drills, I18n i18n) {
    setId("terminal-only");
    tasks = new DrillPanel(drills, i18n);
    VBox.setVgrow(tasks, Priority.ALWAYS);
    VBox column =
        Boxes.column(
            "terminal-column",
            Labels.bound(i18n.bind(DrillMsg.TERMINAL_ONLY), "terminal-note"),
            tasks);
    getChildren().add(column);
  }

  public void show() {
    tasks.show();
  }
}
