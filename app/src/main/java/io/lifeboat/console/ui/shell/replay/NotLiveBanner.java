package io.lifeboat.console.ui.shell.replay;

import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** Says across the top of a window that it does not show the live cluster. */
public final class NotLiveBanner extends HBox {
  public NotLiveBanner(RecordingOrigin origin, ObservableValue<Boolean> isSimulated, I18n i18n) {
    setId("not-live");
    boolean trainee = origin.trainee();
    ReplayMsg mark = trainee ? ReplayMsg.MARK_TRAINEE : ReplayMsg.MARK_RECORDING;
    Label name = Labels.line(i18n.bind(mark, origin.name()));
    name.setId("not-live-name");
    name.setGraphic(
        new FontIcon(trainee ? MaterialDesignA.ACCOUNT_SCHOOL_OUTLINE : MaterialDesignF.FILMSTRIP));
    ReplayMsg notLive = trainee ? ReplayMsg.NOT_YOURS : ReplayMsg.NOT_LIVE;
    Label warning =
        Labels.line(
            isSimulated.flatMap(is -> i18n.bind(is ? ReplayMsg.NOT_LIVE_SIMULATED : notLive)));
    warning.setMinWidth(USE_PREF_SIZE);
    Boxes.stretched(warning);
    getChildren().addAll(name, warning);
    Runnable back = origin.backToLive();
    if (back != null) {
      Button button = Buttons.of("back-to-live", i18n.bind(ReplayMsg.TO_LIVE), back);
      button.setMinWidth(USE_PREF_SIZE);
      getChildren().add(button);
    }
  }
}
