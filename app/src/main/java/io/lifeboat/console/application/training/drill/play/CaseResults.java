package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillHistory.Attempt;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One person's attempts at a drill, whether it was chosen or drawn on call.
 *
 * @param attempts oldest first
 */
public record CaseResults(List<Attempt> attempts) {
  static final CaseResults NONE = new CaseResults(List.of());

  /** How far the person has come with a drill. */
  public enum Standing {
    /** Without a hint or a pause, as the table of a class counts it. */
    FIRST_ATTEMPT,
    LATER,
    NOT_PASSED
  }

  public CaseResults {
    attempts = List.copyOf(attempts);
  }

  public static CaseResults of(Drill drill, List<Attempt> history) {
    return new CaseResults(
        history.stream().filter(each -> drill.wasPlayedAs(each.drill())).toList());
  }

  public boolean isPassed() {
    return lastPass().isPresent();
  }

  public Optional<Attempt> lastPass() {
    return attempts.reversed().stream().filter(CaseResults::isPass).findFirst();
  }

  private static boolean isPass(Attempt attempt) {
    return attempt.wasCompleted() && attempt.wasPassed();
  }

  public Standing standing() {
    if (!isPassed()) {
      return Standing.NOT_PASSED;
    }
    Attempt first = attempts.getFirst();
    return isPass(first) && !Objects.requireNonNullElse(first.helped(), false)
        ? Standing.FIRST_ATTEMPT
        : Standing.LATER;
  }

  /** The best score from 0 to 100, where any pass beats any failure; empty without one. */
  public Optional<Integer> best() {
    return attempts.stream()
        .filter(Attempt::wasCompleted)
        .max(Comparator.comparing(Attempt::wasPassed).thenComparingInt(Attempt::percent))
        .map(Attempt::percent);
  }
}
