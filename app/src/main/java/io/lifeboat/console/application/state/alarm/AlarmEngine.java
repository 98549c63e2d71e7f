package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.alarm.AlarmContext.Phase;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The alarms of one run: their conditions, their state machines, and the responses of operators.
 * Immutable and pure. Time is an argument, on the fact clock, so a recording produces the same
 * alarms as the run itself. Once the run has ended, its alarms are frozen, because their conditions
 * can no longer be observed.
 */
public final class AlarmEngine {
  /** The state before the first fact. */
  public static final AlarmEngine BLANK =
      new AlarmEngine(AlarmConditionMonitor.START, AlarmRegistry.EMPTY, false);

  private final AlarmConditionMonitor conditions;
  private final AlarmRegistry registry;
  private final boolean hasRunEnded;

  private AlarmEngine(
      AlarmConditionMonitor conditions, AlarmRegistry registry, boolean hasRunEnded) {
    this.conditions = conditions;
    this.registry = registry;
    this.hasRunEnded = hasRunEnded;
  }

  /** The state after a step, and the transitions, oldest first. */
  public record Step(AlarmEngine engine, List<AlarmTransition> transitions) {}

  public AlarmSummary view() {
    return registry.view();
  }

  /**
   * Whether the fact is irrelevant to all conditions, unless it violates one of Raft's properties.
   */
  public static boolean isIrrelevant(Fact fact) {
    return AlarmConditionMonitor.isIrrelevant(fact);
  }

  /**
   * The state after another fact.
   *
   * @param after the state of the console including this fact
   */
  public Step next(FactRecord record, AlarmContext after) {
    if (hasRunEnded) {
      return new Step(this, List.of());
    }
    if (isDue(record.atMicros())) {
      return advanceThenApply(controller -> controller.next(record, after));
    }
    if (after.phase() == Phase.OVER) {
      AlarmRegistry.Step last = registry.next(record.atMicros());
      return new Step(new AlarmEngine(conditions, last.book(), true), last.transitions());
    }
    AlarmConditionMonitor nextWatch = conditions.next(record, after);
    return step(nextWatch, registry.next(nextWatch.announced(), record.atMicros()));
  }

  /** The state after some time without a fact. */
  public Step next(long nowMicros) {
    if (hasRunEnded) {
      return new Step(this, List.of());
    }
    return isDue(nowMicros)
        ? advanceThenApply(controller -> controller.next(nowMicros))
        : step(conditions, registry.next(nowMicros));
  }

  /** The state after an operator's response, which is also possible after the run has ended. */
  public Step next(AlarmAction action, long nowMicros) {
    return isDue(nowMicros)
        ? advanceThenApply(controller -> controller.next(action, nowMicros))
        : step(conditions, registry.next(action, hasRunEnded ? Long.MIN_VALUE : nowMicros));
  }

  /**
   * The time of the next change without further facts; {@link Long#MAX_VALUE} for never. The caller
   * need not advance the time before then.
   */
  public long nextDueMicros() {
    return hasRunEnded
        ? Long.MAX_VALUE
        : Math.min(registry.nextDueMicros(), conditions.progress().dueMicros());
  }

  private boolean isDue(long nowMicros) {
    long due = conditions.progress().dueMicros();
    return !hasRunEnded && due != Long.MAX_VALUE && due <= nowMicros;
  }

  /** Starts the next condition on a replica's progress at its own time, then takes a step. */
  private Step advanceThenApply(Function<AlarmEngine, Step> then) {
    AlarmConditionMonitor due = conditions.advanceToDueTime();
    Step first = step(due, registry.next(due.announced(), due.progress().atMicros()));
    Step second = then.apply(first.engine());
    return new Step(
        second.engine(),
        Stream.concat(first.transitions().stream(), second.transitions().stream()).toList());
  }

  @SuppressWarnings("ReferenceEquality") // Returns the same object if nothing changed.
  private Step step(AlarmConditionMonitor nextWatch, AlarmRegistry.Step step) {
    boolean same = nextWatch == conditions && step.book() == registry;
    return new Step(
        same ? this : new AlarmEngine(nextWatch, step.book(), hasRunEnded), step.transitions());
  }
}
