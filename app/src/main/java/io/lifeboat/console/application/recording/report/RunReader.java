package io.lifeboat.console.application.recording.report;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryOrder;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.cluster.history.ParsedAhead;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.application.recording.SideNotes;
import io.lifeboat.console.application.recording.replay.ReplayReducer;
import io.lifeboat.console.application.recording.report.RunReport.RaisedAlarm;
import io.lifeboat.console.application.recording.report.RunReport.Repair;
import io.lifeboat.console.application.recording.report.RunReport.ServiceStatistics;
import io.lifeboat.console.application.recording.report.RunReport.SubmittedCommand;
import io.lifeboat.console.application.state.ClientRates;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.Lane;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a recording up to its end or its first damage, and creates a report. Only a drill is read
 * twice.
 */
public final class RunReader {
  /** The maximum number of events in a report. */
  public static final int MAX_EVENTS = 50_000;

  private static final Logger log = LoggerFactory.getLogger(RunReader.class);

  private ConsoleReducer reducer = ConsoleReducer.initial();
  private long factCount;
  private long missingFacts;
  private long lastMicros;
  private HistoryEnd end = HistoryEnd.OPEN;
  private boolean shortOfSpace;
  private boolean hasDrill;
  private final ReportEvents events = new ReportEvents(MAX_EVENTS);
  private final List<Failover> failovers = new ArrayList<>();
  private @Nullable Chronicle<ClusterEvent> recentEvents;
  private @Nullable AlarmTransition lastTransition;
  private final List<RaisedAlarm> alarms = new ArrayList<>();
  private final Map<AlarmKey, Integer> raised = new HashMap<>();
  private final Map<String, SubmittedCommand> deeds = new LinkedHashMap<>();
  private final Map<String, Long> repairsBegun = new HashMap<>();
  private final List<Repair> repairs = new ArrayList<>();

  private RunReader() {}

  /**
   * The report of this recording.
   *
   * @throws HistoryDamagedException if it is not a recording of a known version
   */
  public static RunReport read(Path file) throws IOException {
    RunReader reader = new RunReader();
    SideNotes notes = SideNotes.NONE;
    Text notesProblem = null;
    try {
      notes = SideNotes.of(file);
    } catch (IOException e) {
      log.debug("The report goes without notes", e);
      notesProblem = SideNotes.describeError(e);
    }
    try (HistoryTape tape = HistoryTape.open(file)) {
      Damage damage = null;
      try {
        reader.readAll(tape);
      } catch (HistoryDamagedException e) {
        damage = e.damage();
        reader.end = HistoryEnd.DAMAGED;
      }
      return reader.buildReport(file, tape, notes, notesProblem, damage);
    }
  }

  private void readAll(HistoryTape tape) throws IOException {
    HistoryOrder order = new HistoryOrder(tape);
    ParsedAhead.Taker taker =
        (read, line) -> {
          order.check(read, line);
          accept(read);
        };
    end = order.end(ParsedAhead.read(tape, taker));
  }

  private void accept(HistoryLine line) {
    reducer = ReplayReducer.next(reducer, line);
    collectEvents(reducer.state().record().events());
    collectAlarms(reducer.state().alarms().history());
    switch (line) {
      case HistoryLine.OfFact(FactRecord record) -> {
        lastMicros = Math.max(lastMicros, record.atMicros());
        factCount++;
        onFact(record);
      }
      case HistoryLine.OfNote(HistoryNote note) -> {
        missingFacts += note.note() == HistoryNote.Kind.FACTS_MISSING ? note.count() : 0;
        shortOfSpace |= note.note().isLackOfSpace();
      }
    }
  }

  private void onFact(FactRecord record) {
    switch (record.fact()) {
      case Fact.LeaderReady _ -> collectFailovers(reducer.state().failovers());
      case Fact.CommandRequested f -> {
        hasDrill |= f.command() instanceof LogbookCommand.BeginDrill;
        deeds.put(
            f.id().toString(),
            new SubmittedCommand(
                f.id().toString(), record.atMicros(), f.actor(), f.command(), null, null));
      }
      case Fact.CommandCompleted f ->
          deeds.computeIfPresent(
              f.id().toString(),
              (id, deed) ->
                  new SubmittedCommand(
                      id,
                      deed.atMicros(),
                      deed.by(),
                      deed.command(),
                      f.outcome(),
                      record.atMicros()));
      case Fact.RepairChanged f -> {
        String which = f.node() + " " + f.repair();
        if (f.phase() == RepairPhase.STARTED) {
          repairsBegun.put(which, record.atMicros());
        } else {
          repairs.add(
              new Repair(
                  f.node(),
                  f.repair(),
                  f.phase(),
                  repairsBegun.remove(which),
                  record.atMicros(),
                  f.foundMicros()));
        }
      }
      default -> {}
    }
  }

