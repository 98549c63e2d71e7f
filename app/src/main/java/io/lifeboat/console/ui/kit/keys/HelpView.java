package io.lifeboat.console.ui.kit.keys;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** An overview of all keyboard shortcuts. It has the focus while it is shown. */
public final class HelpView extends StackPane {
  private static final double LINE_PX = 40;

  private final I18n i18n;
  private final GridPane grid = new GridPane();
  private final ScrollPane scroll;
  private @Nullable Node focusedBefore;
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
    scroll = LiveScrollPane.fitted(content);
    VBox box = Boxes.column("overlay-box", scroll);
    box.setMaxSize(820, Region.USE_PREF_SIZE);
    StackPane.setAlignment(box, Pos.CENTER);
    Boxes.addWhenShown(this, box);
    setOnMousePressed(e -> setVisible(false));
    visibleProperty().subscribe((was, is) -> moveFocus(is));
    // A click on the scroll bar must not take the keys away.
    scroll.focusedProperty().subscribe((was, is) -> requestFocus());
  }

  private void moveFocus(boolean isShown) {
    if (isShown && getScene() != null) {
      focusedBefore = getScene().getFocusOwner();
      requestFocus();
    } else if (focusedBefore != null) {
      focusedBefore.requestFocus();
      focusedBefore = null;
    }
  }

  /** Scrolls the list, and returns whether this is a key that does so. */
  boolean scrollByKey(KeyEvent e) {
    if (!isVisible() || !Keystrokes.isPlain(e)) {
      return false;
    }
    double page = scroll.getViewportBounds().getHeight() - LINE_PX;
    switch (e.getCode()) {
      case UP, LEFT -> scrollBy(-LINE_PX);
      case DOWN, RIGHT -> scrollBy(LINE_PX);
      case PAGE_UP -> scrollBy(-page);
      case PAGE_DOWN -> scrollBy(page);
      case HOME -> scroll.setVvalue(0);
      case END -> scroll.setVvalue(1);
      default -> {
        return false;
      }
    }
    return true;
  }

  private void scrollBy(double pixels) {
    double hidden =
        scroll.getContent().getLayoutBounds().getHeight() - scroll.getViewportBounds().getHeight();
    if (hidden > 0) {
      scroll.setVvalue(Math.clamp(scroll.getVvalue() + pixels / hidden, 0, 1));
    }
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
