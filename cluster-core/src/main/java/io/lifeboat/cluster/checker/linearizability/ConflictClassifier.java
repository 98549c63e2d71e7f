package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the reason why a few operations contradict each other. */
record ConflictClassifier(List<ClientOperation> operations, ClientOperation culprit) {
  /** Above this number of operations, no single pair is reported as the reason. */
  private static final int MAX_FOR_A_PAIR = 4;

  static HistoryConflict classify(
      String key,
      List<ClientOperation> operations,
      List<ClientOperation> legalOrder,
      ClientOperation culprit) {
    ConflictClassifier reasons = new ConflictClassifier(operations, culprit);
    ClientOperation write = reasons.findOverwrite().orElse(null);
    ConflictReason reason = reasons.reason(write);
    ClientOperation against =
        switch (reason) {
          case READ_WENT_BACK -> reasons.findNewerRead().orElse(null);
          case READ_OF_UNWRITTEN, NO_ORDER -> null;
          case READ_MISSED_WRITE, SWAPPED_OTHER_VALUE, REFUSED_EXPECTED_VALUE -> write;
        };
    return new HistoryConflict(key, operations, legalOrder, reason, culprit, against);
  }

  private ConflictReason reason(@Nullable ClientOperation write) {
    if (culprit.action() == ClientAction.READ) {
      if (culprit.result() != null && !isWritten(culprit.result())) {
        return ConflictReason.READ_OF_UNWRITTEN;
      }
      if (isPairEnough() && write != null) {
        return ConflictReason.READ_MISSED_WRITE;
      }
      return isPairEnough() && findNewerRead().isPresent()
          ? ConflictReason.READ_WENT_BACK
          : ConflictReason.NO_ORDER;
    }
    if (operations.size() > MAX_FOR_A_PAIR) {
      return ConflictReason.NO_ORDER;
    }
    return ObservedWrites.isFailedCompareAndSet(culprit)
        ? ConflictReason.REFUSED_EXPECTED_VALUE
        : ConflictReason.SWAPPED_OTHER_VALUE;
  }

  /**
   * Whether one pair can explain the conflict: there are few operations, or only reads and appends.
   */
  private boolean isPairEnough() {
    return operations.size() <= MAX_FOR_A_PAIR
        || operations.stream()
            .allMatch(
                one -> one.action() == ClientAction.READ || one.action() == ClientAction.APPEND);
  }

  private boolean isWritten(@Nullable String value) {
    return operations.stream()
        .anyMatch(one ->
            one.action() == ClientAction.APPEND
                || (ObservedWrites.isWrite(one)
                    && Objects.equals(KeyHistory.writtenValue(one), value)));
  }

  /**
   * The latest acknowledged write of another value that was called after this value had been
   * written.
   */
  private Optional<ClientOperation> findOverwrite() {
    String seen = observedValue(culprit);
    long there =
        operations.stream()
            .filter(one -> !one.equals(culprit) && Objects.equals(valueAfter(one), seen))
            .mapToLong(KeyHistory::endMicros)
            .min()
            .orElse(Long.MIN_VALUE);
    return operations.stream()
        .filter(ObservedWrites::isWrite)
        .filter(one -> KeyHistory.endMicros(one) < culprit.calledMicros())
        .filter(one -> !isVisibleIn(one, seen))
        .filter(one -> seen == null || one.calledMicros() > there)
        .max(Comparator.comparingLong(KeyHistory::endMicros));
  }

  private static boolean isVisibleIn(ClientOperation write, @Nullable String seen) {
    String written = KeyHistory.writtenValue(write);
    return write.action() == ClientAction.APPEND
        ? seen != null && written != null && seen.contains(written)
        : Objects.equals(written, seen);
  }

  private Optional<ClientOperation> findNewerRead() {
    return operations.stream()
        .filter(one -> one.action() == ClientAction.READ && !one.equals(culprit))
        .filter(one -> !Objects.equals(one.result(), culprit.result()))
        .filter(one -> KeyHistory.endMicros(one) < culprit.calledMicros())
        .max(Comparator.comparingLong(KeyHistory::endMicros));
  }

  private static @Nullable String observedValue(ClientOperation operation) {
    return operation.action() == ClientAction.READ ? operation.result() : operation.expected();
  }

  private static @Nullable String valueAfter(ClientOperation operation) {
    return operation.action() == ClientAction.READ
        ? operation.result()
        : KeyHistory.writtenValue(operation);
  }
}
