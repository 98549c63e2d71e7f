package io.lifeboat.console.ui.dock.alarms;

import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One row of the alarm list. */
sealed interface AlarmRow {
  /** Which alarms are listed. */
  enum Filter {
    ACTIVE,
    SHELVED,
    HISTORY
  }

  record Alarm(AlarmLine line) implements AlarmRow {}

  /** The summary row of an alarm flood. */
  record FloodSummary(Text summary) implements AlarmRow {}

  record HistoryEntry(AlarmTransition transition) implements AlarmRow {}

  /** The row's alarm; null for a summary of several. */
  default @Nullable AlarmKey key() {
    return switch (this) {
      case Alarm(var line) -> line.key();
      case FloodSummary _ -> null;
      case HistoryEntry(var transition) -> transition.alarm();
    };
  }

  /**
   * The rows in display order. The history is sorted newest first.
   *
   * @param opened whether the alarms summarised during a flood are listed individually
   */
  static List<AlarmRow> of(AlarmSummary alarms, Filter show, boolean opened) {
    return switch (show) {
      case ACTIVE -> active(alarms, opened);
      case SHELVED -> alarms.shelved().stream().<AlarmRow>map(Alarm::new).toList();
      case HISTORY ->
          alarms.history().reversed().stream().<AlarmRow>map(HistoryEntry::new).toList();
    };
  }

  private static List<AlarmRow> active(AlarmSummary alarms, boolean opened) {
    Text summary = alarms.summary();
    List<AlarmLine> listed = opened || summary == null ? alarms.active() : alarms.listedAlarms();
    List<AlarmRow> rows = new ArrayList<>(listed.stream().<AlarmRow>map(Alarm::new).toList());
    if (summary != null && !opened) {
      rows.add(new FloodSummary(summary));
    }
    return List.copyOf(rows);
  }
}
