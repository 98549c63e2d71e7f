package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.alarm.Pauses;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The times during which the instructor or a trainee on call stopped the drill's clock, on the fact
 * clock.
 *
 * @param all oldest first; a hold that has not ended lasts until {@link Long#MAX_VALUE}
 * @param sleeps when the machine slept outside a hold, which stops the clock too
 */
public record Holds(List<Pauses.Pause> all, List<Pauses.Pause> sleeps) {
  static final Holds NONE = new Holds(List.of(), List.of());

  public Holds {
    all = List.copyOf(all);
    sleeps = List.copyOf(sleeps);
  }

  Holds next(FactRecord record) {
    if (isSleep(record) && !isHeld()) {
      return new Holds(
          all, Stream.concat(sleeps.stream(), Pauses.NONE.next(record).last().stream()).toList());
    }
    if (!(record.fact() instanceof Fact.CommandRequested request)
        || !(request.command() instanceof LogbookCommand.Hold(boolean begins))
        || request.actor() == Actor.OPERATOR
        || begins == isHeld()) {
      return this;
    }
    List<Pauses.Pause> next = new ArrayList<>(all);
    long at = record.atMicros();
    next.add(
        begins
            ? new Pauses.Pause(at, Long.MAX_VALUE)
            : new Pauses.Pause(next.removeLast().fromMicros(), at));
    return new Holds(next, sleeps);
  }

  static boolean isSleep(FactRecord record) {
    return record.fact() instanceof Fact.MachinePaused(long ms)
        && ms >= Fact.MachinePaused.SLEEP_MS;
  }

  /** A hold that stops the cluster takes almost no time on the fact clock, however long it is. */
  public static boolean hasKnownLength(long micros) {
    return micros >= 500_000;
  }

  public boolean isHeld() {
    return !all.isEmpty() && all.getLast().untilMicros() == Long.MAX_VALUE;
  }

  /** How long the clock was stopped between two moments. */
  long heldMicros(long fromMicros, long toMicros) {
    return overlap(all, fromMicros, toMicros) + overlap(sleeps, fromMicros, toMicros);
  }

  /** How long a person stopped the clock between two moments. */
  public long pausedMicros(long fromMicros, long toMicros) {
    return overlap(all, fromMicros, toMicros);
  }

  /** How long the cluster ran between two moments. etcd runs in a hold, but not in a sleep. */
  public long awakeMicros(long fromMicros, long toMicros) {
    return toMicros - fromMicros - overlap(sleeps, fromMicros, toMicros);
  }

  private static long overlap(List<Pauses.Pause> stops, long fromMicros, long toMicros) {
    long sum = 0;
    for (Pauses.Pause stop : stops) {
      sum +=
          Math.max(
              0, Math.min(stop.untilMicros(), toMicros) - Math.max(stop.fromMicros(), fromMicros));
    }
    return sum;
  }

  /** How far the drill's clock moved between two moments. */
  public long elapsedMicros(long fromMicros, long toMicros) {
    return toMicros - fromMicros - heldMicros(fromMicros, toMicros);
  }
}
