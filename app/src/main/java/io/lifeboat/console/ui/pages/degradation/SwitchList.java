package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.layout.VBox;

/** The degrade switches in the order of their harm. */
final class SwitchList extends VBox {
  private final I18n i18n;
  private final List<SwitchRow> rows;
  private List<Object> drawn = List.of();

  SwitchList(OverrideOptions options, I18n i18n) {
    this.i18n = i18n;
    getStyleClass().add("switch-list");
    rows = SwitchFlip.BY_HARM.stream().map(each -> new SwitchRow(each, options, i18n)).toList();
    getChildren().addAll(rows);
  }

  List<SwitchRow> rows() {
    return rows;
  }

  /** Computes only when something has changed that the rows say, or a second has passed. */
  void show(ConsoleState state) {
    DegradationState degradation = state.degradation();
    List<Object> wanted =
        List.of(
            degradation.gateway().latest(),
            degradation.switches(),
            degradation.treatments(),
            state.service().margin(),
            state.workload(),
            state.nowMicros() / 1_000_000,
            i18n.language());
    if (!wanted.equals(drawn)) {
      drawn = wanted;
      SwitchForecast forecast = SwitchForecast.of(state).orElse(null);
      rows.forEach(row -> row.show(state, forecast));
    }
  }
}
