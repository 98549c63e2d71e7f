package io.lifeboat.console.ui.dock.events;

import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.List;

/** What the event log lists. */
public enum EventTopic {
  ALL(UiMsg.TOPIC_ALL),
  /** One sentence for each lost leader. */
  FAILOVERS(UiMsg.TOPIC_FAILOVERS),
  /** The changes in how requests are handled. */
  DECISIONS(UiMsg.TOPIC_DECISIONS);

  private final UiMsg title;

  EventTopic(UiMsg title) {
    this.title = title;
  }

  UiMsg title() {
    return title;
  }

  /** Its events, oldest first. */
  List<ClusterEvent> eventsOf(ConsoleState state) {
    return switch (this) {
      case ALL -> state.events();
      case FAILOVERS ->
          FailoverTable.of(state).rows().reversed().stream()
              .map(FailoverSentences::eventOf)
              .toList();
      case DECISIONS ->
          state.events().stream()
              .filter(event -> event.category() == ClusterEvent.Category.DEGRADATION)
              .toList();
    };
  }
}
