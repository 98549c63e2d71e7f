package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;

/** Recognises the action that ended an outage, which is never unnecessary. */
final class Cures {
  /** Clients must be served for this long, because an outage may come in waves. */
  private static final long CALM_MICROS = 5_000_000;

  /** A cure takes effect within this time, and waves are no further apart. */
  private static final long NEAR_MICROS = 10_000_000;

  /** An outage is dated by its first request, which may have been sent just before its cause. */
  private static final long IN_FLIGHT_MICROS = 250_000;

  private Cures() {}

  /** The actions, with a cure rated as needed once that is certain. */
  static List<TraineeAction> credit(DrillProgress progress) {
    if (progress.outages().sinceMicros() != null || progress.outages().latest().isEmpty()) {
      return progress.response().actions();
    }
    return progress.response().actions().stream()
        .map(each -> each.isUnnecessary() && isCure(each, progress) ? each.asNeeded() : each)
        .toList();
  }

  private static boolean isCure(TraineeAction action, DrillProgress progress) {
    long at = action.atMicros();
    long servedFrom = Math.max(at, progress.outages().latest().getLast().toMicros());
    return action.outcome() != null
        && (progress.end() != null || progress.time().nowMicros() - servedFrom >= CALM_MICROS)
        && servedFrom - at < NEAR_MICROS
        && wasInTrouble(at, progress.outages().latest())
        && progress.response().actions().stream()
            .noneMatch(later ->
                later.isChange() && later.atMicros() > at && later.atMicros() < servedFrom);
  }

  private static boolean wasInTrouble(long atMicros, List<Outages.Period> outages) {
    List<Outages.Period> before =
        outages.stream()
            .filter(each ->
                each.fromMicros() < atMicros - IN_FLIGHT_MICROS
                    && each.toMicros() > atMicros - NEAR_MICROS)
            .toList();
    return !before.isEmpty()
        && before.getLast().toMicros() > atMicros - (before.size() > 1 ? CALM_MICROS : 0);
  }
}
