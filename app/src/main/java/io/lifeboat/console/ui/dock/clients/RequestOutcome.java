package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.theme.Palette;
import javafx.scene.paint.Color;
import javafx.scene.paint.CycleMethod;
import javafx.scene.paint.LinearGradient;
import javafx.scene.paint.Paint;
import javafx.scene.paint.Stop;

/** The ways in which a request ends, in the order of the picture. */
public enum RequestOutcome {
  SERVED(DegradationPanelMsg.OUTCOME_SERVED),
  STALE(DegradationPanelMsg.OUTCOME_STALE),
  REFUSED(DegradationPanelMsg.OUTCOME_REFUSED),
  TIMED_OUT(DegradationPanelMsg.OUTCOME_TIMED_OUT),
  NOT_SENT(DegradationPanelMsg.OUTCOME_NOT_SENT);

  private final DegradationPanelMsg caption;

  RequestOutcome(DegradationPanelMsg caption) {
    this.caption = caption;
  }

  public DegradationPanelMsg caption() {
    return caption;
  }

  public String id() {
    return caption.key();
  }

  public double of(RequestRates rates) {
    return switch (this) {
      case SERVED -> rates.served();
      case STALE -> rates.stale();
      case REFUSED -> rates.refused();
      case TIMED_OUT -> rates.timedOut();
      case NOT_SENT -> rates.notSent();
    };
  }

  public Color colour(Palette palette) {
    return switch (this) {
      case SERVED -> palette.muted();
      case STALE -> palette.risk();
      case REFUSED, TIMED_OUT, NOT_SENT -> palette.alarm();
    };
  }

  /** They differ in grey too, by their density or by hatching. */
  public Paint fill(Palette palette) {
    Color colour = colour(palette);
    return switch (this) {
      case SERVED -> colour.deriveColor(0, 1, 1, 0.32);
      case STALE -> colour.deriveColor(0, 1, 1, 0.55);
      case REFUSED -> colour.deriveColor(0, 1, 1, 0.62);
      case NOT_SENT -> colour;
      case TIMED_OUT -> {
        Color pale = colour.deriveColor(0, 1, 1, 0.2);
        Color dense = colour.deriveColor(0, 1, 1, 0.75);
        yield new LinearGradient(
            0,
            0,
            6,
            6,
            false,
            CycleMethod.REPEAT,
            new Stop(0, dense),
            new Stop(0.35, dense),
            new Stop(0.45, pale),
            new Stop(0.9, pale),
            new Stop(1, dense));
      }
    };
  }
}
