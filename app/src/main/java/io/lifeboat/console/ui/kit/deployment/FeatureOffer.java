package io.lifeboat.console.ui.kit.deployment;

import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Labels;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;

/** Stands in for a page that is not in use: what it shows, and the button that turns it on. */
final class FeatureOffer extends VBox {
  private final Label sentence = Labels.wrapping("kit-sentence");
  private final Label note = Labels.wrapping("muted");
  private final ActionButton button;

  FeatureOffer(String id, Ikon icon, Runnable turnOn) {
    getStyleClass().add("feature-offer");
    sentence.setId(id + "-offer");
    note.setId(id + "-note");
    button = new ActionButton(id + "-turn-on", turnOn, "kit-primary");
    button.setMaxWidth(USE_PREF_SIZE);
    getChildren().addAll(new FontIcon(icon), sentence, button, note);
  }

  /**
   * Shows the offer.
   *
   * @param consequence what the button does, or why it cannot
   */
  void show(String subject, String action, String consequence, boolean possible) {
    sentence.setText(subject);
    button.show(action, consequence, possible);
    note.setText(consequence);
  }
}
