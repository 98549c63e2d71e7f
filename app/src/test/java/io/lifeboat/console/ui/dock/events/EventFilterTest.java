package io.lifeboat.console.ui.dock.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which occurrences pass the filter. */
class EventFilterTest {
  private final List<ClusterEvent> all = Facts.healthy(3).killed(1).ready(2, 2).state().events();
  private final Set<Category> every = EnumSet.allOf(Category.class);

  private List<ClusterEvent> apply(EventFilter filter, Language language) {
    Messages messages = Messages.of(language);
    return filter.apply(all, o -> messages.format(o.title()));
  }

  @Test
  void emptyFilterMatchesAll() {
    assertThat(apply(EventFilter.ALL, Language.ENGLISH)).isEqualTo(all);
  }

  @Test
  void requiresAllWordsIgnoringCase() {
    assertThat(apply(new EventFilter("KILLED n1", every, null), Language.ENGLISH))
        .hasSize(1)
        .allMatch(o -> o.category() == Category.PROCESS);
    assertThat(apply(new EventFilter("killed n3", every, null), Language.ENGLISH)).isEmpty();
  }

  @Test
  void matchesWordsInDisplayLanguage() {
    assertThat(apply(new EventFilter("终止", every, null), Language.CHINESE)).isNotEmpty();
  }

  @Test
  void filtersByCategoryAndNode() {
    assertThat(apply(new EventFilter("", Set.of(Category.ELECTION), null), Language.ENGLISH))
        .isNotEmpty()
        .allMatch(o -> o.category() == Category.ELECTION);
    assertThat(apply(new EventFilter("", every, NodeId.of(3)), Language.ENGLISH))
        .isNotEmpty()
        .allMatch(o -> o.nodes().contains(NodeId.of(3)));
  }
}
