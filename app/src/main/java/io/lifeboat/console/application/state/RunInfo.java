package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import org.jspecify.annotations.Nullable;

/**
 * General information about the run.
 *
 * @param size how many nodes it started with
 * @param flushOnCommit whether acknowledged writes are on disk in this run
 * @param simulated whether its time is simulated
 * @param housekeeping whether all nodes are being restarted to save a checkpoint
 * @param unserved whether clients have sent requests since the start without any answer so far
 * @param pause the last pause of this machine, or null
 */
public record RunInfo(
    ConsoleState.Phase phase,
    int size,
    int electionTimeoutMs,
    int heartbeatMs,
    boolean flushOnCommit,
    long seed,
    boolean simulated,
    boolean housekeeping,
    boolean unserved,
    @Nullable Pause pause,
    EngineKind engine,
    DeploymentState deployment,
    ClockState clock) {

  public static final RunInfo NONE =
      new RunInfo(
          ConsoleState.Phase.BLANK,
          0,
          0,
          0,
          false,
          0,
          false,
          false,
          false,
          null,
          EngineKind.ATOMIX,
          DeploymentState.NONE,
          ClockState.RUNNING);

  /** A period in which no thread of the process ran. */
  public record Pause(long fromMicros, long forMs) {
    public long untilMicros() {
      return fromMicros + forMs * 1_000;
    }
  }

  public Algorithm algorithm() {
    return engine.algorithm();
  }

  /** Whether the cluster is still starting, so that missing service does not count yet. */
  public boolean isStarting() {
    return phase == ConsoleState.Phase.STARTING
        || (phase == ConsoleState.Phase.RUNNING && unserved);
  }

  public RunInfo withPause(long atMicros, Fact.MachinePaused f) {
    Pause last = new Pause(atMicros, f.pausedMs());
    return with(phase, housekeeping, unserved, last, deployment, clock);
  }

  /**
   * Records whether clients send requests. Only requests sent before the first leader exists can be
   * waiting for the first answer.
   */
  public RunInfo withClientRequests(boolean clientsAsk) {
    boolean waits = clientsAsk && (unserved || phase == ConsoleState.Phase.STARTING);
    return waits == unserved ? this : withUnserved(waits);
  }

  public RunInfo withClientsServed() {
    return unserved ? withUnserved(false) : this;
  }

  private RunInfo withUnserved(boolean waits) {
    return with(phase, housekeeping, waits, pause, deployment, clock);
  }

  public RunInfo withPhase(ConsoleState.Phase next) {
    return with(next, housekeeping, unserved, pause, deployment, clock);
  }

  public RunInfo withHousekeeping(boolean now) {
    return with(phase, now, unserved, pause, deployment, clock);
  }

  public RunInfo with(DeploymentState next) {
    return with(phase, housekeeping, unserved, pause, next, clock);
  }

  public RunInfo with(ClockState next) {
    return with(phase, housekeeping, unserved, pause, deployment, next);
  }

  /** Replaces everything that can change during a run. */
  private RunInfo with(
      ConsoleState.Phase phase,
      boolean housekeeping,
      boolean unserved,
      @Nullable Pause pause,
      DeploymentState deployment,
      ClockState clock) {
    return new RunInfo(
        phase,
        size,
        electionTimeoutMs,
        heartbeatMs,
        flushOnCommit,
        seed,
        simulated,
        housekeeping,
        unserved,
        pause,
        engine,
        deployment,
        clock);
  }
}
