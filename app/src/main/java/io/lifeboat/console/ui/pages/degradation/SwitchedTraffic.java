package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.degradation.traffic.TrafficPicture;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The traffic as the stage shows it: the picture, and each switch with the key that flips it. */
public final class SwitchedTraffic extends HBox {
  private final TrafficPicture picture;
  private final SwitchList switches;

  public SwitchedTraffic(ViewContext context) {
    I18n i18n = context.i18n();
    setId("stage-traffic");
    picture = new TrafficPicture(i18n, context.appearance());
    setHgrow(picture, Priority.ALWAYS);
    OverrideOptions options =
        new OverrideOptions("stage", context.actions(), i18n, DegradationPanelMsg.SWITCHES);
    switches = new SwitchList(options, i18n);
    int key = 1;
    for (SwitchRow row : switches.rows()) {
      row.getChildren().addFirst(Labels.of(Integer.toString(key++), "stage-key"));
    }
    VBox.setVgrow(switches, Priority.ALWAYS);
    Card side = new Card(switches);
    side.getStyleClass().add("traffic-side");
    getChildren().addAll(picture, side);
    setMinSize(0, 0);
  }

  /** Flips the switch with this number, counted from 1, if there is one. */
  public void flip(int number) {
    if (number >= 1 && number <= switches.rows().size()) {
      switches.rows().get(number - 1).flip();
    }
  }

  public void show(ConsoleState state) {
    picture.show(state);
    switches.show(state);
  }
}
