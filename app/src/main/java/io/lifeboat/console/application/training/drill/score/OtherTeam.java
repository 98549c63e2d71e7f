package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.OptionalLong;

/** The team that mends what the trainee cannot. A right diagnosis calls it. */
public final class OtherTeam {
  private OtherTeam() {}

  /** How long it still works on the diagnosed malfunctions; empty if it has not been called. */
  public static OptionalLong remainingMicros(DrillProgress progress) {
    return progress.malfunctions().stream()
        .flatMapToLong(each -> remainingMicros(each, progress).stream())
        .max();
  }

  private static OptionalLong remainingMicros(StartedMalfunction started, DrillProgress progress) {
    Long called = started.diagnosedMicros();
    if (called == null) {
      return OptionalLong.empty();
    }
    long worked = progress.time().holds().elapsedMicros(called, progress.time().nowMicros());
    return progress.drill().malfunctions().stream()
        .flatMap(pool -> pool.of().stream())
        .filter(each -> each.kind() == started.kind() && each.repairedAfterMs() > 0)
        .mapToLong(each -> Math.max(0, each.repairedAfterMs() * 1_000 - worked))
        .max();
  }

  /** Whether nothing is left for the trainee to work around. */
  static boolean hasMendedAll(DrillProgress progress) {
    return !progress.malfunctions().isEmpty()
        && progress.malfunctions().stream()
            .allMatch(each -> remainingMicros(each, progress).equals(OptionalLong.of(0)));
  }
}
