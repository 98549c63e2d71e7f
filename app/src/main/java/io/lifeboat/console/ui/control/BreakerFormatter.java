package io.lifeboat.console.ui.control;

import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.i18n.DegradationPanelMsg;
import org.jspecify.annotations.Nullable;

/** Describes the gateway's circuit breaker. */
public final class BreakerFormatter {
  private static final KeysByName<BreakerState> STATES =
      KeysByName.of(BreakerState.class, DegradationPanelMsg.class, "breaker-*");

  private BreakerFormatter() {}

  /** The state, which is unknown while the gateway reports none. */
  public static Text state(@Nullable BreakerView breaker) {
    return breaker == null
        ? Text.of(DegradationPanelMsg.BREAKER_UNKNOWN)
        : STATES.text(breaker.state());
  }
}
