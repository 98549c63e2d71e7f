package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.linearizability.SearchBudget.ExceededException;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges plain reads and writes when every value was written once, as the built-in load does. It is
 * then known which write each read saw, and the times alone decide (Gibbons and Korach 1997): a
 * value must come before another if an operation on the first ended before an operation on the
 * second was called. The history is legal unless two values must come before each other. This makes
 * hundreds of concurrent operations cheap to check, where a search would take far too long.
 */
final class UniqueWriteChecker {

  /** The operations on one value, from its write to its last read. */
  private static final class Value {
    private final @Nullable String text;
    private final @Nullable ClientOperation write;
    private @Nullable ClientOperation firstEnded;
    private @Nullable ClientOperation lastCalled;
    private long firstEnd = Long.MAX_VALUE;
    private long lastCall = Long.MIN_VALUE;
    private boolean seen;

    Value(@Nullable String text, @Nullable ClientOperation write) {
      this.text = text;
      this.write = write;
      if (write != null) {
        add(write);
      }
    }

    void add(ClientOperation operation) {
      long end = KeyHistory.endMicros(operation);
      if (end < firstEnd) {
        firstEnd = end;
        firstEnded = operation;
      }
      if (operation.calledMicros() > lastCall) {
        lastCall = operation.calledMicros();
        lastCalled = operation;
      }
    }

    boolean hasTakenEffect() {
      return seen || write == null || KeyHistory.isAnswered(write);
    }

    void addTo(Set<ClientOperation> all) {
      for (ClientOperation one : Arrays.asList(write, firstEnded, lastCalled)) {
        if (one != null) {
          all.add(one);
        }
      }
    }
  }

  private final List<ClientOperation> segment;
  private final UnansweredEffects earlier;
  private final SearchBudget budget;
  private final Set<SearchState> after = new LinkedHashSet<>();
  private final Set<ClientOperation> seenWithoutAnswer = new HashSet<>();
  private @Nullable List<ClientOperation> contradiction;

  private UniqueWriteChecker(
      List<ClientOperation> segment, UnansweredEffects earlier, SearchBudget budget) {
    this.segment = segment;
    this.earlier = earlier;
    this.budget = budget;
  }

  /** Whether it is certain which write each read of the segment saw. */
  static boolean isApplicable(
      List<ClientOperation> segment, Collection<SearchState> start, UnansweredEffects unanswered) {
    if (!unanswered.areUniqueWrites() || start.stream().anyMatch(candidate -> !candidate.known())) {
      return false;
    }
    Set<@Nullable String> written = new HashSet<>();
    for (SearchState state : start) {
      if (unanswered.mayWrite(state.value(), state)) {
        return false;
      }
      written.add(state.value());
    }
    for (ClientOperation operation : segment) {
      if (operation.action() == ClientAction.READ) {
        continue;
      }
      boolean once =
          operation.action() == ClientAction.WRITE
              && unanswered.indexOfWrite(operation.argument()) < 0
              && written.add(operation.argument());
      if (!once) {
        return false;
      }
    }
    return true;
  }

  /** Judges a segment of this kind; {@link #finalStates} is empty when no legal order is left. */
  static UniqueWriteChecker check(
      List<ClientOperation> segment,
      Collection<SearchState> start,
      UnansweredEffects earlier,
      SearchBudget budget)
      throws ExceededException {
    UniqueWriteChecker judged = new UniqueWriteChecker(segment, earlier, budget);
    for (SearchState state : start) {
      judged.checkFrom(state);
    }
    return judged;
  }

  /** The possible values after the segment. */
  Collection<SearchState> finalStates() {
    return after;
  }

  /** Writes of this segment without a known outcome that certainly took effect. */
  Set<ClientOperation> observedUnansweredWrites() {
    return seenWithoutAnswer;
  }

  /** A few operations that contradict each other; null when there was a legal order. */
  @Nullable List<ClientOperation> contradiction() {
    return after.isEmpty() ? contradiction : null;
  }

  private void checkFrom(SearchState start) throws ExceededException {
    Map<@Nullable String, Value> values = new HashMap<>();
    Value first = new Value(start.value(), null);
    first.firstEnd = Long.MIN_VALUE;
    values.put(start.value(), first);
    for (ClientOperation operation : segment) {
      if (operation.action() == ClientAction.WRITE) {
        values.put(operation.argument(), new Value(operation.argument(), operation));
      }
    }
    SearchState state = start;
    for (ClientOperation read : segment) {
      budget.spend();
      if (read.action() != ClientAction.READ) {
        continue;
      }
      Value value = values.get(read.result());
      if (value == null) {
        if (!earlier.mayWrite(read.result(), state)) {
          contradiction = List.of(read);
          return;
        }
        state = state.withSpentEffect(earlier.indexOfWrite(read.result()));
        value = new Value(read.result(), null);
        values.put(read.result(), value);
      }
      if (value.write != null && KeyHistory.endMicros(read) < value.write.calledMicros()) {
        contradiction = List.of(read);
        return;
      }
      value.seen = true;
      value.add(read);
    }
    List<Value> order = new ArrayList<>(values.values());
    order.removeIf(value -> !value.hasTakenEffect());
    order.sort(Comparator.comparingLong(value -> value.firstEnd));
    if (isLegal(order)) {
      addFinalStates(order, state);
    }
  }

  /**
   * Looks for two values that must each come before the other. The values are sorted by their
   * earliest end.
   */
  private boolean isLegal(List<Value> order) {
    Value[] latest = new Value[order.size()];
    for (int at = 0; at < latest.length; at++) {
      Value value = order.get(at);
      int before = value.lastCall > value.firstEnd ? at : countEndedBefore(order, value.lastCall);
      if (before > 0 && latest[before - 1].lastCall > value.firstEnd) {
        Set<ClientOperation> both = new LinkedHashSet<>();
        latest[before - 1].addTo(both);
        value.addTo(both);
        contradiction = KeyHistory.of(List.copyOf(both));
        return false;
      }
      latest[at] = at > 0 && latest[at - 1].lastCall >= value.lastCall ? latest[at - 1] : value;
    }
    return true;
  }

  private static int countEndedBefore(List<Value> order, long micros) {
    int low = 0;
    int high = order.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (order.get(middle).firstEnd < micros) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Adds every value that may be the last one, because no other value has to follow it. */
  private void addFinalStates(List<Value> order, SearchState state) {
    long latest = Long.MIN_VALUE;
    long second = Long.MIN_VALUE;
    for (Value value : order) {
      second = Math.max(second, Math.min(latest, value.lastCall));
      latest = Math.max(latest, value.lastCall);
      if (value.write != null && !KeyHistory.isAnswered(value.write)) {
        seenWithoutAnswer.add(value.write);
      }
    }
    for (Value value : order) {
      if (value.firstEnd >= (value.lastCall == latest ? second : latest)) {
        after.add(state.withValue(value.text));
      }
    }
  }
}
