package io.lifeboat.console.ui.kit.control;

import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** A large value with a caption below it. */
@SuppressWarnings("this-escape") // the constructor only fills lists that VBox has created
public class Figure extends VBox {
  private final Label value = Labels.plain("kit-value");
  private final Label caption = Labels.wrapping("muted");

  /** The id is that of the value. */
  public Figure(String id) {
    getStyleClass().add("kit-figure");
    value.setId(id);
    getChildren().addAll(value, caption);
  }

  public final void show(String text, String name) {
    value.setText(text);
    caption.setText(name);
  }

  public final void setTroubled(boolean troubled) {
    Labels.setTroubled(value, troubled);
  }
}
