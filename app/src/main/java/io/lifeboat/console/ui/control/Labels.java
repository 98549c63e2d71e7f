package io.lifeboat.console.ui.control;

import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** Creates labels. None of them reads an underscore as a mnemonic. */
public final class Labels {
  private static final PseudoClass TROUBLED = PseudoClass.getPseudoClass("troubled");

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

  /** A wrapping label with this text. */
  public static Label of(String text, String... styles) {
    Label label = wrapping(styles);
    label.setText(text);
    return label;
  }

  public static Label bound(ObservableValue<String> text, String... styles) {
    Label label = wrapping(styles);
    label.textProperty().bind(text);
    return label;
  }

  /** Marks a node as abnormal, for the style sheets. */
  public static void setTroubled(Node node, boolean troubled) {
    node.pseudoClassStateChanged(TROUBLED, troubled);
  }

  /** A hidden node takes no room. */
  public static void setShown(Node node, boolean shown) {
    node.setVisible(shown);
    node.setManaged(shown);
  }
}
