package io.lifeboat.cluster.environment;

import java.time.Duration;

/** Stops, slows and steps the clock of an {@link Environment}. Thread-safe. */
public interface ClockControl {
  /** The speed of the machine's clock, in percent. */
  int FULL_SPEED = 100;

  /** During a pause no timer runs out, but tasks that are due still run and sockets deliver. */
  void setPaused(boolean paused);

  /** Has no effect on simulated time, which has no speed. */
  void setSpeed(int percent);

  /** An executor for the caller of {@link #awaitRest}, which must not wait for itself. */
  SerialExecutor newExecutor(String name);

  /** Waits during a pause until nothing more can happen without time. */
  void awaitRest() throws InterruptedException;

  /** Moves a paused clock to the next timer, but no further than this. */
  void advance(Duration most);

  /** How long the clock has waited because the machine did not let a thread run. */
  Duration waited();
}
