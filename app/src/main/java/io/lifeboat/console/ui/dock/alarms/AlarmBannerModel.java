package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The contents of the alarm banner.
 *
 * @param line the displayed alarm
 * @param more how many more alarms are waiting, or null if none are
 * @param flood the number of recent alarms during a flood, or null
 */
record AlarmBannerModel(AlarmLine line, @Nullable Text more, @Nullable Text flood) {

  /** The banner for these alarms, or empty if none needs an acknowledgement. */
  static Optional<AlarmBannerModel> of(AlarmSummary alarms) {
    return alarms.banner().map(line -> of(line, alarms));
  }

  private static AlarmBannerModel of(AlarmLine line, AlarmSummary alarms) {
    long more =
        alarms.active().stream()
            .filter(other -> other.state() == AlarmState.UNACKNOWLEDGED && !other.equals(line))
            .count();
    return new AlarmBannerModel(
        line,
        more == 0 ? null : Text.of(AlarmBoardMsg.BANNER_MORE, more),
        alarms.flood() ? Text.of(AlarmBoardMsg.BANNER_FLOOD, alarms.recent()) : null);
  }

  /** During its off-delay an alarm is still raised, but its title is no longer true. */
  Text title() {
    return line.clearing() ? Text.of(AlarmBoardMsg.BANNER_CLEARING, line.title()) : line.title();
  }

  /** A cleared alarm can still be acknowledged, but is not shown. */
  boolean isShown() {
    return line.state() == AlarmState.UNACKNOWLEDGED;
  }
}
