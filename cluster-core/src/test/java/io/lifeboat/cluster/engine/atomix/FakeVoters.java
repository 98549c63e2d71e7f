package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * One leader's view of its cluster, without threads or time: heartbeats are answered and timers run
 * when the test says so.
 */
final class FakeVoters implements ReadGate.Replica, LeadershipConfirmation.Voters {
  long commitIndex;
  long appliedIndex;
  final Set<NodeId> voters = new HashSet<>();
  private final List<Heartbeat> heartbeats = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final Deque<Runnable> held = new ArrayDeque<>();
  private boolean frozen;

  /** A heartbeat on its way. */
  record Heartbeat(NodeId to, long term, CompletableFuture<Boolean> answer) {}

  FakeVoters(NodeId... voters) {
    this.voters.addAll(Arrays.asList(voters));
  }

  /** The heartbeats that were sent since the last call. */
  List<Heartbeat> sent() {
    List<Heartbeat> sent = List.copyOf(heartbeats);
    heartbeats.clear();
    return sent;
  }

  /** Runs every timer that waits now, and none that is set by them. */
  void timePasses() {
    List<Runnable> due = List.copyOf(timers);
    timers.clear();
    due.forEach(Runnable::run);
  }

  void freeze() {
    frozen = true;
  }

  void thaw() {
    frozen = false;
    while (!held.isEmpty()) {
      held.removeFirst().run();
    }
  }

  @Override
  public long commitIndex() {
    return commitIndex;
  }

  @Override
  public long appliedIndex() {
    return appliedIndex;
  }

  @Override
  public Set<NodeId> all() {
    return Set.copyOf(voters);
  }

  @Override
  public CompletableFuture<Boolean> sendHeartbeat(NodeId voter, long term) {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    heartbeats.add(new Heartbeat(voter, term, answer));
    return answer;
  }

  @Override
  public void runOnRaftThread(Runnable task) {
    if (frozen) {
      held.addLast(task);
    } else {
      task.run();
    }
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    timers.add(task);
  }
}
