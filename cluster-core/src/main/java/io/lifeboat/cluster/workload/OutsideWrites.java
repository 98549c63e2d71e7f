package io.lifeboat.cluster.workload;

/** Counts the open writes of outside clients, and admits none during a pause. Thread-safe. */
public final class OutsideWrites {
  private int pauses;
  private int inFlight;

  /** Returns whether a write may be sent. If so, {@link #end} must follow. */
  public synchronized boolean tryBegin() {
    if (pauses > 0) {
      return false;
    }
    inFlight++;
    return true;
  }

  public synchronized void end() {
    inFlight--;
  }

  public synchronized int inFlight() {
    return inFlight;
  }

  /** Each pause needs its own {@link #resume}. */
  public synchronized void pause() {
    pauses++;
  }

  public synchronized void resume() {
    pauses--;
  }
}
