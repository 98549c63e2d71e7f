package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.linearizability.SearchBudget.ExceededException;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges one key, segment by segment. No answered operation is open between two segments, so only
 * the values that are possible then need to be kept.
 */
final class KeyChecker {
  private Collection<SearchState> possible;
  private UnansweredEffects unanswered = new UnansweredEffects();

  KeyChecker(StartingValue startingValue) {
    this.possible = List.of(SearchState.initial(startingValue));
  }

  /**
   * Judges the next segment.
   *
   * @param segment as {@link KeyHistory#of} returns it
   * @return null when it has a legal order, else the part of it that has none
   */
  @Nullable List<ClientOperation> checkSegment(List<ClientOperation> segment, SearchBudget budget)
      throws ExceededException {
    if (UniqueWriteChecker.isApplicable(segment, possible, unanswered)) {
      UniqueWriteChecker judged = UniqueWriteChecker.check(segment, possible, unanswered, budget);
      if (judged.contradiction() != null) {
        return judged.contradiction();
      }
      possible = judged.finalStates();
      Set<ClientOperation> seen = judged.observedUnansweredWrites();
      segment.stream()
          .filter(one -> !KeyHistory.isAnswered(one) && !seen.contains(one))
          .forEach(unanswered::add);
    } else {
      ConfigurationSearch search = ConfigurationSearch.ofSegment(segment, unanswered, budget);
      ClientOperation unexplained = search.firstUnexplained(possible);
      if (unexplained != null) {
        return historyUpTo(unexplained, segment);
      }
      possible = search.configurations();
    }
    dropSpentEffects();
    return null;
  }

  /** Like {@link #checkSegment}, but for a complete history, where one legal order is enough. */
  static @Nullable List<ClientOperation> checkHistory(
      List<ClientOperation> history, StartingValue startingValue, SearchBudget budget)
      throws ExceededException {
    List<SearchState> first = List.of(SearchState.initial(startingValue));
    UnansweredEffects none = new UnansweredEffects();
    if (UniqueWriteChecker.isApplicable(history, first, none)) {
      return UniqueWriteChecker.check(history, first, none, budget).contradiction();
    }
    ClientOperation unexplained =
        ConfigurationSearch.firstUnexplained(history, startingValue, budget);
    return unexplained == null ? null : historyUpTo(unexplained, history);
  }

  /** The history up to an answer, including all writes that its operations may have seen. */
  private static List<ClientOperation> historyUpTo(
      ClientOperation answered, List<ClientOperation> history) {
    long until = KeyHistory.endMicros(answered);
    long writesUntil = until;
    List<ClientOperation> part = new ArrayList<>();
    for (ClientOperation one : history) {
      if (ObservedWrites.isWrite(one)
          ? one.calledMicros() <= writesUntil
          : KeyHistory.endMicros(one) <= until) {
        part.add(one);
        if (ObservedWrites.isObserver(one) && KeyHistory.isAnswered(one)) {
          writesUntil = Math.max(writesUntil, KeyHistory.endMicros(one));
        }
      }
    }
    return part;
  }

  /** The size of the state that this judge retains. */
  int retainedSize() {
    return possible.size() + unanswered.total();
  }

  /**
   * Drops the unanswered writes that are known to have taken effect. This is certain when only one
   * configuration is left.
   */
  private void dropSpentEffects() {
    if (possible.size() == 1) {
      SearchState state = possible.iterator().next();
      if (!state.spent().equals(SpentEffects.NONE)) {
        unanswered = unanswered.without(state.spent());
        possible = List.of(state.withSpent(SpentEffects.NONE));
      }
    }
  }
}
