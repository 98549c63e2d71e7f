package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reference for the checker: tries every order, as the definition says, without any cunning.
 */
final class EveryOrder {
  private EveryOrder() {}

  static boolean isLinearizable(List<ClientOperation> history) {
    return explains(history, null);
  }

  private static boolean explains(List<ClientOperation> rest, @Nullable String value) {
    if (rest.stream().noneMatch(EveryOrder::mustTakePlace)) {
      return true;
    }
    for (ClientOperation next : rest) {
      boolean first =
          rest.stream()
              .noneMatch(other ->
                  other.ending() != OperationEnding.NOT_KNOWN
                      && Objects.requireNonNull(other.endedMicros()) < next.calledMicros());
      if (first && fits(next, value)) {
        List<ClientOperation> others = new ArrayList<>(rest);
        others.remove(next);
        if (explains(others, after(next, value))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean mustTakePlace(ClientOperation operation) {
    return operation.ending() != OperationEnding.NOT_KNOWN;
  }

  private static boolean fits(ClientOperation operation, @Nullable String value) {
    if (operation.ending() == OperationEnding.NOT_KNOWN) {
      return true;
    }
    return switch (operation.action()) {
      case READ -> Objects.equals(value, operation.result());
      case COMPARE_AND_SET ->
          Objects.equals(value, operation.expected()) == (operation.ending() == OperationEnding.OK);
      case WRITE, DELETE, APPEND -> true;
    };
  }

  private static @Nullable String after(ClientOperation operation, @Nullable String value) {
    return switch (operation.action()) {
      case READ -> value;
      case WRITE -> operation.argument();
      case DELETE -> null;
      case APPEND -> Objects.toString(value, "") + operation.argument();
      case COMPARE_AND_SET ->
          Objects.equals(value, operation.expected()) ? operation.argument() : value;
    };
  }
}
