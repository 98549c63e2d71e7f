package io.lifeboat.console.ui.i18n;

import io.lifeboat.console.application.text.MessageKey;

/** The messages of presentation mode, in the bundle {@code present}. */
public enum PresentMsg implements MessageKey {
  LASER_OFF,
  HELP_CLICKER,
  KEYS,
  DEMO_KEYS,
  DEMO_MEASURED,
  DEMO_SLOWED,
  DEMO_REPLAY,
  CAPTION_EARLIER,
  FIGURE_WRITTEN,
  FIGURE_LOST,
  FIGURE_LOST_NOT_KNOWN,
  FIGURE_LONGEST,
  FIGURE_FAILOVERS,
  CLOSING_LINE,
  AUDIENCE_ASKS,
  AUDIENCE_HOW,
  AUDIENCE_RESUME,
  AUDIENCE_OFF,
  AUDIENCE_LATER,
  DEMO_PLACE,
  DEMO_PREPARING,
  DEMO_WAITING,
  DEMO_PAUSED,
  DEMO_MISSED,
  DEMO_OVER,
  DEMO_BEGIN,
  TOUR_ELSEWHERE;

  @Override
  public String bundle() {
    return "present";
  }
}
