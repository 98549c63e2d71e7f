package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations of one key that matter for its values, by time of call. */
final class KeyHistory {
  private KeyHistory() {}

  /**
   * Leaves out operations that have no effect or result: reads without an answer, and writes that
   * certainly did not take place.
   */
  static List<ClientOperation> of(List<ClientOperation> operations) {
    List<ClientOperation> telling = new ArrayList<>(operations.size());
    for (ClientOperation operation : operations) {
      if (isRelevant(operation)) {
        telling.add(operation);
      }
    }
    telling.sort(Comparator.comparingLong(ClientOperation::calledMicros));
    return telling;
  }

  private static boolean isRelevant(ClientOperation operation) {
    return switch (operation.ending()) {
      case OK -> true;
      case FAILED -> operation.action() == ClientAction.COMPARE_AND_SET;
      case NOT_KNOWN -> operation.action() != ClientAction.READ;
    };
  }

  static boolean isAnswered(ClientOperation operation) {
    return operation.ending() != OperationEnding.NOT_KNOWN;
  }

  /** When the answer arrived; later than any other time if there was no answer. */
  static long endMicros(ClientOperation operation) {
    Long ended = operation.endedMicros();
    return !isAnswered(operation) || ended == null
        ? Long.MAX_VALUE
        : Math.max(ended, operation.calledMicros());
  }

  /** The positions of the answered operations, ordered by the time of the answer. */
  static int[] indicesByEndTime(List<ClientOperation> history) {
    Integer[] places = new Integer[history.size()];
    int count = 0;
    for (int place = 0; place < places.length; place++) {
      if (isAnswered(history.get(place))) {
        places[count++] = place;
      }
    }
    Arrays.sort(
        places,
        0,
        count,
        (one, other) -> Long.compare(endMicros(history.get(one)), endMicros(history.get(other))));
    int[] sorted = new int[count];
    for (int at = 0; at < count; at++) {
      sorted[at] = places[at];
    }
    return sorted;
  }

  static boolean isPlainWrite(ClientOperation operation) {
    return operation.action() == ClientAction.WRITE || operation.action() == ClientAction.DELETE;
  }

  static @Nullable String writtenValue(ClientOperation operation) {
    return operation.action() == ClientAction.DELETE ? null : operation.argument();
  }
}
