package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.command.CommandId;
import org.jspecify.annotations.Nullable;

/**
 * Receives facts from observers. Never blocks and never throws, because the engine's own threads
 * call it.
 */
public interface FactSink {

  void offer(String observer, @Nullable CommandId cause, Fact fact);

  default void offer(String observer, Fact fact) {
    offer(observer, null, fact);
  }

  /** Takes a fact that another process observed at this time. */
  default void offerAt(long atMicros, String observer, @Nullable CommandId cause, Fact fact) {
    offer(observer, cause, fact);
  }

  /** Microseconds since the run started, on the clock of {@link FactRecord#atMicros}. */
  long nowMicros();

  /** How long the process has paused in all, as reported by {@link Fact.MachinePaused}. */
  default long pausedMicros() {
    return 0;
  }

  /** When the process last continued after a pause of seconds, such as a sleep; 0 if never. */
  default long wokeMicros() {
    return 0;
  }
}
