package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.SafetyView;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmDesk;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.alarm.AlarmsView;
import io.lifeboat.console.application.state.alarm.Situation;
import io.lifeboat.console.application.state.narration.NarrationContext;
import io.lifeboat.console.application.state.narration.NarrationHistory;
import io.lifeboat.console.application.state.narration.NarrationHistory.Chapter;
import io.lifeboat.console.application.state.narration.Narrator;
import io.lifeboat.console.application.state.timeline.Chronicle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes alarms and events from states that have none, see {@link
 * ConsoleReducer#nextWithoutAlarms}. They depend on the rest of the state but not vice versa, so a
 * long recording can be computed on two threads. A complete state is built only by {@link #result}.
 * Use it on one thread only.
 */
// Unchanged parts are shared between states, and comparing their contents would take time.
@SuppressWarnings("ReferenceEquality")
public final class AlarmsAndEvents {
  /** The latest state. Its alarms and events are replaced by the other fields. */
  private ConsoleReducer core;

  /** The last fact. It is later than that state after {@link #addMeasurement}. */
  private long sequence;

  private AlarmDesk desk;
  private NarrationHistory story;
  private Chronicle<ClusterEvent> events;
  private @Nullable LastSituation situation;

  /** Continues from this complete state. */
  public AlarmsAndEvents(ConsoleReducer start) {
    core = start;
    sequence = start.state().lastSequence();
    desk = start.memory().alarms();
    story = start.memory().story();
    events = start.state().record().occurrences();
    situation = start.memory().situation();
  }

  public Chronicle<ClusterEvent> events() {
    return events;
  }

  public AlarmsView alarms() {
    return desk.view();
  }

  /** The complete state; the first one if nothing has changed. */
  public ConsoleReducer result() {
    ConsoleState state = core.state().withAlarms(desk.view(), events);
    ReducerMemory memory = core.memory().with(desk, story, situation);
    return state == core.state() && memory == core.memory()
        ? core
        : new ConsoleReducer(state, memory);
  }

  /** Lets the time up to this moment pass, so that each alarm changes when it is due. */
  public void until(long micros) {
    long due = desk.nextDueMicros();
    while (due <= micros) {
      at(due);
      long next = desk.nextDueMicros();
      if (next <= due) {
        at(micros);
        return;
      }
      due = next;
    }
  }

  /** Lets the time up to this moment pass in one step. */
  void at(long micros) {
    if (micros >= desk.nextDueMicros()) {
      apply(desk.next(micros));
    }
  }

  void act(AlarmAction action, long micros) {
    apply(desk.next(action, micros));
  }

  /**
   * Adds a fact. If that fails, nothing has changed.
   *
   * @param before the state before the fact; its alarms and events are ignored
   * @param after the state that follows from that one without alarms
   */
  public void add(FactRecord record, ConsoleReducer before, ConsoleReducer after) {
    ConsoleReducer oldCore = core;
    long oldSequence = sequence;
    AlarmDesk oldDesk = desk;
    NarrationHistory oldStory = story;
    Chronicle<ClusterEvent> oldEvents = events;
    LastSituation oldSituation = situation;
    try {
      at(record.atMicros());
      skip(before, after);
      narrate(record, before.state());
      watch(record, before.state());
    } catch (RuntimeException e) {
      core = oldCore;
      sequence = oldSequence;
      desk = oldDesk;
      story = oldStory;
      events = oldEvents;
      situation = oldSituation;
      throw e;
    }
  }

  /**
   * Adds a fact for which {@link ReducerStep#add} returned false. Another fact must be added before
   * {@link #result} is complete again.
   */
  public void addMeasurement(FactRecord record) {
    at(record.atMicros());
    sequence = record.sequence();
    if (record.fact() instanceof Fact.LeaderHeard heard) {
      story = story.plusHeard(record, heard);
    } else if (!AlarmDesk.isBeside(record.fact())) {
      apply(desk.next(record, situation()));
    }
  }

  /** Like {@link #add}, but the fact is not described in the event log. */
  void addWithoutEvents(FactRecord record, ConsoleReducer before, ConsoleReducer after) {
    at(record.atMicros());
    skip(before, after);
    watch(record, before.state());
  }

  /** Moves to the next state without examining a fact. Events that it already has are kept. */
  public void skip(ConsoleReducer before, ConsoleReducer after) {
    Chronicle<ClusterEvent> known = before.state().record().occurrences();
    Chronicle<ClusterEvent> all = after.state().record().occurrences();
    for (ClusterEvent event : all == known ? List.<ClusterEvent>of() : all.since(known)) {
      events = events.plus(event);
    }
    core = after;
    sequence = after.state().lastSequence();
  }

  private void narrate(FactRecord record, ConsoleState before) {
    Chapter chapter =
        Narrator.next(
            new NarrationContext(record, before, core.state(), story, events.dropped()), events);
    story = chapter.story();
    events = chapter.occurrences();
  }

  private void watch(FactRecord record, ConsoleState before) {
    if (AlarmDesk.isBeside(record.fact()) && isAsSafe(core.state().safety(), before.safety())) {
      return;
    }
    apply(desk.next(record, situation()));
    AlarmAction action = AlarmFolding.action(record.fact(), desk.view());
    if (action != null) {
      act(action, record.atMicros());
    }
  }

  private Situation situation() {
    LastSituation now = LastSituation.of(core.state(), situation);
    situation = now;
    return now.situation();
  }

  /** Whether no further Raft property was found to be violated. */
  private static boolean isAsSafe(SafetyView after, SafetyView before) {
    return after == before || AlarmFolding.broken(after).equals(AlarmFolding.broken(before));
  }

  private void apply(AlarmDesk.Step step) {
    desk = step.desk();
    if (!step.transitions().isEmpty()) {
      for (AlarmTransition transition : step.transitions()) {
        events = events.plus(AlarmFolding.occurrence(transition, sequence));
      }
    }
  }
}
