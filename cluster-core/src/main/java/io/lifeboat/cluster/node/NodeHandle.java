package io.lifeboat.cluster.node;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.journal.ChecksumWriter;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node, kept over restarts of its process. Only the conductor's thread writes it;
 * other threads may read slightly old values.
 */
public final class NodeHandle {
  public final NodeId node;
  public volatile NodeStatus status = NodeStatus.NEW;
  public volatile @Nullable NodeProcess life;

  /** Completes when the previous process has closed its files. */
  public CompletableFuture<Void> filesFree = CompletableFuture.completedFuture(null);

  /**
   * Increases with every start and stop, so that late answers of an earlier process can be
   * recognised.
   */
  public long generation;

  /** Completes when the current or latest start has ended, successfully or not. */
  public CompletableFuture<Void> started = CompletableFuture.completedFuture(null);

  /** Whether it was added to a running cluster. It then joins as a learner at every start. */
  public boolean added;

  /** Whether it was added and does not vote yet, so that it does not count for a majority. */
  public boolean learning;

  /** Whether it is being removed or rebuilt, so that its copy cannot be relied on. */
  public boolean leaving;

  /**
   * Whether it has joined the cluster and has not been removed since. It may have voted, so its
   * files must exist.
   */
  public volatile boolean tookPart;

  /** Whether its host has deleted its files, so that only a rebuild brings it back. */
  public volatile boolean filesLost;

  /** The operation in progress ({@link Explanation#STOPPING}), or null. */
  public @Nullable Explanation busyWith;

  private final AtomicReference<@Nullable WipeRequest> wipe = new AtomicReference<>();

  /**
   * An order to delete the records of a node, on the machine that has them.
   *
   * @param stopped the other members that have no process
   */
  public record WipeRequest(List<NodeId> stopped) {}

  NodeHandle(NodeId node) {
    this.node = node;
  }

  /** Orders a wipe at the next start; null for none. */
  public void wipeAtStart(@Nullable WipeRequest order) {
    wipe.set(order);
  }

  /** Returns the order once, because it is out of date when the node has run again. */
  public @Nullable WipeRequest takeWipe() {
    return wipe.getAndSet(null);
  }

  /** The running process if its engine can change members, or null. */
  public @Nullable ReconfigurableNodeProcess membership() {
    return life instanceof ReconfigurableNodeProcess engine ? engine : null;
  }

  /** The running process if its engine has a journal, or null. */
  public @Nullable JournaledNodeProcess journal() {
    return life instanceof JournaledNodeProcess engine ? engine : null;
  }

  /**
   * Writes into the node's directory only while this process runs. Afterwards the directory may be
   * deleted, or belong to a rebuilt node. Callable from any thread.
   */
  public synchronized void writeWhileRunning(NodeProcess process, ChecksumWriter.Write write)
      throws IOException {
    if (process.equals(life)) {
      write.run();
    }
  }

  /** Detaches the process. It waits for a {@link #writeWhileRunning} that has started. */
  public synchronized @Nullable NodeProcess detachProcess() {
    NodeProcess ended = life;
    life = null;
    return ended;
  }

  /** Why a command that needs a running node is refused. */
  public Explanation unavailableReason() {
    if (status == NodeStatus.FROZEN) {
      return Explanation.IS_FROZEN;
    }
    if (status == NodeStatus.STARTING) {
      return Explanation.IS_STARTING;
    }
    return busyWith == null ? Explanation.NOT_RUNNING : busyWith;
  }

  public NodeReport report() {
    NodeProcess running = life;
    NodeStatus now = status;
    if (running == null) {
      return new NodeReport(node, now, Role.INACTIVE, 0, null, 0, 0, 0);
    }
    NodeReport last = running.lastReport();
    return new NodeReport(
        node,
        now,
        last.role(),
        last.term(),
        last.leader(),
        last.commitIndex(),
        last.appliedIndex(),
        last.lastLogIndex());
  }
}
