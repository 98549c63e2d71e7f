package io.lifeboat.console.ui.dock.events;

import io.lifeboat.console.application.state.ClusterEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One row of the event log. */
sealed interface EventRow {
  /** A single event, which is indented if it belongs to an open group. */
  record Single(ClusterEvent event, boolean nested) implements EventRow {}

  record Heading(EventGroup group, boolean open) implements EventRow {}

  static List<EventRow> flatRows(List<ClusterEvent> events) {
    return events.stream().<EventRow>map(event -> new Single(event, false)).toList();
  }

  /** One row for each group, followed by its events if its id is among the open ones. */
  static List<EventRow> foldedRows(List<EventGroup> groups, Set<Long> opened) {
    List<EventRow> rows = new ArrayList<>();
    for (EventGroup group : groups) {
      boolean open = opened.contains(group.id());
      if (group.isFoldable()) {
        rows.add(new Heading(group, open));
      }
      if (open || !group.isFoldable()) {
        group.events().forEach(event -> rows.add(new Single(event, group.isFoldable())));
      }
    }
    return rows;
  }

  /** Whether the other row is this one, possibly after an update. */
  default boolean isSameAs(@Nullable EventRow other) {
    return switch (this) {
      case Heading(var group, _) ->
          other instanceof Heading heading && heading.group().id() == group.id();
      case Single(var event, _) ->
          other instanceof Single(var later, _)
              && later.sequence() == event.sequence()
              && (later.equals(event)
                  || later.count() != event.count()
                  || FailoverSentences.isFailover(event));
    };
  }
}
