package io.lifeboat.console.application.state.narration;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.narration.NarrationHistory.ReportedEvent;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class EventLogTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final Text TITLE = Text.of(FactsMsg.CLIENT);
  private static final Text GROWN = Text.of(FactsMsg.OTHERS);
  private static final Fact RARE = new Fact.NodeRemoved(N1);
  private static final List<Fact> FREQUENT =
      List.of(new Fact.TermAdvanced(N1, 1), new Fact.LeaderElected(N1, 1));

  @Test
  void searchByKindMatchesFullScan() {
    Random random = new Random(3);
    Predicate<ReportedEvent> fits = told -> told.record().sequence() % 3 == 0;
    EventLog events = EventLog.NONE;
    for (int i = 0; i < 3 * EventLog.CAPACITY; i++) {
      Fact fact = i % 600 == 0 ? RARE : FREQUENT.get(random.nextInt(FREQUENT.size()));
      events = plus(events, fact);
      events =
          events.with(
              random.nextLong(events.firstPosition(), events.endPosition()), GROWN, Set.of());
      for (Fact wanted : List.of(RARE, FREQUENT.getFirst())) {
        assertThat(events.last(200, wanted.getClass(), fits))
            .as("after event %d", i)
            .isEqualTo(events.last(200, 0, fits.and(told -> told.fact().equals(wanted))));
      }
    }
  }

  @Test
  void doesNotFindEvictedEvent() {
    EventLog events = plus(EventLog.NONE, RARE);
    for (int i = 1; i < EventLog.CAPACITY; i++) {
      events = plus(events, FREQUENT.getFirst());
    }
    assertThat(events.last(1, Fact.NodeRemoved.class, _ -> true)).hasSize(1);
    assertThat(plus(events, FREQUENT.getFirst()).last(1, Fact.NodeRemoved.class, _ -> true))
        .isEmpty();
  }

  @Test
  void backwardSearchStopsAtGivenPosition() {
    EventLog events = EventLog.NONE;
    for (int i = 0; i < EventLog.CAPACITY + 100; i++) {
      events = plus(events, RARE);
    }
    assertThat(events.last(9, events.endPosition() - 2, _ -> true))
        .extracting(ReportedEvent::position)
        .containsExactly(events.endPosition() - 1, events.endPosition() - 2);
    assertThat(events.last(Integer.MAX_VALUE, 0, _ -> true)).hasSize(EventLog.CAPACITY);
  }

  private static EventLog plus(EventLog events, Fact fact) {
    return events.plus(new FactRecord(events.endPosition(), 0, "n1", null, fact), TITLE, Set.of());
  }
}
