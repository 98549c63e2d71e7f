package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the longest legal order of a few operations, with the plain search of Wing and Gong.
 */
final class LegalOrderSearch {
  private static final int MAX_STATES = 200_000;

  private record State(Slots placed, boolean known, @Nullable String value) {}

  private final List<ClientOperation> operations;
  private final Set<State> seen = new HashSet<>();
  private final List<ClientOperation> order = new ArrayList<>();
  private List<ClientOperation> longest = List.of();

  private LegalOrderSearch(List<ClientOperation> operations) {
    this.operations = operations;
  }

  static List<ClientOperation> findLongest(
      List<ClientOperation> operations, StartingValue startingValue) {
    LegalOrderSearch search = new LegalOrderSearch(operations);
    search.extend(new State(Slots.NONE, startingValue == StartingValue.ABSENT, null));
    return search.longest;
  }

  private void extend(State now) {
    if (seen.size() >= MAX_STATES || longest.size() == operations.size() || !seen.add(now)) {
      return;
    }
    if (order.size() > longest.size()) {
      longest = List.copyOf(order);
    }
    long firstEnd = Long.MAX_VALUE;
    for (int at = 0; at < operations.size(); at++) {
      if (!now.placed().has(at)) {
        firstEnd = Math.min(firstEnd, KeyHistory.endMicros(operations.get(at)));
      }
    }
    for (int at = 0; at < operations.size(); at++) {
      ClientOperation operation = operations.get(at);
      if (!now.placed().has(at) && operation.calledMicros() <= firstEnd) {
        State next = stateAfter(operation, now, now.placed().with(at));
        if (next != null) {
          order.add(operation);
          extend(next);
          order.removeLast();
        }
      }
    }
  }

  /** The state after this operation, or null when the operation is not possible here. */
  private static @Nullable State stateAfter(ClientOperation operation, State now, Slots placed) {
    return switch (operation.action()) {
      case READ ->
          !now.known() || Objects.equals(now.value(), operation.result())
              ? new State(placed, true, operation.result())
              : null;
      case WRITE, DELETE -> new State(placed, true, KeyHistory.writtenValue(operation));
      case APPEND ->
          new State(
              placed,
              now.known(),
              now.known() ? Objects.toString(now.value(), "") + operation.argument() : null);
      case COMPARE_AND_SET -> {
        boolean held = !now.known() || Objects.equals(now.value(), operation.expected());
        if (operation.ending() == OperationEnding.FAILED) {
          yield held && now.known() ? null : new State(placed, now.known(), now.value());
        }
        yield held ? new State(placed, true, operation.argument()) : null;
      }
    };
  }
}
