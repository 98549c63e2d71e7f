package io.lifeboat.console.ui.dock.events;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which events are shown.
 *
 * @param words words that must all occur in the displayed title
 * @param node the node whose events are shown, or null for all
 */
record EventFilter(String words, Set<Category> categories, @Nullable NodeId node) {
  static final EventFilter ALL = new EventFilter("", EnumSet.allOf(Category.class), null);

  EventFilter {
    categories = Set.copyOf(categories);
  }

  List<ClusterEvent> apply(List<ClusterEvent> events, Function<ClusterEvent, String> title) {
    String[] wanted = words.toLowerCase(Locale.ROOT).strip().split("\\s+", -1);
    return events.stream().filter(o -> matches(o, wanted, title)).toList();
  }

  private boolean matches(
      ClusterEvent event, String[] wanted, Function<ClusterEvent, String> title) {
    if (!categories.contains(event.category()) || (node != null && !event.nodes().contains(node))) {
      return false;
    }
    if (words.isBlank()) {
      return true;
    }
    String text = title.apply(event).toLowerCase(Locale.ROOT);
    return Stream.of(wanted).allMatch(text::contains);
  }
}
