package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.clients.ServiceFormatter;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** How critical requests fare, next to how they did before the operator's last flip. */
final class CriticalFigures extends HBox {
  private final I18n i18n;
  private final Figure served = new Figure("critical-served");
  private final Figure latency = new Figure("critical-latency");
  private final Label servedBefore = Labels.wrapping("flip-before");
  private final Label latencyBefore = Labels.wrapping("flip-before");

  CriticalFigures(I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("critical-figures");
    servedBefore.setId("critical-served-before");
    latencyBefore.setId("critical-latency-before");
    served.getChildren().add(servedBefore);
    latency.getChildren().add(latencyBefore);
    getChildren().addAll(served, latency);
    setMinWidth(USE_PREF_SIZE);
  }

  void show(TrafficModel model) {
    TrafficSummary traffic = model.traffic();
    RequestRates critical = model.of(RequestPriority.CRITICAL);
    served.show(
        share(traffic),
        i18n.text(
            critical.ended() + critical.offered() == 0
                ? Text.of(DegradationPanelMsg.CRITICAL_NONE)
                : critical.stale() > 0
                    ? Text.of(
                        DegradationPanelMsg.CRITICAL_PARTLY_STALE,
                        critical.stale() / critical.ended())
                    : Text.of(DegradationPanelMsg.CRITICAL_SERVED)));
    served.setTroubled(critical.served() < 0.99 * critical.ended());
    latency.show(latency(traffic), i18n.text(DegradationPanelMsg.CRITICAL_LATENCY));
    Double p99 = traffic == null ? null : traffic.criticalP99Ms();
    latency.setTroubled(p99 != null && p99 >= ServiceFormatter.SLOW_MS);
    TrafficSummary before = model.before();
    boolean compares = before != null && before.of(RequestPriority.CRITICAL).ended() > 0;
    servedBefore.setText(compares ? i18n.text(DegradationPanelMsg.BEFORE, share(before)) : "");
    latencyBefore.setText(compares ? i18n.text(DegradationPanelMsg.BEFORE, latency(before)) : "");
  }

  private String share(@Nullable TrafficSummary traffic) {
    RequestRates critical =
        traffic == null ? RequestRates.NONE : traffic.of(RequestPriority.CRITICAL);
    return ServiceFormatter.percent(100 * (critical.served() / critical.ended()), i18n);
  }

  private String latency(@Nullable TrafficSummary traffic) {
    Double ms = traffic == null ? null : traffic.criticalP99Ms();
    return ServiceFormatter.latency(ms == null ? Double.NaN : ms, i18n);
  }
}
