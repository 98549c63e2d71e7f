package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.engine.TerminalSetUp;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The line that prepares a terminal for a drill, with a button that copies it. */
final class TerminalLine extends VBox {
  TerminalLine(I18n i18n) {
    TextField line = new TextField(TerminalSetUp.line());
    line.setId("drill-terminal-line");
    line.setEditable(false);
    line.getStyleClass().add("command-line");
    line.accessibleTextProperty().bind(i18n.bind(DrillMsg.TERMINAL));
    Button copy =
        Buttons.of(
            "drill-terminal-copy",
            i18n.bind(DrillMsg.TERMINAL_COPY),
            () -> {
              line.selectAll();
              line.copy();
            });
    copy.setMinWidth(USE_PREF_SIZE);
    HBox.setHgrow(line, Priority.ALWAYS);
    getStyleClass().add("drill-tasks");
    getChildren()
        .addAll(
            Labels.bound(i18n.bind(DrillMsg.TERMINAL)),
            new HBox(6, line, copy),
            Labels.bound(i18n.bind(DrillMsg.TERMINAL_ENDPOINTS), "muted"));
  }
}
