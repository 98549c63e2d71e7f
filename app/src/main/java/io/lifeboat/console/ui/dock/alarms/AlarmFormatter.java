package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.alarm.AlarmTransition.Reason;
import io.lifeboat.console.application.state.alarm.ShelvingPeriod;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;

/** Texts shared by the alarm banner and the alarm list. */
final class AlarmFormatter {
  private static final KeysByName<AlarmPriority> PRIORITIES =
      KeysByName.of(AlarmPriority.class, AlarmBoardMsg.class, "rank-*");

  private AlarmFormatter() {}

  /** A priority's name on screen, which no tolerance level shares. */
  static Text name(AlarmPriority priority) {
    return PRIORITIES.text(priority);
  }

  /** "Priority: Urgent". */
  static Text describePriority(AlarmPriority priority) {
    return Text.of(AlarmBoardMsg.PRIORITY_NAMED, name(priority));
  }

  /** "raised 3 times, chattering", or nothing. */
  static String describeRepeats(AlarmLine line, I18n i18n) {
    if (line.chattering()) {
      return i18n.text(AlarmBoardMsg.CHATTERING, line.raises());
    }
    return line.raises() > 1 ? i18n.text(AlarmBoardMsg.RAISED_TIMES, line.raises()) : "";
  }

  /** How many alarms a row includes and how often it was raised; empty for a single alarm. */
  static String describeRow(AlarmLine line, I18n i18n) {
    String repeats = describeRepeats(line, i18n);
    if (line.consequences().isEmpty()) {
      return repeats;
    }
    String includes = i18n.text(AlarmBoardMsg.INCLUDES, line.consequences().size());
    return repeats.isEmpty() ? includes : includes + " · " + repeats;
  }

  /** The title of an alarm that is listed under another one, marked if it has cleared. */
  static Text describeIncluded(AlarmLine line) {
    return line.clearedMicros() == null
        ? line.title()
        : Text.of(AlarmBoardMsg.FOLLOWING_CLEARED, line.title());
  }

  static AlarmBoardMsg shelveLabel(ShelvingPeriod period) {
    return switch (period) {
      case FIVE_MINUTES -> AlarmBoardMsg.SHELVE_FIVE;
      case A_QUARTER -> AlarmBoardMsg.SHELVE_QUARTER;
      case AN_HOUR -> AlarmBoardMsg.SHELVE_HOUR;
    };
  }

  static AlarmBoardMsg transitionLabel(Reason reason) {
    return switch (reason) {
      case RAISED -> AlarmBoardMsg.HAPPENED_RAISED;
      case CLEARED -> AlarmBoardMsg.HAPPENED_CLEARED;
      case ACKNOWLEDGED, DISMISSED -> AlarmBoardMsg.HAPPENED_ACKNOWLEDGED;
      case SHELVED -> AlarmBoardMsg.HAPPENED_SHELVED;
      case UNSHELVED -> AlarmBoardMsg.HAPPENED_UNSHELVED;
      case SHELF_TIME_OVER -> AlarmBoardMsg.HAPPENED_SHELF_OVER;
    };
  }
}
