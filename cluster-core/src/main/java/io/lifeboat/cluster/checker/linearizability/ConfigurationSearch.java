package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.checker.linearizability.SearchBudget.ExceededException;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows the calls and answers of one key and keeps every configuration that explains them. It is
 * the search of Wing and Gong (1993) with the cache of Lowe (2017), in their just-in-time form: an
 * operation is placed in the order only when its answer comes, or when another operation needs it.
 */
final class ConfigurationSearch {
  /** How many answers the search for one legal order can go back. This bounds its memory. */
  private static final int BACKTRACK_ANSWERS = 256;

  /** How often that search may go back without getting further than before. */
  private static final int BACKTRACK_STEPS = 20_000;

  private final List<ClientOperation> history;
  private final SearchBudget budget;
  private final UnansweredEffects unanswered;
  private final int[] endings;
  private final int[] slots;
  private final ExpectedText texts;
  private @Nullable ClientOperation[] open = new ClientOperation[8];
  private Collection<SearchState> configurations = List.of();
  private int callCount;
  private int answered;

  private ConfigurationSearch(
      List<ClientOperation> history,
      UnansweredEffects unanswered,
      SearchBudget budget,
      boolean whole) {
    this.history = history;
    this.unanswered = unanswered;
    this.budget = budget;
    endings = KeyHistory.indicesByEndTime(history);
    texts = new ExpectedText(history, endings, unanswered.areAllAppends(), whole);
    slots = new int[history.size()];
    Arrays.fill(slots, -1);
  }

  /**
   * A search through a segment that more operations may follow.
   *
   * @param segment as {@link KeyHistory#of} returns it
   * @param unanswered earlier writes without a known outcome; those of this search are added
   */
  static ConfigurationSearch ofSegment(
      List<ClientOperation> segment, UnansweredEffects unanswered, SearchBudget budget) {
    return new ConfigurationSearch(segment, unanswered, budget, false);
  }

  private static ConfigurationSearch ofHistory(List<ClientOperation> history, SearchBudget budget) {
    return new ConfigurationSearch(history, new UnansweredEffects(), budget, true);
  }

  /**
   * An operation of a whole history that no legal order explains, or null. One legal order is
   * enough, so all configurations are followed only when a depth-first search finds none.
   */
  static @Nullable ClientOperation firstUnexplained(
      List<ClientOperation> history, StartingValue startingValue, SearchBudget budget)
      throws ExceededException {
    SearchState first = SearchState.initial(startingValue);
    ConfigurationSearch quick = ofHistory(history, budget);
    if (quick.hasLegalOrder(first)) {
      return null;
    }
    if (quick.unanswered.total() > 0
        && history.stream().noneMatch(one -> one.action() == ClientAction.APPEND)) {
      // An answer that even repeated writes cannot explain is found with far fewer configurations.
      ClientOperation unexplained =
          new ConfigurationSearch(history, UnansweredEffects.asRepeatable(), budget, true)
              .firstUnexplained(List.of(first));
      if (unexplained != null) {
        return unexplained;
      }
    }
    return ofHistory(history, budget).firstUnexplained(List.of(first));
  }

  /**
   * The first operation whose answer no legal order explains, or null when there is a legal order.
   */
  @Nullable ClientOperation firstUnexplained(Collection<SearchState> start)
      throws ExceededException {
    configurations = start;
    while (answered < endings.length) {
      AnswerSearch answer = nextAnswer();
      configurations.forEach(answer::visit);
      PrunedConfigurationSet explained = new PrunedConfigurationSet();
      for (SearchState state = answer.next(budget); state != null; state = answer.next(budget)) {
        explained.add(state);
      }
      configurations = explained.all();
      if (configurations.isEmpty()) {
        return answer.unexplainedOperation();
      }
    }
    registerCallsUntil(Long.MAX_VALUE);
    return null;
  }

  Collection<SearchState> configurations() {
    return configurations;
  }

  /** Searches depth first. False proves nothing, because the search may have given up. */
  private boolean hasLegalOrder(SearchState first) throws ExceededException {
    AnswerSearch[] recent = new AnswerSearch[BACKTRACK_ANSWERS];
    SearchState state = first;
    int stepsBack = 0;
    for (int at = 0; at < endings.length; at += state == null ? -1 : 1) {
      if (at == answered) {
        recent[at % recent.length] = nextAnswer();
        stepsBack = 0;
      }
      if (state != null) {
        recent[at % recent.length].visit(state);
      } else if (at < Math.max(0, answered - recent.length) || ++stepsBack > BACKTRACK_STEPS) {
        return false;
      }
      state = recent[at % recent.length].next(budget);
    }
    return true;
  }

  private AnswerSearch nextAnswer() {
    int place = endings[answered];
    // If a call and an answer have the same time, the call may have been earlier.
    registerCallsUntil(KeyHistory.endMicros(history.get(place)));
    AnswerSearch answer =
        new AnswerSearch(
            open, slots[place], texts.pendingReadsAt(answered, slots), texts, unanswered);
    open[slots[place]] = null;
    answered++;
    return answer;
  }

  private void registerCallsUntil(long micros) {
    for (;
        callCount < slots.length && history.get(callCount).calledMicros() <= micros;
        callCount++) {
      slots[callCount] = registerCall(history.get(callCount));
    }
  }

  /** Registers a call. Returns the operation's slot, or -1 if the operation was never answered. */
  private int registerCall(ClientOperation operation) {
    if (!KeyHistory.isAnswered(operation)) {
      unanswered.add(operation);
      return -1;
    }
    int slot = 0;
    while (slot < open.length && open[slot] != null) {
      slot++;
    }
    if (slot == open.length) {
      open = Arrays.copyOf(open, 2 * slot);
    }
    open[slot] = operation;
    return slot;
  }
}
