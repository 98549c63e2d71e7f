package io.lifeboat.console.ui.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** Creates labels. None of them reads an underscore as a mnemonic. */
public final class Labels {
  private Labels() {}

  public static Label plain(String... styles) {
    Label label = new Label();
    label.setMnemonicParsing(false);
    label.getStyleClass().addAll(styles);
    return label;
  }

  /** A label that takes as many lines as its text needs. */
  public static Label wrapping(String... styles) {
    Label label = plain(styles);
    label.setWrapText(true);
    label.setMinHeight(Region.USE_PREF_SIZE);
    return label;
  }

  public static Label bound(ObservableValue<String> text, String... styles) {
    Label label = wrapping(styles);
    label.textProperty().bind(text);
    return label;
  }

  /** A hidden node takes no room. */
  public static void setShown(Node node, boolean shown) {
    node.setVisible(shown);
    node.setManaged(shown);
  }
}
