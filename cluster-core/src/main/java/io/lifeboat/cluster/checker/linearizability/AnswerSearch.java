package io.lifeboat.cluster.checker.linearizability;

import static io.lifeboat.cluster.checker.linearizability.KeyHistory.isPlainWrite;
import static io.lifeboat.cluster.checker.linearizability.KeyHistory.writtenValue;

import io.lifeboat.cluster.checker.linearizability.ExpectedText.PendingRead;
import io.lifeboat.cluster.checker.linearizability.SearchBudget.ExceededException;
import io.lifeboat.cluster.checker.linearizability.UnansweredEffects.Effect;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the configurations that explain one answer, one at a time, the most likely first.
 *
 * <p>Four rules keep their number small and lose no legal order. A read is placed as soon as the
 * key holds its value. A write or append that a write follows, and a write of what the key already
 * holds, change nothing for others: they are not placed but <em>covered</em>. A write whose outcome
 * is not known is used only when an operation sees it. Of several writes of one value, the one that
 * ends first is used first.
 */
final class AnswerSearch {
  private final @Nullable ClientOperation[] open;
  private final int ending;
  private final List<PendingRead> ahead;
  private final ExpectedText texts;
  private final UnansweredEffects unanswered;
  private final int unansweredSoFar;
  private final PrunedConfigurationSet seen = new PrunedConfigurationSet();
  private final Deque<SearchState> next = new ArrayDeque<>();
  private @Nullable SearchState unexpanded;

  /**
   * Prepares the search.
   *
   * @param open the operations that wait for their answers, by slot
   * @param ending the slot of the operation that is answered
   */
  AnswerSearch(
      @Nullable ClientOperation[] open,
      int ending,
      List<PendingRead> ahead,
      ExpectedText texts,
      UnansweredEffects unanswered) {
    this.open = open.clone();
    this.ending = ending;
    this.ahead = ahead;
    this.texts = texts;
    this.unanswered = unanswered;
    this.unansweredSoFar = unanswered.total();
  }

  /** The next configuration after the answer; null when the visited ones lead to no other. */
  @Nullable SearchState next(SearchBudget budget) throws ExceededException {
    while (true) {
      if (unexpanded != null) {
        expand(unexpanded);
      }
      unexpanded = next.poll();
      SearchState state = unexpanded;
      if (state == null) {
        return null;
      }
      budget.spend();
      if (state.isDone(ending)) {
        return state.without(ending);
      }
    }
  }

  /** The operation at which the history stops having a legal order, if this search finds none. */
  ClientOperation unexplainedOperation() {
    return ahead.isEmpty() ? Objects.requireNonNull(open[ending]) : ahead.getLast().read();
  }

  private void expand(SearchState state) {
    if (state.isDone(ending) && !mayStillChange(state, ending)) {
      return;
    }
    // The last item pushed is explored first: the operation that ends, or the write that it read.
    applyUnansweredWrites(state);
    for (int slot = 0; slot < open.length; slot++) {
      if (!explainsDirectly(slot)) {
        applyOpenOperation(state, slot);
      }
    }
    for (int slot = 0; slot < open.length; slot++) {
      if (explainsDirectly(slot)) {
        applyOpenOperation(state, slot);
      }
    }
  }

  private boolean explainsDirectly(int slot) {
    ClientOperation answered = Objects.requireNonNull(open[ending]);
    return slot == ending
        || (answered.action() == ClientAction.READ && isWriteOf(slot, answered.result()));
  }

  private boolean isWriteOf(int slot, @Nullable String value) {
    ClientOperation operation = open[slot];
    return operation != null
        && isPlainWrite(operation)
        && Objects.equals(writtenValue(operation), value);
  }

  /** Whether an unused write of this value is answered before this time. */
  private boolean isWrittenSooner(@Nullable String value, long end, SearchState state) {
    for (int slot = 0; slot < open.length; slot++) {
      if (!state.used().has(slot)
          && isWriteOf(slot, value)
          && KeyHistory.endMicros(Objects.requireNonNull(open[slot])) < end) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether an operation that ends now could still take effect in a way that others can observe.
   */
  private boolean mayStillChange(SearchState state, int slot) {
    ClientOperation operation = open[slot];
    return !state.used().has(slot) && operation != null && !ObservedWrites.isObserver(operation);
  }

  /** Adds a configuration to search from. */
  void visit(SearchState state) {
    Slots free = state.free();
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null && !state.isDone(slot) && isNoOp(operation, state)) {
        free = free.with(slot);
      }
    }
    SearchState freed = free.equals(state.free()) ? state : state.withFree(free);
    if (mayBeRead(freed) && seen.add(freed)) {
      next.push(freed);
    }
  }

