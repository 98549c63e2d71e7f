package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.Node;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** An action in a menu, above what it would do or why it cannot be done. */
public final class ActionMenuItem extends CustomMenuItem {
  private final Label line;

  public ActionMenuItem(String id, ActionItem item, Actions actions, I18n i18n) {
    line = Labels.line(i18n.text(item.statusText()), "menu-line");
    line.setWrapText(true);
    line.setMaxWidth(420);
    line.setTooltip(Tooltips.of(line.getText()));
    setContent(new VBox(new Label(i18n.text(item.name())), line));
    setId(id);
    setDisable(!item.isPossible());
    setOnAction(_ -> actions.submit(item.command()));
  }

  /** For a short menu, which has room for the whole sentence. */
  public ActionMenuItem inFull() {
    VBox wrapped =
        new VBox(((VBox) getContent()).getChildren().toArray(Node[]::new)) {
          // A menu asks for the height without giving a width.
          @Override
          protected double computePrefHeight(double width) {
            return super.computePrefHeight(line.getMaxWidth());
          }
        };
    wrapped.setPrefWidth(line.getMaxWidth());
    setContent(wrapped);
    return this;
  }
}
