package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The acknowledged writes that one quorum recovery lost, according to the answers that clients got
 * before and after it. It uses neither logs nor the ledger. The survivor keeps a prefix of the
 * history, so a write that is known to be kept or lost decides all earlier or all later ones.
 *
 * @param certain the writes that are certainly lost
 * @param most how many can be lost; more than the certain ones if the answers leave some open
 */
record ObservedLoss(List<ClientOperation> certain, long most) {
  /**
   * The times that divide the operations, in microseconds.
   *
   * @param from the end of the last restore or recovery before this one; revisions restart there
   * @param until the start of the next one
   * @param restored whether a restore came before, which the survivor may lack
   */
  record Period(long from, long recovery, long until, boolean restored) {}

  /**
   * Judges one recovery.
   *
   * @param maybeRetried whether a write may also be in the log of a deposed leader
   */
  static ObservedLoss of(
      List<ClientOperation> operations, Period period, Predicate<ClientOperation> maybeRetried) {
    Predicate<ClientOperation> isAfter =
        operation -> isAnswered(operation, period.recovery, period.until);
    Predicate<ClientOperation> isWitness =
        operation ->
            isAnswered(operation, period.from, period.recovery) && !maybeRetried.test(operation);
    long keptBefore = -1;
    long lostAfter = Long.MAX_VALUE;
    Set<ClientOperation> kept = new HashSet<>();
    Set<ClientOperation> lost = new HashSet<>();
    for (List<ClientOperation> ofKey :
        operations.stream().collect(Collectors.groupingBy(ClientOperation::key)).values()) {
      ClientOperation first =
          ofKey.stream()
              .filter(isAfter)
              .min(
                  Comparator.comparingLong(ObservedLoss::revisionSeen)
                      .thenComparing(ObservedLoss::isWrite))
              .orElse(null);
      if (first == null) {
        continue;
      }
      List<ClientOperation> writes = ofKey.stream().filter(ObservedLoss::isWrite).toList();
      // Each of these may have raised the revision in place of a lost write.
      long doubtful =
          writes.stream()
              .filter(isAfter.or(isWitness).negate())
              .filter(operation -> operation.calledMicros() < end(first))
              .count();
      for (ClientOperation write : writes.stream().filter(isWitness).toList()) {
        long later = revisionSeen(first) - revisionSeen(write) - 1;
        boolean wasRead = later == 0 && !isWrite(first);
        if (later < 0) {
          lost.add(write);
          lostAfter = Math.min(lostAfter, end(write));
        } else if (wasRead
            ? Objects.equals(first.result(), write.argument())
            : !period.restored && later >= doubtful) {
          kept.add(write);
          keptBefore = Math.max(keptBefore, write.calledMicros());
        }
      }
    }
    List<ClientOperation> certain = new ArrayList<>();
    long most = 0;
    for (ClientOperation operation : operations) {
      if (isWrite(operation)
          && operation.ending() == OperationEnding.OK
          && operation.calledMicros() < period.recovery) {
        most += kept.contains(operation) || end(operation) < keptBefore ? 0 : 1;
        if (lost.contains(operation)
            || (isWitness.test(operation) && operation.calledMicros() > lostAfter)) {
          certain.add(operation);
        }
      }
    }
    return new ObservedLoss(certain, most);
  }

  private static boolean isAnswered(ClientOperation operation, long from, long until) {
    return operation.ending() == OperationEnding.OK
        && (operation.revision() != null || !isWrite(operation))
        && operation.calledMicros() > from
        && end(operation) < until;
  }

  private static boolean isWrite(ClientOperation operation) {
    return operation.action() != ClientAction.READ;
  }

  /** The revision of the key just before the operation. */
  private static long revisionSeen(ClientOperation operation) {
    return Objects.requireNonNullElse(operation.revision(), 0L) - (isWrite(operation) ? 1 : 0);
  }

  static long end(ClientOperation operation) {
    return Objects.requireNonNullElse(operation.endedMicros(), Long.MAX_VALUE);
  }
}
