package io.lifeboat.console.application.results;

import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.SummaryReader;
import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.play.DebriefArchive;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the debrief of an attempt from its recording. The history names no file, so the
 * recording is identified by its drill, its seed and the time at which it started.
 */
public record RecordedDebriefs(Recordings recordings) implements DebriefArchive {
  private static final Logger log = LoggerFactory.getLogger(RecordedDebriefs.class);

  /** Limits the search among files whose names lack the seed, such as renamed ones. */
  private static final Duration LONGEST_SESSION = Duration.ofHours(12);

  /**
   * @param startedAt null if the header does not say, or cannot be read
   */
  private record Candidate(Path file, boolean hasSeed, @Nullable Instant startedAt) {
    boolean mayLieBetween(Instant from, Instant to) {
      if (startedAt == null) {
        return hasSeed;
      }
      return startedAt.isAfter(from)
          && !startedAt.isAfter(to)
          && (hasSeed || startedAt.plus(LONGEST_SESSION).isAfter(to));
    }
  }

  @Override
  public Result find(DrillHistory.Attempt attempt, List<DrillHistory.Attempt> history) {
    List<Candidate> candidates;
    try {
      candidates = candidates(attempt, history);
    } catch (IOException e) {
      log.warn("The folder of recordings cannot be read", e);
      return new Missing(Text.of(CourseMsg.RECORDING_UNREADABLE, FileErrorText.of(e)));
    }
    Result damaged = null;
    for (Candidate candidate : candidates) {
      Result result = read(candidate, attempt).orElse(null);
      if (result instanceof Found) {
        return result;
      }
      damaged = damaged == null ? result : damaged;
    }
    return damaged == null ? new Missing(Text.of(CourseMsg.RECORDING_GONE)) : damaged;
  }

  /** The likeliest first. */
  private List<Candidate> candidates(
      DrillHistory.Attempt attempt, List<DrillHistory.Attempt> history) throws IOException {
    Instant end = attempt.endedAt().orElse(Instant.MIN);
    // A repeated drill has the same seed, and must not get the debrief of the attempt before it.
    Instant previousEnd =
        history.stream()
            .filter(each -> each.drill().equals(attempt.drill()) && each.seed() == attempt.seed())
            .flatMap(each -> each.endedAt().stream())
            .filter(end::isAfter)
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    return recordings.files().stream()
        .filter(Files::isRegularFile)
        .map(file ->
            new Candidate(file, Recordings.isNamedAfter(file, attempt.seed()), startOf(file)))
        .filter(each -> each.mayLieBetween(previousEnd, end))
        .sorted(
            Comparator.comparing(Candidate::hasSeed)
                .thenComparing(each -> Objects.requireNonNullElse(each.startedAt(), Instant.MIN))
                .reversed())
        .toList();
  }

  private static @Nullable Instant startOf(Path file) {
    try (HistoryTape tape = HistoryTape.open(file)) {
      return tape.header().startedAt();
    } catch (IOException e) {
      log.debug("The header of {} cannot be read", file.getFileName(), e);
      return null;
    }
  }

  /** Empty if this is the recording of another run. */
  private Optional<Result> read(Candidate candidate, DrillHistory.Attempt attempt) {
    Path file = candidate.file();
    Optional<Result> damaged =
        Optional.of(
            new Missing(Text.of(CourseMsg.RECORDING_DAMAGED, String.valueOf(file.getFileName()))));
    try (var _ = recordings.lock(file)) {
      if (!SummaryReader.hasDrill(file)) {
        // The user's own cluster may have had the same seed, but then its recording is complete.
        return candidate.hasSeed() && recordings.summary(file).end() != HistoryEnd.CLOSED
            ? damaged
            : Optional.empty();
      }
      RecordedScore recorded = RecordedScore.untilDrillEnds(file, _ -> {});
      DrillProgress progress = recorded.reducer().progress();
      if (progress == null) {
        return damaged.filter(_ -> candidate.hasSeed());
      }
      if (!progress.drill().id().equals(attempt.drill()) || progress.seed() != attempt.seed()) {
        return Optional.empty();
      }
      return progress.end() == null
          ? damaged
          : Optional.of(new Found(Debrief.of(recorded.reducer(), progress)));
    } catch (IOException e) {
      log.warn("{} cannot be read: {}", file.getFileName(), e.toString());
      return damaged.filter(_ -> candidate.hasSeed());
    }
  }
}
