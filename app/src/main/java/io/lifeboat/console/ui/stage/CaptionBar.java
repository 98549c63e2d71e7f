package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.training.demo.PartFigure;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;
import org.jspecify.annotations.Nullable;

/**
 * One caption in large type, a small line below it, and a figure next to both. Its height never
 * changes.
 */
final class CaptionBar extends HBox {
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final PseudoClass KEYS = PseudoClass.getPseudoClass("keys");

  /** The size of a caption relative to the small line, as in the style sheet. */
  private static final double FULL_SIZE = 1.6;

  private final Label title = new Label();
  private final Label line = new Label();

  private final StageFigure figure;

  CaptionBar(I18n i18n) {
    figure = new StageFigure("caption-figure", i18n);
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
    VBox words = Boxes.stretched(new VBox(title, line));
    words.setMinWidth(0);
    words.setPrefWidth(0);
    getChildren().addAll(words, figure);
    title.textProperty().subscribe(this::fitText);
    title.widthProperty().subscribe(this::fitText);
    title.heightProperty().subscribe(this::fitText);
  }

  void show(String caption, String small) {
    title.setText(caption);
    line.setText(small);
  }

  /** Null leaves the whole width to the words. */
  void showFigure(@Nullable PartFigure reading) {
    Labels.setShown(figure, reading != null);
    if (reading != null) {
      figure.show(null, reading);
    }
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
