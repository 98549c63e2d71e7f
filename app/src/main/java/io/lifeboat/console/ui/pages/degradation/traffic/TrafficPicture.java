package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.ui.dock.clients.ClientsChart;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The picture of the traffic above its last minute. */
public final class TrafficPicture extends VBox {
  private static final long MINUTE_MICROS = 60_000_000;

  private final I18n i18n;
  private final FlowPicture flow;
  private final Label note = Labels.wrapping("muted");
  private final CriticalFigures critical;
  private final ClientsChart chart;
  private List<Object> drawn = List.of();

  public TrafficPicture(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    getStyleClass().add("traffic-view");
    flow = new FlowPicture(i18n, appearance);
    critical = new CriticalFigures(i18n);
    chart = new ClientsChart("last-minute", i18n, appearance);
    note.setId("flow-note");
    Card above = new Card(flow, note);
    setVgrow(flow, Priority.ALWAYS);
    setVgrow(above, Priority.ALWAYS);
    HBox.setHgrow(chart, Priority.ALWAYS);
    HBox history = new HBox(critical, chart);
    Card below = new Card(history);
    setVgrow(history, Priority.ALWAYS);
    below.prefHeightProperty().bind(heightProperty().multiply(0.27));
    // Above an open dock, the streams need all the room.
    heightProperty()
        .subscribe(
            height -> Labels.setShown(below, height.doubleValue() > 28 * note.getFont().getSize()));
    getChildren().addAll(above, below);
    setMinSize(0, 0);
  }

  /** Draws only when the gateway has reported, or a second has passed. */
  public void show(ConsoleState state) {
    DegradationState degradation = state.degradation();
    List<Object> wanted =
        List.of(
            degradation.gateway().latest(),
            degradation.switches(),
            state.nowMicros() / 1_000_000,
            i18n.language());
    if (!wanted.equals(drawn)) {
      drawn = wanted;
      TrafficModel model = TrafficModel.of(state);
      flow.show(model);
      note.setText(i18n.text(model.note()));
      critical.show(model);
      chart.showRecent(ServiceHistory.recent(state, MINUTE_MICROS));
    }
  }
}
