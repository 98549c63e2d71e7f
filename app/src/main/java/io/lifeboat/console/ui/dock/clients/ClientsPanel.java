package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.clients.LastMinute;
import io.lifeboat.console.application.state.clients.ServiceFigures;
import io.lifeboat.console.application.state.narration.AccountFormatter;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The tab Last minute. The details add three figures. */
public final class ClientsPanel extends HBox {
  private static final long EVENTFUL_NANOS = 250_000_000;
  private static final long CALM_NANOS = 950_000_000;

  /** In a lower panel than this, in units of the text size, the figures are smaller. */
  private static final double LOW_EMS = 13;

  private static final PseudoClass LOW = PseudoClass.getPseudoClass("low");

  private final I18n i18n;
  private final Figure served = new Figure("clients-served");
  private final Figure latency = new Figure("clients-latency");
  private final Figure missed = new Figure("clients-missed");
  private final Tooltip totals = Tooltips.wrapping();
  private final LastMinuteChart chart;
  private @Nullable ConsoleState shown;
  private long shownNanos;
  private boolean eventful;

  public ClientsPanel(I18n i18n, Appearance appearance, ObservableValue<Boolean> showsDetails) {
    this.i18n = i18n;
    setId("clients");
    chart = new LastMinuteChart(i18n, appearance);
    VBox figures = Boxes.column("clients-figures", served, latency, missed);
    Tooltip.install(missed, totals);
    missed.accessibleHelpProperty().bind(totals.textProperty());
    setHgrow(chart, Priority.ALWAYS);
    ScrollPane scroll = LiveScrollPane.vertical(figures);
    scroll.setFitToHeight(true);
    scroll.setMinSize(USE_PREF_SIZE, 0);
    showsDetails.subscribe(on -> Labels.setShown(scroll, on));
    getChildren().addAll(scroll, chart);
    setMinSize(0, 0);
    Runnable fit =
        () ->
            pseudoClassStateChanged(
                LOW, getHeight() < LOW_EMS * Themes.textPx(appearance.textScale()));
    heightProperty().subscribe(fit);
    appearance.textScaleProperty().addListener((o, was, is) -> fit.run());
    i18n.languageProperty().addListener((o, was, is) -> showFigures());
  }

  /** Whether events call for four updates a second instead of one. */
  public void setFastRefresh(boolean next) {
    eventful = next;
  }

  public void show(ConsoleState state, long nowNanos) {
    boolean isDue = nowNanos - shownNanos >= (eventful ? EVENTFUL_NANOS : CALM_NANOS);
    if (shown == null
        || shown.service().status() != state.service().status()
        || (isDue && shown.lastSequence() != state.lastSequence())) {
      shown = state;
      shownNanos = nowNanos;
      showFigures();
      chart.show(LastMinute.of(state));
    }
  }

  private void showFigures() {
    ConsoleState state = shown;
    if (state == null) {
      return;
    }
    ServiceFigures now = ServiceFigures.of(state);
    served.show(
        ServiceFormatter.percent(now.servedPercent(), i18n), i18n.text(ClientsMsg.SERVED_NOW));
    served.setTroubled(now.servedPercent() < 100);
    latency.show(ServiceFormatter.latency(now.p99Ms(), i18n), i18n.text(ClientsMsg.LATENCY));
    latency.setTroubled(now.p99Ms() >= ServiceFormatter.SLOW_MS);
    missed.show(i18n.number((double) now.notServed(), 0), i18n.text(ClientsMsg.MISSED));
    missed.setTroubled(now.notServed() > 0);
    totals.setText(
        AccountFormatter.outcomesSoFar(state).stream()
            .map(i18n::text)
            .collect(Collectors.joining("\n")));
  }
}
