package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.Malfunction;
import java.util.List;
import java.util.function.Predicate;

/** Times on a drill's clock, in milliseconds. */
final class PlayTime {
  private PlayTime() {}

  static long nowMs(DrillProgress course) {
    return sinceMs(course, course.begunMicros());
  }

  static long sinceMs(DrillProgress course, long micros) {
    return course.runningMicros(micros, course.nowMicros()) / 1_000;
  }

  /** Whether these malfunctions have started, and their last steps were due this long ago. */
  static boolean haveLasted(DrillProgress course, Predicate<MalfunctionKind> isMeant, long ms) {
    List<Malfunction> drawn =
        course.drill().selectMalfunctions(course.seed()).stream()
            .filter(each -> isMeant.test(each.kind()))
            .toList();
    long started =
        course.malfunctions().stream()
            .filter(each -> isMeant.test(each.kind()) && sinceMs(course, each.atMicros()) >= ms)
            .count();
    return started >= drawn.size()
        && drawn.stream().allMatch(each -> nowMs(course) >= each.steps().getLast().atMs() + ms);
  }
}
