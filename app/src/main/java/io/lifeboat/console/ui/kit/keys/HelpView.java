package io.lifeboat.console.ui.kit.keys;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** An overview of all keyboard shortcuts. */
public final class HelpView extends StackPane {
  private final I18n i18n;
  private final GridPane grid = new GridPane();
  private int line;

  public HelpView(I18n i18n) {
    this.i18n = i18n;
    setId("help");
    getStyleClass().add("overlay");
    setVisible(false);
    Label title = Labels.line(i18n.bind(UiMsg.HELP_TITLE), "overlay-title");
    grid.getStyleClass().add("help-grid");
    for (int i = 0; i < 2; i++) {
      ColumnConstraints keys = new ColumnConstraints();
      keys.setMinWidth(Region.USE_PREF_SIZE);
      grid.getColumnConstraints().addAll(keys, new ColumnConstraints());
    }
    addRow("1 … 9", UiMsg.HELP_SELECT);
    addRow("K", UiMsg.HELP_KILL);
    addRow("I", UiMsg.HELP_ISOLATE);
    addRow("T", UiMsg.HELP_TRANSFER);
    for (ShellCommand command : ShellCommand.values()) {
      if (!command.keys().isEmpty()) {
        addRow(command == ShellCommand.FREEZE ? "Space  ." : command.keys(), command.message());
      }
    }
    addRow("Esc", UiMsg.HELP_BACK);
    addRow("← → ↑ ↓", UiMsg.HELP_ARROWS);
    addRow("+  −", UiMsg.HELP_ZOOM);
    addRow("End", UiMsg.HELP_END);
    addRow("Page ↑ ↓", PresentMsg.HELP_CLICKER);
    addRow("Tab", PresentMsg.HELP_PICTURE);
    addRow("X S W D O H", PresentMsg.HELP_FAULTS);
    addRow("B  .", SpeakerMsg.HELP_BLACK);
    addRow("N  P", SpeakerMsg.HELP_CHAPTER);
    addRow("Home  End", SpeakerMsg.HELP_NOTES);
    addRow("← →", ReplayMsg.HELP_STEP);
    addRow("Shift+← →", ReplayMsg.HELP_FIVE);
    addRow("Home  End", ReplayMsg.HELP_ENDS);
    addRow("[  ]", ReplayMsg.HELP_SPEED);
    addRow("B", ReplayMsg.HELP_BOOKMARK);
    Label note = Labels.line(i18n.bind(UiMsg.HELP_NOTE), "muted");
    note.setWrapText(true);
    VBox content = new VBox(12, title, grid, note);
    ScrollPane scroll = LiveScrollPane.fitted(content);
    VBox box = Boxes.column("overlay-box", scroll);
    box.setMaxSize(820, Region.USE_PREF_SIZE);
    StackPane.setAlignment(box, Pos.CENTER);
    Boxes.addWhenShown(this, box);
    setOnMousePressed(e -> setVisible(false));
  }

  private void addRow(String keys, MessageKey what) {
    Label key = Labels.line(keys, "key");
    Label text = Labels.line(i18n.bind(what));
    text.setWrapText(true);
    grid.add(key, line % 2 * 2, line / 2);
    grid.add(text, line % 2 * 2 + 1, line / 2);
    line++;
  }
}
