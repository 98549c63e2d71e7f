package io.lifeboat.console.application.training.drill.debrief;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryOrder;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.cluster.history.ParsedAhead;
import io.lifeboat.console.application.files.ReadingStopped;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.Harms;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The score of a recorded drill, computed from its facts.
 *
 * @param reducer the state at the drill's end, or at the end of the readable part
 * @param runStartedAt when the recording started, or null when that is not known
 * @param damage why reading failed, or null
 * @param noted how many facts are missing up to the drill's end, according to the recording
 * @param thinned whether facts were left out for lack of space, up to the drill's end
 */
public record RecordedScore(
    DrillReducer reducer,
    @Nullable Instant runStartedAt,
    @Nullable Damage damage,
    long noted,
    boolean thinned) {
  private static final Logger log = LoggerFactory.getLogger(RecordedScore.class);

  /** The final score waits for the reference plays, which take long on a very busy machine. */
  private static final long FINAL_SCORE_MICROS = 1_800_000_000;

  /**
   * Reads a whole recording, up to the first damage.
   *
   * @throws IOException when it cannot be read, or is no recording
   */
  public static RecordedScore of(Path file) throws IOException {
    try (HistoryTape tape = HistoryTape.open(file)) {
      Accumulator reading = new Accumulator(tape, record -> {});
      try {
        ParsedAhead.read(tape, reading::accept);
      } catch (HistoryDamagedException e) {
        return reading.result(e.damage());
      }
      return reading.result(null);
    }
  }

  /**
   * Reads a recording only up to its final score. The score is the same, but later damage is not
   * found.
   *
   * @param observer receives each fact that is read
   * @throws IOException when it cannot be read, or is no recording
   */
  public static RecordedScore untilDrillEnds(Path file, Consumer<FactRecord> observer)
      throws IOException {
    try (HistoryTape tape = HistoryTape.open(file)) {
      Accumulator reading = new Accumulator(tape, observer);
      try {
        tape.readThrough((bytes, from, to, line) -> {
          reading.accept(tape.parse(bytes, from, to, line), line);
          if (reading.isSettled) {
            throw new ReadingStopped();
          }
        });
      } catch (ReadingStopped e) {
        log.debug("The drill in {} has ended", file.getFileName());
      } catch (HistoryDamagedException e) {
        return reading.result(reading.hasEnded() ? null : e.damage());
      }
      return reading.result(null);
    }
  }

  /** The result so far. Notes count up to the end of the drill. */
  private static final class Accumulator {
    private final HistoryTape tape;
    private final HistoryOrder order;
    private final Consumer<FactRecord> observer;
    private DrillReducer drill = DrillReducer.initial();
    private long missingFacts;
    private boolean isIncomplete;

    /** Whether no later fact can change the score. */
    private boolean isSettled;

    Accumulator(HistoryTape tape, Consumer<FactRecord> observer) {
      this.tape = tape;
      this.order = new HistoryOrder(tape);
      this.observer = observer;
    }

    boolean hasEnded() {
      DrillProgress progress = drill.progress();
      return progress != null && progress.end() != null;
    }

    void accept(HistoryLine read, long line) throws HistoryDamagedException {
      order.check(read, line);
      if (hasEnded()) {
        if (!isSettled && read instanceof HistoryLine.OfFact(FactRecord record)) {
          awaitFinalScore(record);
        }
        return;
      }
      switch (read) {
        case HistoryLine.OfFact(FactRecord record) -> {
          drill = drill.next(record);
          observer.accept(record);
        }
        case HistoryLine.OfNote(HistoryNote(HistoryNote.Kind kind, long count)) -> {
          missingFacts += kind == HistoryNote.Kind.FACTS_MISSING ? count : 0;
          isIncomplete |= kind == HistoryNote.Kind.LEVELS_LEFT_OUT || kind == HistoryNote.Kind.FULL;
        }
      }
    }

    private void awaitFinalScore(FactRecord record) {
      drill = drill.afterEnd(record);
      DrillProgress ended = Objects.requireNonNull(drill.progress());
      isSettled =
          ended.finalScore() != null
              || record.atMicros() > ended.time().nowMicros() + FINAL_SCORE_MICROS;
    }

    RecordedScore result(@Nullable Damage damage) {
      return new RecordedScore(
          drill, tape.header().startedAt(), damage, missingFacts, isIncomplete);
    }
  }

  /** The drill; empty when there was none, or when its fault never appeared. */
  public Optional<DrillProgress> scoredCourse() {
    return Optional.ofNullable(reducer.progress()).filter(progress -> !progress.isVoid());
  }

  public Optional<DrillScore> score() {
    return scoredCourse().map(ScoreCalculator::of);
  }

  /** The score with its circumstances. */
  public Optional<DrillResult> result() {
    return scoredCourse().map(this::result);
  }

  private DrillResult result(DrillProgress progress) {
    return new DrillResult(
        progress.drill().title(),
        ScoreCalculator.of(progress),
        Harms.mainOf(progress),
        runStartedAt == null
            ? null
            : runStartedAt.plus(progress.time().begunMicros(), ChronoUnit.MICROS),
        Math.max(
            0,
            progress
                .time()
                .holds()
                .elapsedMicros(progress.time().begunMicros(), progress.time().nowMicros())),
        progress.tasks().stream().mapToInt(TaskState::hints).sum(),
        progress.missing() + noted,
        thinned);
  }
}
