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
      SearchState one = unexpanded;
      if (one == null) {
        return null;
      }
      budget.spend();
      if (one.isDone(ending)) {
        return one.without(ending);
      }
    }
  }

  /** The operation at which the history stops having a legal order, if this search finds none. */
  ClientOperation unexplainedOperation() {
    return ahead.isEmpty() ? Objects.requireNonNull(open[ending]) : ahead.getLast().read();
  }

  private void expand(SearchState one) {
    if (one.isDone(ending) && !mayStillChange(one, ending)) {
      return;
    }
    // The last item pushed is explored first: the operation that ends, or the write that it read.
    applyUnansweredWrites(one);
    for (int slot = 0; slot < open.length; slot++) {
      if (!explainsDirectly(slot)) {
        applyOpenOperation(one, slot);
      }
    }
    for (int slot = 0; slot < open.length; slot++) {
      if (explainsDirectly(slot)) {
        applyOpenOperation(one, slot);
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
  private boolean isWrittenSooner(@Nullable String value, long end, SearchState now) {
    for (int slot = 0; slot < open.length; slot++) {
      if (!now.used().has(slot)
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
  private boolean mayStillChange(SearchState now, int slot) {
    ClientOperation operation = open[slot];
    return !now.used().has(slot) && operation != null && !ObservedWrites.isObserver(operation);
  }

  /** Adds a configuration to search from. */
  void visit(SearchState one) {
    Slots free = one.free();
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null && !one.isDone(slot) && isNoOp(operation, one)) {
        free = free.with(slot);
      }
    }
    SearchState freed = free.equals(one.free()) ? one : one.withFree(free);
    if (mayBeRead(freed) && seen.add(freed)) {
      next.push(freed);
    }
  }

  private boolean mayBeRead(SearchState now) {
    for (PendingRead read : ahead) {
      int slot = read.slot();
      boolean done = slot >= 0 && now.isDone(slot);
      if (!done && now.known() && !ExpectedText.isPrefixOf(now.value(), read)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the operation is possible here and leaves the key unchanged. */
  private static boolean isNoOp(ClientOperation operation, SearchState now) {
    return switch (operation.action()) {
      case READ -> now.hasValue(operation.result());
      case COMPARE_AND_SET ->
          operation.ending() == OperationEnding.FAILED
              ? !now.hasValue(operation.expected())
              : now.hasValue(operation.expected())
                  && Objects.equals(operation.expected(), operation.argument());
      case WRITE, DELETE -> now.hasValue(writtenValue(operation));
      case APPEND -> false;
    };
  }

  private void applyOpenOperation(SearchState now, int slot) {
    ClientOperation operation = open[slot];
    if (operation == null || now.used().has(slot)) {
      return;
    }
    switch (operation.action()) {
      case READ -> {
        if (!now.known() && !now.isDone(slot)) {
          visit(now.withValue(operation.result()));
        }
      }
      case COMPARE_AND_SET -> {
        if (operation.ending() == OperationEnding.OK
            && !now.isDone(slot)
            && (!now.known() || now.hasValue(operation.expected()))) {
          visit(now.withValue(operation.argument()).withUsed(slot));
        }
      }
      case APPEND -> {
        SearchState longer = afterAppend(now, operation.argument());
        if (slot == ending || mayBeSeenLater(longer.value(), now)) {
          visit(longer.withUsed(slot));
        }
      }
      case WRITE, DELETE -> {
        String value = writtenValue(operation);
        if (slot == ending
            || (isObservable(value, now)
                && !isWrittenSooner(value, KeyHistory.endMicros(operation), now))) {
          visit(afterOverwrite(now.withValue(texts.canonical(value)).withUsed(slot)));
        }
      }
    }
  }

  private void applyUnansweredWrites(SearchState now) {
    for (int number = 0; number < unanswered.distinctCount(); number++) {
      Effect effect = unanswered.effect(number);
      boolean possible =
          switch (effect.action()) {
            case COMPARE_AND_SET ->
                (!now.known() || now.hasValue(effect.expected()))
                    && !now.hasValue(effect.argument());
            case WRITE ->
                isObservable(effect.argument(), now)
                    && !isWrittenSooner(effect.argument(), Long.MAX_VALUE, now);
            case APPEND -> mayBeSeenLater(afterAppend(now, effect.argument()).value(), now);
            case READ, DELETE -> false;
          };
      if (possible && unanswered.isAvailable(number, now, unansweredSoFar)) {
        SearchState used =
            effect.action() == ClientAction.APPEND
                ? afterAppend(now, effect.argument())
                : now.withValue(effect.argument());
        used = unanswered.spend(number, used);
        visit(effect.action() == ClientAction.WRITE ? afterOverwrite(used) : used);
      }
    }
  }

  /** Whether an open operation could see this value if it were written now. */
  private boolean isObservable(@Nullable String value, SearchState now) {
    if (texts.areAllTextsKnown()) {
      return mayBeSeenLater(value, now);
    }
    // Writing the same value again matters only because it covers other writes.
    if (now.hasValue(value) && !hasUncoveredWrite(now)) {
      return false;
    }
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      // A covered append may still take effect.
      if (operation == null
          || (ObservedWrites.isObserver(operation) ? now.isDone(slot) : now.used().has(slot))) {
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

  private boolean hasUncoveredWrite(SearchState now) {
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null && !ObservedWrites.isObserver(operation) && !now.isDone(slot)) {
        return true;
      }
    }
    return false;
  }

  /** Whether appends may extend this text to one that an open read, or the ending append, needs. */
  private boolean mayBeSeenLater(@Nullable String text, SearchState now) {
    if (text == null || !texts.areAllTextsKnown()) {
      return true;
    }
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null
          && !now.isDone(slot)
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
  private SearchState afterOverwrite(SearchState now) {
    Slots free = now.free();
    for (int slot = 0; slot < open.length; slot++) {
      ClientOperation operation = open[slot];
      if (operation != null && !ObservedWrites.isObserver(operation) && !now.used().has(slot)) {
        free = free.with(slot);
      }
    }
    return now.withFree(free);
  }

  private SearchState afterAppend(SearchState now, @Nullable String text) {
    String more = text == null ? "" : text;
    return now.known()
        ? now.withValue(texts.canonical(now.value() == null ? more : now.value() + more))
        : now;
  }
}
