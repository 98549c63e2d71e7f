package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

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

  public static Label line(String text, String... styles) {
    Label label = plain(styles);
    label.setText(text);
    return label;
  }

  public static Label line(ObservableValue<String> text, String... styles) {
    Label label = plain(styles);
    label.textProperty().bind(text);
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

  public static Label withId(Label label, String id) {
    label.setId(id);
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

  /** Shows this text, or hides the label if it is null or empty. */
  public static void showOrHide(Labeled label, @Nullable String text) {
    label.setText(text == null ? "" : text);
    setShown(label, !label.getText().isEmpty());
  }

  public static void showOrHide(Labeled label, I18n i18n, @Nullable Text text) {
    showOrHide(label, text == null ? null : i18n.text(text));
  }
}
