package io.lifeboat.console.ui.stage;

import io.lifeboat.console.ui.kit.theme.Fonts;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/** One caption in large type, and a small line below it. Its height never changes. */
final class CaptionBar extends VBox {
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final PseudoClass KEYS = PseudoClass.getPseudoClass("keys");

  /** The size of a caption relative to the small line, as in the style sheet. */
  private static final double FULL_SIZE = 1.6;

  private final Label title = new Label();
  private final Label line = new Label();

  CaptionBar() {
    setId("caption");
    getStyleClass().add("caption-bar");
    title.setId("caption-title");
    title.setWrapText(true);
    title.setMinSize(0, 0);
    title.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
    title.setPrefHeight(0);
    VBox.setVgrow(title, Priority.ALWAYS);
    line.setId("caption-line");
    line.setWrapText(true);
    line.setMinSize(0, USE_PREF_SIZE);
    getChildren().addAll(title, line);
    title.textProperty().subscribe(this::fitText);
    title.widthProperty().subscribe(this::fitText);
    title.heightProperty().subscribe(this::fitText);
  }

  void show(String caption, String small) {
    title.setText(caption);
    line.setText(small);
  }

  /** Marks a small line that only lists keys, which a saved picture leaves out. */
  void setListsKeys(boolean on) {
    line.pseudoClassStateChanged(KEYS, on);
  }

  private void fitText() {
    Text measure = new Text(title.getText());
    measure.setWrappingWidth(title.getWidth());
    measure.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER);
    measure.setFont(Fonts.bold(line.getFont().getSize() * FULL_SIZE));
    title.pseudoClassStateChanged(LONG, measure.getLayoutBounds().getHeight() > title.getHeight());
  }
}
