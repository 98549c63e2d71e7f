package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.pages.degradation.traffic.TrafficPicture;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The traffic as the stage shows it: the picture, and each switch with the key that flips it. */
public final class SwitchedTraffic extends HBox {
  private final TrafficPicture picture;
  private final List<SwitchRow> rows = new ArrayList<>();

  public SwitchedTraffic(ViewContext context) {
    I18n i18n = context.i18n();
    setId("stage-traffic");
    picture = new TrafficPicture(i18n, context.appearance());
    setHgrow(picture, Priority.ALWAYS);
    OverrideOptions options =
        new OverrideOptions("stage", context.actions(), i18n, DegradationPanelMsg.SWITCHES);
    Card side = new Card();
    side.getStyleClass().add("traffic-side");
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      SwitchRow row = new SwitchRow(degradeSwitch, options, i18n);
      rows.add(row);
      row.getChildren().addFirst(Labels.of(Integer.toString(rows.size()), "stage-key"));
      VBox.setVgrow(row, Priority.ALWAYS);
    }
    side.getChildren().addAll(rows);
    getChildren().addAll(picture, side);
    setMinSize(0, 0);
  }

  /** Flips the switch with this number, counted from 1, if there is one. */
  public void flip(int number) {
    if (number >= 1 && number <= rows.size()) {
      rows.get(number - 1).flip();
    }
  }

  public void show(ConsoleState state) {
    picture.show(state);
    TrafficSummary traffic = TrafficSummary.of(state).orElse(null);
    rows.forEach(row -> row.show(state, traffic));
  }
}
