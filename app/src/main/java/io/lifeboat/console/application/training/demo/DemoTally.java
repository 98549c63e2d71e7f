package io.lifeboat.console.application.training.demo;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteCount;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** What a demonstration has measured on one cluster, for its stage and its closing card. */
final class DemoTally {
  private final Map<Integer, Long> startMicros = new HashMap<>();
  private final Map<Integer, PartFigure> readings = new HashMap<>();
  private final Map<Integer, Optional<PartFigure>> shown = new HashMap<>();
  private final Set<Integer> kept = new HashSet<>();
  private ConsoleState latest = ConsoleState.BLANK;

  /** Takes a state that no part shows. */
  void observe(ConsoleState state) {
    latest = state;
  }

  /** Takes the state during a run. A part that is only prepared teaches nothing. */
  void observe(ConsoleState state, DemoRun run) {
    latest = state;
    int number = run.liveNumber();
    if (number == 0) {
      return;
    }
    long start = startMicros.computeIfAbsent(number, _ -> state.nowMicros());
    if (run.isPreparing() || run.isShowingEarlierPart()) {
      return;
    }
    Measure measure = run.part().figure();
    if (measure != null) {
      readings.put(
          number, new PartFigure(measure, measure.read(state, start), state.service().voters()));
    }
    if (!run.isWaiting() && !run.hasTimedOut() && !kept.contains(number)) {
      shown.put(number, readingOf(number));
    }
  }

  /** Nothing changes this part's figure on the card any more, if it has one yet. */
  void keep(int number) {
    if (shown.containsKey(number)) {
      kept.add(number);
    }
  }

  Optional<PartFigure> readingOf(int number) {
    return Optional.ofNullable(readings.get(number));
  }

  TalkFigures figures() {
    WriteCount writes = WriteCount.of(latest).orElse(new WriteCount(0, 0L, false));
    return new TalkFigures(
        1,
        shown,
        writes.written(),
        Objects.requireNonNullElse(writes.lost(), 0L),
        writes.lost() != null);
  }
}
