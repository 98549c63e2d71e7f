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
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The picture of the traffic above what customers get and its last minute. */
public final class TrafficPicture extends VBox {
  private static final long MINUTE_MICROS = 60_000_000;

  private final I18n i18n;
  private final FlowPicture flow;
  private final Label note = Labels.wrapping("muted");
  private final CustomerCards cards;
  private final ClientsChart chart;
  private List<Object> drawn = List.of();

  public TrafficPicture(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    getStyleClass().add("traffic-view");
    flow = new FlowPicture(i18n, appearance);
    cards = new CustomerCards(i18n);
    chart = new ClientsChart("last-minute", i18n, appearance);
    note.setId("flow-note");
    Card above = new Card(flow, note);
    setVgrow(flow, Priority.ALWAYS);
    setVgrow(above, Priority.ALWAYS);
    BorderPane history = new BorderPane(chart);
    Card below = new Card(history);
    below.getStyleClass().add("traffic-history");
    setVgrow(history, Priority.ALWAYS);
    layoutBoundsProperty().subscribe(_ -> arrange(history, below));
    getChildren().addAll(above, below);
    setMinSize(0, 0);
  }

  /** In a low window, the cards stand next to the chart. Above an open dock, both give way. */
  private void arrange(BorderPane history, Card below) {
    double em = note.getFont().getSize();
    double heightEms = getHeight() / em;
    boolean isTall = heightEms > 44;
    Labels.setShown(below, heightEms > 28);
    below.pseudoClassStateChanged(PseudoClass.getPseudoClass("tall"), isTall);
    if ((isTall ? history.getTop() : history.getLeft()) == null) {
      history.setTop(null);
      history.setLeft(isTall ? null : cards);
      history.setTop(isTall ? cards : null);
    }
    boolean isWide = getWidth() > 52 * em;
    below.pseudoClassStateChanged(PseudoClass.getPseudoClass("narrow"), !isWide);
    cards.setColumns(isTall && isWide ? 4 : 2);
  }

  /** Draws only when the gateway has reported, or a second has passed. */
  public void show(ConsoleState state) {
    DegradationState degradation = state.degradation();
    List<Object> wanted =
        List.of(
            degradation.gateway().latest(),
            degradation.switches(),
            state.workload(),
            state.nowMicros() / 1_000_000,
            i18n.language());
    if (!wanted.equals(drawn)) {
      drawn = wanted;
      TrafficModel model = TrafficModel.of(state);
      flow.show(model);
      note.setText(i18n.text(model.note()));
      cards.show(state);
      chart.showRecent(ServiceHistory.recent(state, MINUTE_MICROS));
    }
  }
}
