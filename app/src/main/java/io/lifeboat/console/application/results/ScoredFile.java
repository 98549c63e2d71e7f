package io.lifeboat.console.application.results;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.recording.SummaryReader;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** What one file contributes to the table. */
sealed interface ScoredFile {
  /** A valid recording without a drill. */
  record WithoutDrill() implements ScoredFile {}

  record Refused(FileProblem problem) implements ScoredFile {}

  /**
   * A drill, which may be unfinished.
   *
   * @param commands a hash of each command and its time, up to the end of the drill
   * @param damage the damage before the end of the drill, or null
   */
  record Scored(Attempt attempt, long begunMicros, List<Integer> commands, @Nullable Damage damage)
      implements ScoredFile {
    /** Puts the most complete copy of a run first. */
    static final Comparator<Scored> LONGEST_FIRST =
        Comparator.comparingInt((Scored each) -> each.commands.size())
            .thenComparingLong(each -> each.attempt.result().durationMicros())
            .thenComparing(each -> !each.attempt.result().hasGaps())
            .reversed();

    public Scored {
      commands = List.copyOf(commands);
    }

    /**
     * Whether both are the same run. The facts decide, because the instructor's copy of a run has
     * another name and another header than the trainee's.
     */
    boolean isCopyOf(Scored longer) {
      return begunMicros == longer.begunMicros
          && commands.equals(longer.commands.subList(0, commands.size()));
    }

    /** Why the score is not final, if it is not. */
    Optional<FileProblem> problem() {
      String file = attempt.file();
      if (attempt.result().isComplete()) {
        return Optional.empty();
      }
      Text text =
          damage != null
              ? Text.of(
                  ResultMsg.SCORE_DAMAGED, file, damage.line(), damage.column(), reason(damage))
              : Text.of(
                  attempt.result().hasGaps() ? ResultMsg.FILE_GAPS : ResultMsg.FILE_UNFINISHED,
                  file);
      return Optional.of(new FileProblem(file, FileProblem.Kind.INCOMPLETE, text));
    }
  }

  /** The number of commands that identify a run. */
  int MOST_COMMANDS = 1_000;

  /** Never fails, so that one bad file cannot spoil the table. */
  static ScoredFile read(Path file, String name) {
    try {
      if (Files.size(file) == 0) {
        return refuse(name, Text.of(ResultMsg.REASON_EMPTY));
      }
      return SummaryReader.hasDrill(file) ? score(file, name) : new WithoutDrill();
    } catch (HistoryDamagedException e) {
      return refuse(name, describe(e.damage()));
    } catch (IOException e) {
      return refuse(name, FileErrorText.of(e));
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(ScoredFile.class).debug("{} cannot be scored", name, e);
      return refuse(name, Text.of(ResultMsg.REASON_INCONSISTENT));
    }
  }

  private static ScoredFile score(Path file, String name) throws IOException {
    List<Integer> commands = new ArrayList<>();
    AtomicBoolean wasPaused = new AtomicBoolean();
    RecordedScore recorded =
        RecordedScore.untilDrillEnds(
            file,
            record -> {
              if (isPause(record.fact())) {
                wasPaused.set(true);
              }
              if (record.fact() instanceof Fact.CommandRequested request
                  && commands.size() < MOST_COMMANDS) {
                commands.add(Objects.hash(record.atMicros(), request.command().toString()));
              }
            });
    DrillProgress progress = recorded.reducer().progress();
    Damage damage = recorded.damage();
    if (progress == null) {
      return refuse(
          name, damage == null ? Text.of(ResultMsg.REASON_UNKNOWN_DRILL) : describe(damage));
    }
    if (progress.isVoid()) {
      return new WithoutDrill();
    }
    Attempt attempt =
        new Attempt(
            name,
            recorded.result().orElseThrow(),
            wasPaused.get() && progress.drill().isOnCall(),
            damage != null,
            progress.drill().selectMalfunctions(progress.seed()).stream()
                .filter(_ -> progress.drill().isMixed())
                .map(Malfunction::kind)
                .distinct()
                .sorted()
                .toList());
    return new Scored(attempt, progress.time().begunMicros(), commands, damage);
  }

  /** The drill's script records the trainee's pause, which exists only on call. */
  private static boolean isPause(Fact fact) {
    return fact instanceof Fact.CommandRequested request
        && request.actor() == Actor.SCRIPT
        && request.command() instanceof LogbookCommand.Hold(boolean begins)
        && begins;
  }

  private static ScoredFile refuse(String name, Text reason) {
    return new Refused(FileProblem.notScored(name, reason));
  }

  private static Text describe(Damage damage) {
    return damage.line() == 1
        ? Text.of(ResultMsg.REASON_FOREIGN, reason(damage))
        : Text.of(ResultMsg.REASON_DAMAGED, damage.line(), damage.column(), reason(damage));
  }

  private static Object reason(Damage damage) {
    return Phrases.toText(PlainLine.abbreviate(damage.phrase()));
  }
}
