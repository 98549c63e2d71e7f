package io.lifeboat.cluster.checker.linearizability;

import static io.lifeboat.cluster.text.English.count;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.JudgementLimit;
import io.lifeboat.cluster.model.OperationConflict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the result of a check between the checker's classes and facts. */
public final class LinearizabilityFacts {
  private LinearizabilityFacts() {}

  /**
   * The result as a fact.
   *
   * @param notFollowed how many operations were left out
   * @param fellBehind whether some could not be judged, because judging them took too long
   */
  public static Fact.OperationsJudged asFact(
      LinearizabilityResult result, long notFollowed, boolean fellBehind, long untilMicros) {
    HistoryConflict conflict = result.conflict();
    JudgementLimit limit = fellBehind ? JudgementLimit.OPERATIONS : limit(result.limit());
    return new Fact.OperationsJudged(
        switch (result.verdict()) {
          case HOLDS -> limit == null ? true : null;
          case BROKEN -> false;
          case NOT_KNOWN -> null;
        },
        result.operations(),
        result.keys(),
        notFollowed,
        limit,
        conflict == null ? null : toOperationConflict(conflict),
        untilMicros);
  }

  private static @Nullable JudgementLimit limit(@Nullable ReachedLimit reached) {
    return reached == null
        ? null
        : switch (reached.bound()) {
          case CONFIGURATIONS -> JudgementLimit.ORDERS;
          case TIME -> JudgementLimit.TIME;
          case OPERATIONS -> JudgementLimit.OPERATIONS;
        };
  }

  private static OperationConflict toOperationConflict(HistoryConflict conflict) {
    List<ClientOperation> operations = new ArrayList<>(conflict.operations());
    ClientOperation against = conflict.against();
    return new OperationConflict(
        operations,
        conflict.legalOrder().stream().map(each -> position(operations, each)).toList(),
        conflict.reason().name(),
        position(operations, conflict.culprit()),
        against == null ? null : position(operations, against));
  }

  /** The position of an operation in the list. A missing operation is appended first. */
  private static int position(List<ClientOperation> operations, ClientOperation operation) {
    int at = operations.indexOf(operation);
    if (at < 0) {
      operations.add(operation);
      return operations.size() - 1;
    }
    return at;
  }

  /** The contradiction that a fact describes; empty when there is none or the fact is damaged. */
  public static Optional<HistoryConflict> conflict(Fact.OperationsJudged fact) {
    OperationConflict packed = fact.conflict();
    if (packed == null) {
      return Optional.empty();
    }
    List<ClientOperation> operations = packed.operations();
    Integer against = packed.against();
    boolean isWhole =
        isValidIndex(packed.culprit(), operations)
            && (against == null || isValidIndex(against, operations))
            && packed.legalOrder().stream().allMatch(at -> isValidIndex(at, operations));
    if (!isWhole) {
      return Optional.empty();
    }
    return Optional.of(
        new HistoryConflict(
            operations.get(packed.culprit()).key(),
            operations,
            packed.legalOrder().stream().map(operations::get).toList(),
            parseReason(packed.reason()),
            operations.get(packed.culprit()),
            against == null ? null : operations.get(against)));
  }

  private static boolean isValidIndex(int at, List<ClientOperation> operations) {
    return at >= 0 && at < operations.size();
  }

  private static ConflictReason parseReason(String name) {
    for (ConflictReason reason : ConflictReason.values()) {
      if (reason.name().equals(name)) {
        return reason;
      }
    }
    return ConflictReason.NO_ORDER;
  }

  /** The verdict that a fact contains. */
  public static Verdict verdict(Fact.OperationsJudged fact) {
    Boolean linearizable = fact.linearizable();
    if (linearizable == null) {
      return Verdict.NOT_KNOWN;
    }
    return linearizable ? Verdict.HOLDS : Verdict.BROKEN;
  }

  /** The result of the check that a fact contains. */
  public static CheckResult asCheck(Fact.OperationsJudged fact) {
    return new CheckResult(LinearizabilityResult.CHECK_NAME, verdict(fact), evidence(fact));
  }

  private static String evidence(Fact.OperationsJudged fact) {
    Optional<HistoryConflict> conflict = conflict(fact);
    if (conflict.isPresent()) {
      return conflict.get().describe();
    }
    JudgementLimit limit = fact.limit();
    String seen =
        limit != null
            ? "Some operations could not be checked within the limit on "
                + describeLimit(limit)
                + "."
            : fact.operations() == 0
                ? "No client operation was observed."
                : fact.operations() == 1
                    ? "The only operation is linearizable."
                    : "The %s operations on %s are linearizable."
                        .formatted(fact.operations(), count(fact.keys(), "key"));
    return fact.notFollowed() == 0
        ? seen
        : seen
            + " The check leaves out "
            + count(fact.notFollowed(), "operation on another key.", "operations on other keys.");
  }

  private static String describeLimit(JudgementLimit limit) {
    return switch (limit) {
      case ORDERS -> "possible orders";
      case TIME -> "time";
      case OPERATIONS -> "stored operations";
    };
  }
}
