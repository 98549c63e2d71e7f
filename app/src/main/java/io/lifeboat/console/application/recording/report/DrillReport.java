package io.lifeboat.console.application.recording.report;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Mark;
import io.lifeboat.console.application.training.drill.debrief.Debrief.Span;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TraineeAction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The drill in a report.
 *
 * @param timeline what was broken, and what the trainee saw and did, oldest first
 */
record DrillReport(DrillResult result, Debrief debrief, List<Entry> timeline) {
  public DrillReport {
    timeline = List.copyOf(timeline);
  }

  /** The kinds of entries. */
  public enum Kind {
    MALFUNCTION,
    MALFUNCTION_END,
    LEADER,
    OUTAGE,
    HOLD,
    ALARM,
    TASK,
    ACKNOWLEDGEMENT,
    DIAGNOSIS,
    ACTION;

    /** Whether the trainee saw or did this. The other kinds say what really happened. */
    boolean isSeen() {
      return compareTo(ALARM) >= 0;
    }
  }

  /**
   * One moment of the drill.
   *
   * @param atMicros on the fact clock
   * @param elapsedMicros on the drill's clock, which starts with the drill and stops during holds
   * @param good whether a diagnosis or an action was right; null if that does not apply
   */
  public record Entry(
      long atMicros, long elapsedMicros, Kind kind, Text text, @Nullable Boolean good) {}

  /** Empty when the recording has no drill that can be scored. */
  static Optional<DrillReport> read(Path file) throws IOException {
    RecordedScore recorded = RecordedScore.untilDrillEnds(file, record -> {});
    DrillProgress progress = recorded.scoredCourse().orElse(null);
    if (progress == null) {
      return Optional.empty();
    }
    Debrief debrief = Debrief.of(recorded.reducer(), progress);
    Timeline timeline = new Timeline(progress);
    joinEqualSpans(debrief.truth()).forEach(span -> timeline.add(span, debrief.toMicros()));
    debrief.seen().forEach(timeline::add);
    timeline.addActions(debrief.score());
    timeline.entries.sort(Comparator.comparingLong(Entry::atMicros));
    return Optional.of(new DrillReport(recorded.result().orElseThrow(), debrief, timeline.entries));
  }

  /** The leadership lane also changes with each election round, and when a leader is ready. */
  private static List<Span> joinEqualSpans(List<Span> spans) {
    List<Span> joined = new ArrayList<>();
    for (Span span : spans) {
      boolean continues =
          span.lane() == Debrief.Lane.LEADER
              && !joined.isEmpty()
              && joined.getLast().words().equals(span.words());
      long from = continues ? joined.removeLast().fromMicros() : span.fromMicros();
      joined.add(new Span(from, span.toMicros(), span.lane(), span.words(), span.bad()));
    }
    return joined;
  }

  private static final class Timeline {
    private static final long SHORTEST_FAULT_MICROS = 500_000;
    private final DrillProgress progress;
    private final List<Entry> entries = new ArrayList<>();

    Timeline(DrillProgress progress) {
      this.progress = progress;
    }

    void add(Span span, long endMicros) {
      long from = span.fromMicros();
      Duration length = duration(from, span.toMicros());
      switch (span.lane()) {
        case BROKEN -> {
          add(from, Kind.MALFUNCTION, Text.of(ReportMsg.DEBRIEF_BROKEN, span.words()), null);
          if (span.toMicros() < endMicros && endsWithItsFault(span)) {
            add(
                span.toMicros(),
                Kind.MALFUNCTION_END,
                Text.of(ReportMsg.DEBRIEF_REPAIRED, span.words()),
                null);
          }
        }
        case LEADER ->
            add(
                from,
                Kind.LEADER,
                span.bad()
                    ? Text.of(ReportMsg.DEBRIEF_NO_LEADER, length)
                    : Text.of(ReportMsg.DEBRIEF_LEADER, span.words()),
                null);
        case SERVICE -> {
          if (span.bad()) {
            add(from, Kind.OUTAGE, Text.of(ReportMsg.DEBRIEF_UNSERVED, length), null);
          }
        }
      }
    }

    /** The injection of damage ends at once, but the damage stays until it is repaired. */
    private boolean endsWithItsFault(Span span) {
      return span.toMicros() - span.fromMicros() >= SHORTEST_FAULT_MICROS
          && progress.malfunctions().stream()
              .noneMatch(each -> each.atMicros() == span.fromMicros() && each.kind().isDamage());
    }

    void add(Mark mark) {
      long at = mark.atMicros();
      switch (mark.kind()) {
        case ALARM -> add(at, Kind.ALARM, Text.of(ReportMsg.DEBRIEF_ALARM, mark.words()), null);
        case CUE -> add(at, Kind.TASK, mark.words(), null);
        case ACKNOWLEDGEMENT -> add(at, Kind.ACKNOWLEDGEMENT, mark.words(), null);
        case HOLD -> add(at, Kind.HOLD, mark.words(), null);
        case DIAGNOSIS -> add(at, Kind.DIAGNOSIS, mark.words(), mark.good());
        case ACTION -> {
          // On paper it needs its rating; see addActions.
        }
      }
    }

    void addActions(DrillScore score) {
      for (TraineeAction each : progress.response().actions()) {
        Text action = Text.of(DrillMsg.MARK_ACTION, DrillFormatter.action(each));
        Text rated = Text.of(ReportMsg.DEBRIEF_RATED, action, Debrief.describeRating(each, score));
        add(each.atMicros(), Kind.ACTION, rated, Debrief.isBeneficial(each, score));
      }
    }

    private void add(long atMicros, Kind kind, Text text, @Nullable Boolean good) {
      long elapsed = progress.time().holds().elapsedMicros(progress.time().begunMicros(), atMicros);
      entries.add(new Entry(atMicros, Math.max(0, elapsed), kind, text, good));
    }

    private Duration duration(long fromMicros, long toMicros) {
      return Duration.ofMillis(
          Math.round(progress.time().holds().awakeMicros(fromMicros, toMicros) / 1e3));
    }
  }
}