  private boolean mayBeRead(SearchState state) {
    for (PendingRead read : ahead) {
      int slot = read.slot();
      boolean done = slot >= 0 && state.isDone(slot);
      if (!done && state.known() && !ExpectedText.isPrefixOf(state.value(), read)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the operation is possible here and leaves the key unchanged. */
  private static boolean isNoOp(ClientOperation operation, SearchState state) {
    return switch (operation.action()) {
      case READ -> state.hasValue(operation.result());
      case COMPARE_AND_SET ->
          operation.ending() == OperationEnding.FAILED
              ? !state.hasValue(operation.expected())
              : state.hasValue(operation.expected())
                  && Objects.equals(operation.expected(), operation.argument());
      case WRITE, DELETE -> state.hasValue(writtenValue(operation));
      case APPEND -> false;
    };
  }

  private void applyOpenOperation(SearchState state, int slot) {
    ClientOperation operation = open[slot];
    if (operation == null || state.used().has(slot)) {
      return;
    }
    switch (operation.action()) {
      case READ -> {
        if (!state.known() && !state.isDone(slot)) {
          visit(state.withValue(operation.result()));
        }
      }
      case COMPARE_AND_SET -> {
        if (operation.ending() == OperationEnding.OK
            && !state.isDone(slot)
            && (!state.known() || state.hasValue(operation.expected()))) {
          visit(state.withValue(operation.argument()).withUsed(slot));
        }
      }
      case APPEND -> {
        SearchState longer = afterAppend(state, operation.argument());
        if (slot == ending || mayBeSeenLater(longer.value(), state)) {
          visit(longer.withUsed(slot));
        }
      }
      case WRITE, DELETE -> {
        String value = writtenValue(operation);
        if (slot == ending
            || (isObservable(value, state)
                && !isWrittenSooner(value, KeyHistory.endMicros(operation), state))) {
          visit(afterOverwrite(state.withValue(texts.canonical(value)).withUsed(slot)));
        }
      }
    }
  }

  private void applyUnansweredWrites(SearchState state) {
    for (int number = 0; number < unanswered.distinctCount(); number++) {
      Effect effect = unanswered.effect(number);
      boolean possible =
          switch (effect.action()) {
            case COMPARE_AND_SET ->
                (!state.known() || state.hasValue(effect.expected()))
                    && !state.hasValue(effect.argument());
            case WRITE ->
                isObservable(effect.argument(), state)
                    && !isWrittenSooner(effect.argument(), Long.MAX_VALUE, state);
            case APPEND -> mayBeSeenLater(afterAppend(state, effect.argument()).value(), state);
            case READ, DELETE -> false;
          };
      if (possible && unanswered.isAvailable(number, state, unansweredSoFar)) {
        SearchState used =
            effect.action() == ClientAction.APPEND
                ? afterAppend(state, effect.argument())
                : state.withValue(effect.argument());
        used = unanswered.spend(number, used);
        visit(effect.action() == ClientAction.WRITE ? afterOverwrite(used) : used);
      }
    }
  }

  /** Whether an open operation could see this value if it were written now. */
  private boolean isObservable(@Nullable String value, SearchState state) {
    if (texts.areAllTextsKnown()) {
      return mayBeSeenLater(value, state);
    }
    // Writing the same value again matters only because it covers other writes.
    if (state.hasValue(value) && !hasUncoveredWrite(state)) {
      return false;
    }
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      // A covered append may still take effect.
      if (operation == null
          || (ObservedWrites.isObserver(operation) ? state.isDone(slot) : state.used().has(slot))) {
        continue;
      }
      boolean sees =
          switch (operation.action()) {
            case READ -> Objects.equals(operation.result(), value);
            case COMPARE_AND_SET ->
                (operation.ending() == OperationEnding.FAILED)
                    != Objects.equals(operation.expected(), value);
            case APPEND -> true;
            case WRITE, DELETE -> false;
          };
      if (sees) {
        return true;
      }
    }
    return unanswered.canChange(value);
  }

  private boolean hasUncoveredWrite(SearchState state) {
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null && !ObservedWrites.isObserver(operation) && !state.isDone(slot)) {
        return true;
      }
    }
    return false;
  }

  /** Whether appends may extend this text to one that an open read, or the ending append, needs. */
  private boolean mayBeSeenLater(@Nullable String text, SearchState state) {
    if (text == null || !texts.areAllTextsKnown()) {
      return true;
    }
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null
          && !state.isDone(slot)
          && operation.action() == ClientAction.READ
          && Objects.toString(operation.result(), "").startsWith(text)) {
        return true;
      }
    }
    ClientOperation answered = Objects.requireNonNull(open[ending]);
    return answered.action() == ClientAction.APPEND
        && texts.hasReadContaining(text, Objects.toString(answered.argument(), ""));
  }

  /**
   * After a plain write, every open write or append may have taken effect unnoticed just before it.
   */
  private SearchState afterOverwrite(SearchState state) {
    Slots free = state.free();
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null && !ObservedWrites.isObserver(operation) && !state.used().has(slot)) {
        free = free.with(slot);
      }
    }
    return state.withFree(free);
  }

  private SearchState afterAppend(SearchState state, @Nullable String text) {
    String more = text == null ? "" : text;
    return state.known()
        ? state.withValue(texts.canonical(state.value() == null ? more : state.value() + more))
        : state;
  }
}
