package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.util.Duration;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;

/** Creates plain buttons. One that explains why it is disabled is an {@link ActionButton}. */
public final class Buttons {
  private Buttons() {}

  public static Button of(
      String id, ObservableValue<String> name, Runnable action, String... styles) {
    Button button = of(id, action, styles);
    button.textProperty().bind(name);
    return button;
  }

  /** A button whose name is set later. */
  public static Button of(String id, Runnable action, String... styles) {
    Button button = new Button();
    button.setId(id);
    button.setMnemonicParsing(false);
    button.getStyleClass().addAll(styles);
    button.setOnAction(e -> action.run());
    return button;
  }

  /** Gives a toggle, a check box, a link or a menu button its id and its name. */
  public static <T extends Labeled> T withText(T button, String id, ObservableValue<String> name) {
    button.setId(id);
    button.textProperty().bind(name);
    return button;
  }

  /** A button with an icon, and a name for its tooltip and for screen readers. */
  public static Button icon(
      String id, Ikon icon, ObservableValue<String> name, Runnable action, String... styles) {
    return withIcon(of(id, action), id, icon, name, styles);
  }

  public static <T extends ButtonBase> T withIcon(
      T button, String id, Ikon icon, ObservableValue<String> name, String... styles) {
    button.setId(id);
    button.getStyleClass().addAll(styles);
    button.setGraphic(new FontIcon(icon));
    button.setTooltip(Tooltips.bound(name));
    button.getTooltip().setShowDelay(Duration.millis(300));
    button.accessibleTextProperty().bind(name);
    return button;
  }

  /** The cross that closes a detail. */
  public static Button close(String id, I18n i18n, Runnable action) {
    Button button = of(id, action, "flat", "small");
    button.setText("×");
    button.setMinWidth(Region.USE_PREF_SIZE);
    button.setTooltip(Tooltips.bound(i18n.bind(UiMsg.CLOSE)));
    button.accessibleTextProperty().bind(i18n.bind(UiMsg.CLOSE));
    return button;
  }

  public static MenuItem menuItem(String id, ObservableValue<String> name, Runnable action) {
    MenuItem item = menuItem(id, "", action);
    item.textProperty().bind(name);
    return item;
  }

  public static MenuItem menuItem(String id, String name, Runnable action) {
    MenuItem item = new MenuItem(name);
    item.setId(id);
    item.setMnemonicParsing(false);
    item.setOnAction(e -> action.run());
    return item;
  }
}
