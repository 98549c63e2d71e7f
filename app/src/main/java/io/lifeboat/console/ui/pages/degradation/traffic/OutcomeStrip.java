package io.lifeboat.console.ui.pages.degradation.traffic;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.ui.dock.clients.RequestOutcome;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.layout.HBox;

/** The outcomes in one line, for a tab without room for the picture. */
public final class OutcomeStrip extends HBox {
  private final I18n i18n;
  private final List<Figure> figures = new ArrayList<>();

  public OutcomeStrip(I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("outcome-strip");
    for (RequestOutcome each : RequestOutcome.values()) {
      Figure figure = new Figure("strip-" + each.id());
      figure.getStyleClass().add(each.id());
      figures.add(figure);
    }
    getChildren().addAll(figures);
  }

  public void show(ConsoleState state) {
    Optional<RequestRates> total = TrafficSummary.of(state).map(TrafficSummary::total);
    for (RequestOutcome each : RequestOutcome.values()) {
      Optional<Long> rate = total.map(rates -> Math.round(each.of(rates)));
      Figure figure = figures.get(each.ordinal());
      figure.show(
          rate.map(it -> i18n.text(DegradationPanelMsg.PER_SECOND, it)).orElse("–"),
          i18n.text(each.caption()));
      figure.pseudoClassStateChanged(PseudoClass.getPseudoClass("empty"), rate.orElse(0L) == 0);
    }
  }
}
