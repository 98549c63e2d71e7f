package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.function.Predicate;

/** Times on a drill's clock, in milliseconds. */
final class PlayTime {
  private PlayTime() {}

  static long nowMs(DrillProgress progress) {
    return sinceMs(progress, progress.time().begunMicros());
  }

  static long sinceMs(DrillProgress progress, long micros) {
    return progress.time().runningMicros(micros, progress.time().nowMicros()) / 1_000;
  }

  /** Whether these malfunctions have started, and their last steps were due this long ago. */
  static boolean haveLasted(DrillProgress progress, Predicate<MalfunctionKind> isMeant, long ms) {
    List<Malfunction> drawn =
        progress.drill().selectMalfunctions(progress.seed()).stream()
            .filter(each -> isMeant.test(each.kind()))
            .toList();
    long started =
        progress.malfunctions().stream()
            .filter(each -> isMeant.test(each.kind()) && sinceMs(progress, each.atMicros()) >= ms)
            .count();
    return started >= drawn.size()
        && drawn.stream().allMatch(each -> nowMs(progress) >= each.steps().getLast().atMs() + ms);
  }
}
