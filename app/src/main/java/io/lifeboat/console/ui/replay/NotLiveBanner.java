package io.lifeboat.console.ui.replay;

import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.I18n;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** Says across the top of a window that it does not show the live cluster. */
public final class NotLiveBanner extends HBox {
  public NotLiveBanner(RecordingOrigin origin, I18n i18n) {
    setId("not-live");
    boolean trainee = origin.trainee();
    Label name = Labels.plain();
    name.setId("not-live-name");
    name.setGraphic(
        new FontIcon(trainee ? MaterialDesignA.ACCOUNT_SCHOOL_OUTLINE : MaterialDesignF.FILMSTRIP));
    name.textProperty()
        .bind(
            i18n.languageProperty()
                .map(
                    language ->
                        i18n.text(
                            trainee ? ReplayMsg.MARK_TRAINEE : ReplayMsg.MARK_RECORDING,
                            origin.name())));
    Label warning = Labels.plain();
    warning.textProperty().bind(i18n.bind(trainee ? ReplayMsg.NOT_YOURS : ReplayMsg.NOT_LIVE));
    warning.setMinWidth(USE_PREF_SIZE);
    warning.setMaxWidth(Double.MAX_VALUE);
    setHgrow(warning, Priority.ALWAYS);
    getChildren().addAll(name, warning);
    Runnable back = origin.backToLive();
    if (back != null) {
      Button button = new Button();
      button.setId("back-to-live");
      button.textProperty().bind(i18n.bind(ReplayMsg.TO_LIVE));
      button.setMinWidth(USE_PREF_SIZE);
      button.setOnAction(e -> back.run());
      getChildren().add(button);
    }
  }
}
