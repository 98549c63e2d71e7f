package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmEngine;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.narration.NarrationContext;
import io.lifeboat.console.application.state.narration.NarrationHistory;
import io.lifeboat.console.application.state.narration.NarrationHistory.NarrationState;
import io.lifeboat.console.application.state.narration.Narrator;
import java.util.List;

/** The part of a {@link ConsoleReducer} step that updates the alarms and the event log. */
// Unchanged parts are shared between states, and comparing their contents would take time.
@SuppressWarnings("ReferenceEquality")
final class AlarmsAndEvents {
  /** The latest state. Its alarms and events are replaced by the other fields. */
  private ConsoleReducer core;

  private AlarmEngine engine;
  private NarrationHistory narration;
  private Chronicle<ClusterEvent> events;

  /** Continues from this complete state. */
  AlarmsAndEvents(ConsoleReducer start) {
    core = start;
    engine = start.memory().alarms();
    narration = start.memory().narration();
    events = start.state().record().events();
  }

  /** The complete state; the first one if nothing has changed. */
  ConsoleReducer result() {
    ConsoleState state = core.state().withAlarms(engine.view(), events);
    ReducerMemory memory = core.memory().with(engine, narration);
    return state == core.state() && memory == core.memory()
        ? core
        : new ConsoleReducer(state, memory);
  }

  /** Lets the time up to this moment pass, so that each alarm changes when it is due. */
  void advanceTo(long micros) {
    long due = engine.nextDueMicros();
    while (due <= micros) {
      jumpTo(due);
      long next = engine.nextDueMicros();
      if (next <= due) {
        jumpTo(micros);
        return;
      }
      due = next;
    }
  }

  /** Lets the time up to this moment pass in one step. */
  void jumpTo(long micros) {
    if (micros >= engine.nextDueMicros()) {
      apply(engine.next(micros));
    }
  }

  void applyAction(AlarmAction action, long micros) {
    apply(engine.next(action, micros));
  }

  /**
   * Adds a fact.
   *
   * @param after the state after it, apart from alarms and events
   */
  void add(FactRecord record, ConsoleReducer after) {
    ConsoleState before = core.state();
    jumpTo(record.atMicros());
    Chronicle<ClusterEvent> known = before.record().events();
    Chronicle<ClusterEvent> all = after.state().record().events();
    for (ClusterEvent event : all == known ? List.<ClusterEvent>of() : all.since(known)) {
      events = events.plus(event);
    }
    core = after;
    narrate(record, before);
    updateAlarms(record, before);
  }

  private void narrate(FactRecord record, ConsoleState before) {
    NarrationState narrated =
        Narrator.next(
            new NarrationContext(record, before, core.state(), narration, events.droppedCount()),
            events);
    narration = narrated.history();
    events = narrated.events();
  }

  private void updateAlarms(FactRecord record, ConsoleState before) {
    if (AlarmEngine.isIrrelevant(record.fact())
        && hasNoNewViolation(core.state().safety(), before.safety())) {
      return;
    }
    apply(engine.next(record, AlarmDataExtractor.situation(core.state())));
    AlarmAction action = AlarmDataExtractor.action(record.fact(), engine.view());
    if (action != null) {
      applyAction(action, record.atMicros());
    }
  }

  /** Whether no further Raft property was found to be violated. */
  private static boolean hasNoNewViolation(SafetyState after, SafetyState before) {
    return after == before
        || AlarmDataExtractor.violatedProperties(after)
            .equals(AlarmDataExtractor.violatedProperties(before));
  }

  private void apply(AlarmEngine.Step step) {
    engine = step.engine();
    for (AlarmTransition transition : step.transitions()) {
      events = events.plus(AlarmDataExtractor.toEvent(transition, core.state().lastSequence()));
    }
  }
}
