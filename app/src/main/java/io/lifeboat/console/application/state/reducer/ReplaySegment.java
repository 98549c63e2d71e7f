package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.List;
import java.util.function.Predicate;

/** A part of the run that can be replayed, forwards and backwards. Use it on one thread only. */
public final class ReplaySegment {
  private final ConsoleReducer first;
  private final List<FactRecord> facts;
  private ConsoleReducer reached;
  private int nextIndex;

  ReplaySegment(ConsoleReducer first, List<FactRecord> facts) {
    this.first = first;
    this.facts = List.copyOf(facts);
    this.reached = first;
  }

  /** The state at this moment of the run, or the nearest available one. */
  public ConsoleState stateAt(long micros) {
    if (nextIndex > 0 && facts.get(nextIndex - 1).atMicros() > micros) {
      nextIndex = 0;
      reached = first;
    }
    while (nextIndex < facts.size() && facts.get(nextIndex).atMicros() <= micros) {
      reached = reached.next(facts.get(nextIndex));
      nextIndex++;
    }
    return reached.state();
  }

  /** The times of the facts of this kind, in order. */
  public List<Long> times(Predicate<Fact> kind) {
    return facts.stream().filter(each -> kind.test(each.fact())).map(FactRecord::atMicros).toList();
  }

  /** The first available moment. */
  public long startMicros() {
    return facts.isEmpty() ? endMicros() : facts.getFirst().atMicros();
  }

  /** The last available moment. */
  public long endMicros() {
    return facts.isEmpty() ? first.state().nowMicros() : facts.getLast().atMicros();
  }
}
