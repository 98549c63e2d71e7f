package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Steps back through the notable events, for a speaker who wants to explain one. */
final class CaptionNavigator {
  private @Nullable ClusterEvent shown;

  /** The event that is held; null while the caption follows the present. */
  @Nullable ClusterEvent pinnedEvent() {
    return shown;
  }

  /**
   * Holds the previous or next event. Moving past the last one returns to the present.
   *
   * @param by -1 or 1
   */
  void step(ConsoleState state, int by) {
    List<ClusterEvent> all = state.events().stream().filter(CaptionNavigator::isNotable).toList();
    int at = 0;
    while (at < all.size() && !isSame(all.get(at), shown)) {
      at++;
    }
    int next = Math.max(0, at + by);
    shown = next < all.size() ? all.get(next) : null;
  }

  /** Returns to the present. */
  void returnToLive() {
    shown = null;
  }

  /** Commands merely announce events, alarms follow from them, and backups are routine. */
  private static boolean isNotable(ClusterEvent event) {
    return event.category() != ClusterEvent.Category.COMMAND
        && event.category() != ClusterEvent.Category.ALARM
        && event.title().key() != FactsMsg.NOT_KNOWN
        && event.title().key() != DetectionMsg.BACKUP_WRITTEN
        && event.severity() != ClusterEvent.Severity.NORMAL;
  }

  private static boolean isSame(ClusterEvent one, @Nullable ClusterEvent other) {
    return other != null
        && one.sequence() == other.sequence()
        && one.title().key().equals(other.title().key());
  }
}