  @SuppressWarnings("ReferenceEquality") // Returns the same object when there are no events.
  private void collectEvents(Chronicle<ClusterEvent> all) {
    if (all != recentEvents) {
      recentEvents = all;
      events.update(all);
    }
  }

  /** The state has only the latest failovers, and its last one may still change or be withdrawn. */
  private void collectFailovers(List<Failover> latest) {
    if (!latest.isEmpty()) {
      int first = latest.getFirst().number();
      while (!failovers.isEmpty() && failovers.getLast().number() >= first) {
        failovers.removeLast();
      }
      failovers.addAll(latest);
    } else {
      failovers.clear();
    }
  }

  @SuppressWarnings(
      "ReferenceEquality") // Each transition is one object, which stays in the history.
  private void collectAlarms(List<AlarmTransition> history) {
    if (history.isEmpty() || history.getLast() == lastTransition) {
      return;
    }
    int from = history.size();
    while (from > 0 && history.get(from - 1) != lastTransition) {
      from--;
    }
    history.subList(from, history.size()).forEach(this::recordTransition);
    lastTransition = history.getLast();
  }

  private void recordTransition(AlarmTransition transition) {
    AlarmKey key = transition.alarm();
    Integer place = raised.get(key);
    RaisedAlarm known = place == null ? null : alarms.get(place);
    switch (transition.reason()) {
      case RAISED -> {
        if (known == null || known.clearedMicros() != null) {
          raised.put(key, alarms.size());
          alarms.add(new RaisedAlarm(key, transition.title(), transition.atMicros(), null, null));
        }
      }
      case ACKNOWLEDGED -> {
        if (known != null && place != null && known.acknowledgedMicros() == null) {
          alarms.set(place, known.with(transition.atMicros(), known.clearedMicros()));
        }
      }
      case CLEARED -> {
        if (known != null && place != null) {
          alarms.set(place, known.with(known.acknowledgedMicros(), transition.atMicros()));
        }
      }
      case DISMISSED, SHELVED, UNSHELVED, SHELF_TIME_OVER -> {}
    }
  }

  private RunReport buildReport(
      Path file,
      HistoryTape tape,
      SideNotes notes,
      @Nullable Text notesProblem,
      @Nullable Damage damage)
      throws IOException {
    ConsoleState last = reducer.until(lastMicros).state();
    collectFailovers(last.failovers());
    return new RunReport(
        new RunReport.Recording(
            String.valueOf(file.getFileName()),
            notes.title(),
            tape.header().startedAt(),
            lastMicros),
        new RunReport.Completeness(factCount, missingFacts, end, shortOfSpace, damage),
        last,
        failovers,
        new RunReport.EventLog(events.events(), events.omittedCount()),
        alarms,
        List.copyOf(deeds.values()),
        repairs,
        serviceStatistics(last),
        new RunReport.Notes(notes.notes(), notesProblem),
        hasDrill ? readDrill(file) : null);
  }

  private static @Nullable DrillReport readDrill(Path file) throws IOException {
    try {
      return DrillReport.read(file).orElse(null);
    } catch (RuntimeException e) {
      // The rest of the report tolerates facts that cannot be folded in.
      log.error("The drill in {} cannot be scored", file.getFileName(), e);
      return null;
    }
  }

  private static ServiceStatistics serviceStatistics(ConsoleState last) {
    Lane<ClientAvailability> lane = last.timeline().clients();
    List<Interval<ClientAvailability>> all = new ArrayList<>(lane.closedIntervals());
    Interval<ClientAvailability> open = lane.openInterval();
    if (open != null) {
      all.add(open);
    }
    double[] ms = new double[ClientAvailability.values().length];
    double longest = 0;
    double outage = 0;
    int times = 0;
    for (Interval<ClientAvailability> interval : all) {
      double took = (interval.endMicros(last.nowMicros()) - interval.fromMicros()) / 1_000.0;
      ms[interval.value().ordinal()] += took;
      if (interval.value() == ClientAvailability.UNAVAILABLE) {
        times += outage == 0 ? 1 : 0;
        outage += took;
        longest = Math.max(longest, outage);
      } else if (interval.value() != ClientAvailability.PAUSED) {
        outage = 0;
      }
    }
    ClientRates client = last.client();
    return new ServiceStatistics(
        roundToMicros(ms[ClientAvailability.SERVED.ordinal()]),
        roundToMicros(ms[ClientAvailability.UNAVAILABLE.ordinal()]),
        roundToMicros(ms[ClientAvailability.REFUSED.ordinal()]),
        roundToMicros(longest),
        times,
        client.totalAcknowledged(),
        client.totalRefused(),
        client.totalFailed(),
        client.totalNotKnown());
  }

  /** Rounds to microseconds, because sums of doubles have more digits than were measured. */
  private static double roundToMicros(double ms) {
    return Math.round(ms * 1_000) / 1_000.0;
  }
}
