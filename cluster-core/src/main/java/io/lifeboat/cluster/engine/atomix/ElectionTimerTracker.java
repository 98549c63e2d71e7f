package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.roles.CandidateRole;
import io.atomix.protocols.raft.roles.FollowerRole;
import io.lifeboat.cluster.engine.ElectionTimerMonitor;
import io.lifeboat.cluster.environment.Environment;
import org.jspecify.annotations.Nullable;

/** Follows the engine's election timer. The Raft thread writes, any thread samples. */
final class ElectionTimerTracker {
  private final Environment environment;
  private final ElectionTimerMonitor monitor;
  private @Nullable Class<?> followerTask;
  private long timeoutMs;
  private long startedNanos;

  ElectionTimerTracker(Environment environment, ElectionTimerMonitor monitor) {
    this.environment = environment;
    this.monitor = monitor;
  }

  /** Starts if the task is an election timer: a candidate's task, or a follower's first one. */
  synchronized boolean tryStart(Class<?> task, long delayMs) {
    if (followerTask == null && task.getNestHost() == FollowerRole.class) {
      followerTask = task;
    }
    boolean isTimer = task == followerTask || task.getNestHost() == CandidateRole.class;
    if (isTimer) {
      timeoutMs = delayMs;
      startedNanos = environment.nanoTime();
    }
    return isTimer;
  }

  synchronized void onRanOut() {
    monitor.onRanOut(timeoutMs);
    timeoutMs = 0;
  }

  synchronized void onCancelled() {
    monitor.onReset();
    timeoutMs = 0;
  }

  synchronized void sample() {
    monitor.onRunning(timeoutMs, (environment.nanoTime() - startedNanos) / 1_000_000);
  }
}
