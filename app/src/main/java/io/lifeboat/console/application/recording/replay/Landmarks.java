package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.console.application.recording.replay.Landmark.Kind;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.alarm.AlarmMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Finds the landmarks and events of a recording, line by line. */
final class Landmarks {
  /**
   * Later landmarks are left out. Each kind has this limit, so that hours of elections hide no
   * fault.
   */
  static final int MAX_OF_A_KIND = 20_000;

  private final LongColumn events = new LongColumn();
  private final List<Landmark> found = new ArrayList<>();
  private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
  private int electionCount;
  private volatile long firstReady = -1;
  private long reportedCount;

  /** The times of all events, in order. */
  LongColumn eventTimes() {
    return events;
  }

  synchronized List<Landmark> list() {
    return List.copyOf(found);
  }

  /** When the first leader was ready; -1 while it is not known. */
  long firstReadyMicros() {
    return firstReady;
  }

  /** Adds another line, with the event log after it. */
  void onLine(HistoryLine line, Chronicle<ClusterEvent> all, long atMicros) {
    if (line instanceof HistoryLine.OfFact read) {
      onFact(read.fact(), atMicros);
    }
    long now = all.droppedCount() + all.size();
    int news = (int) Math.min(now - reportedCount, all.size());
    for (int i = all.size() - news; i < all.size(); i++) {
      onEvent(all.get(i), atMicros);
    }
    reportedCount = now;
  }

  private void onEvent(ClusterEvent event, long latest) {
    int size = events.size();
    long before = size == 0 ? 0 : events.get(size - 1);
    long at = Math.clamp(event.atMicros(), before, Math.max(before, latest));
    if (size == 0 || at > before) {
      events.add(at);
    }
    MessageKey key = event.title().key();
    if (key == AlarmMsg.ALARM_RAISED) {
      add(new Landmark(at, Kind.ALARM, event.title()));
    }
  }

  private void onFact(FactRecord record, long at) {
    switch (record.fact()) {
      case Fact.FaultChanged f -> {
        if (f.phase() == FaultPhase.INJECTING) {
          add(new Landmark(at, Kind.FAULT, Text.of(ReplayMsg.MARK_FAULT, f.id())));
        }
      }
      case Fact.LeaderReady _ -> {
        if (firstReady < 0) {
          firstReady = at;
        }
      }
      case Fact.LeaderElected f -> {
        electionCount++;
        if (electionCount > 1) {
          Text title = Text.of(ReplayMsg.MARK_LEADER, f.node(), f.term());
          add(new Landmark(at, Kind.LEADER_CHANGE, title));
        }
      }
      case Fact.CommandRequested f -> {
        if (f.command() instanceof LogbookCommand.WriteNote note) {
          Kind kind = note.bookmark() ? Kind.BOOKMARK : Kind.NOTE;
          add(new Landmark(at, kind, Text.of(ReplayMsg.MARK_SAID, note.text())));
        }
      }
      default -> {}
    }
  }

  private synchronized void add(Landmark landmark) {
    if (counts.merge(landmark.kind(), 1, Integer::sum) <= MAX_OF_A_KIND) {
      found.add(landmark);
    }
  }
}
