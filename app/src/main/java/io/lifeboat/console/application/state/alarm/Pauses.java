package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The recent pauses of this machine. A condition cannot end while no node runs, so the length of a
 * pause does not count towards an alarm's delay.
 */
public record Pauses(List<Pause> last) {
  private static final int KEPT = 32;

  public static final Pauses NONE = new Pauses(List.of());

  /** One pause, on the fact clock. */
  public record Pause(long fromMicros, long untilMicros) {}

  public Pauses {
    last = List.copyOf(last);
  }

  public Pauses next(FactRecord record) {
    if (!(record.fact() instanceof Fact.MachinePaused paused)) {
      return this;
    }
    long from = record.atMicros();
    List<Pause> all = new ArrayList<>(last);
    all.add(new Pause(from, from + paused.pausedMs() * 1_000));
    return new Pauses(all.subList(Math.max(0, all.size() - KEPT), all.size()));
  }

  /** The total length of pauses since this moment. */
  public long pausedMicrosSince(long fromMicros) {
    long lost = 0;
    for (Pause pause : last) {
      lost += Math.max(0, pause.untilMicros - Math.max(pause.fromMicros, fromMicros));
    }
    return lost;
  }

  /** When the last pause ended, or a time far in the past if there was none. */
  long lastEndMicros() {
    return last.isEmpty() ? Long.MIN_VALUE : last.getLast().untilMicros;
  }
}
