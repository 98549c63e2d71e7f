package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.fact.FactListener;

/** Receives the facts of a scenario and the start of its clock. */
public interface RunListener extends FactListener {
  /**
   * The clock of the scenario starts. The times of its steps count from here.
   *
   * @param atMicros on the clock of the facts
   */
  void clockStarted(long atMicros);

  /**
   * A step is carried out. That is later than planned if it or an earlier step had to wait.
   *
   * @param step its position in the file, counted from 1
   * @param atMs the time since the clock started
   */
  default void stepStarted(int step, long atMs) {}
}
