package io.lifeboat.cluster.node;

import com.google.common.base.Preconditions;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.NodeState;
import io.lifeboat.cluster.storage.journal.ChecksumWriter;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node, kept over restarts of its process. It changes only through the transitions
 * below, on the conductor's thread unless a method says otherwise. Other threads may read slightly
 * old values. An illegal transition throws an {@link IllegalStateException}.
 */
public final class NodeHandle {
  private final NodeId node;
  private final AtomicReference<@Nullable WipeRequest> wipe = new AtomicReference<>();
  private volatile NodeStatus status = NodeStatus.NEW;
  private volatile @Nullable NodeProcess process;
  private long generation;
  private CompletableFuture<Void> started = CompletableFuture.completedFuture(null);
  private CompletableFuture<Void> filesFree = CompletableFuture.completedFuture(null);
  private @Nullable Explanation busyWith;
  private boolean added;
  private boolean learner;
  private boolean leaving;
  private volatile boolean tookPart;
  private volatile boolean filesLost;

  /**
   * An order to delete the records of a node, on the machine that has them.
   *
   * @param stopped the other members that have no process
   */
  public record WipeRequest(List<NodeId> stopped) {}

  NodeHandle(NodeId node) {
    this.node = node;
  }

  public NodeId node() {
    return node;
  }

  // The process

  /**
   * The node is starting.
   *
   * @param result completes when the start has ended, successfully or not
   * @return the {@link #generation} of this start
   */
  public long beginStart(CompletableFuture<Void> result) {
    moveTo(NodeStatus.STARTING, !isUpOrStarting() && !isRemoved());
    started = result;
    return ++generation;
  }

  /** The start has failed, and left no process. */
  public void failStart() {
    moveTo(NodeStatus.STOPPED, isStarting());
  }

  /** The start has succeeded. From now on the node may vote. */
  public void attach(NodeProcess opened) {
    requireLegal(NodeStatus.RUNNING, isStarting());
    process = opened;
    status = NodeStatus.RUNNING;
    tookPart = true;
  }

  /** The process has stopped answering, or answers again. */
  public void setFrozen(boolean frozen) {
    moveTo(frozen ? NodeStatus.FROZEN : NodeStatus.RUNNING, process != null);
  }

  /**
   * Ends the process, a start and the operation in progress. It waits for a {@link
   * #writeWhileRunning} that has started.
   *
   * @param end stopped, killed or removed
   * @return the process, which the caller must close, or null
   */
  public @Nullable NodeProcess terminate(NodeStatus end) {
    boolean endsProcess = end == NodeStatus.STOPPED || end == NodeStatus.KILLED;
    moveTo(end, end == NodeStatus.REMOVED || (endsProcess && !isRemoved()));
    generation++;
    busyWith = null;
    NodeProcess ended = detachProcess();
    if (end == NodeStatus.REMOVED) {
      tookPart = false;
      leaving = false;
    }
    return ended;
  }

  private void moveTo(NodeStatus next, boolean isLegal) {
    requireLegal(next, isLegal);
    status = next;
  }

  private void requireLegal(NodeStatus next, boolean isLegal) {
    Preconditions.checkState(isLegal, "%s cannot change from %s to %s", node, status, next);
  }

  private synchronized @Nullable NodeProcess detachProcess() {
    NodeProcess ended = process;
    process = null;
    return ended;
  }

  public NodeStatus status() {
    return status;
  }

  public boolean isStarting() {
    return status == NodeStatus.STARTING;
  }

  public boolean isRunning() {
    return status == NodeStatus.RUNNING;
  }

  public boolean isRemoved() {
    return status == NodeStatus.REMOVED;
  }

  /** Whether it has a process, frozen or not, or is about to get one. */
  public boolean isUpOrStarting() {
    return process != null || isStarting();
  }

  /** The process, frozen or not, or null. */
  public @Nullable NodeProcess process() {
    return process;
  }

  /** The process, for a command that is refused without one. */
  public NodeProcess requireProcess() {
    return Objects.requireNonNull(process);
  }

  /** The process unless it is frozen, or null. */
  public @Nullable NodeProcess runningProcess() {
    return isRunning() ? process : null;
  }

  /** The running process if its engine can change members, or null. */
  public @Nullable ReconfigurableNodeProcess membership() {
    return process instanceof ReconfigurableNodeProcess engine ? engine : null;
  }

  /** The running process if its engine has a journal, or null. */
  public @Nullable JournaledNodeProcess journal() {
    return process instanceof JournaledNodeProcess engine ? engine : null;
  }

  /** Increases with every start and stop, so that late answers can be recognised. */
  public long generation() {
    return generation;
  }

  /** Completes when the current or latest start has ended, successfully or not. */
  public CompletableFuture<Void> started() {
    return started;
  }

  public NodeReport report() {
    NodeProcess running = process;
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

  // Operations

  /** Starts an operation such as {@link Explanation#STOPPING}. Others are refused until it ends. */
  public void beginOperation(Explanation operation) {
    busyWith = operation;
  }

  public void endOperation() {
    busyWith = null;
  }

  public boolean isBusy() {
    return busyWith != null;
  }

  /** The operation in progress, or null. */
  public @Nullable Explanation busyWith() {
    return busyWith;
  }

  /** Why a command that needs a running node is refused. */
  public Explanation unavailableReason() {
    return state().unavailableReason();
  }

  NodeState state() {
    return new NodeState(status, Role.INACTIVE, 0, busyWith);
  }

  // Membership

  /** The node was a member before this run or this process, and may have voted. */
  public void restoreMembership(boolean wasAdded, boolean hasTakenPart) {
    added = wasAdded;
    tookPart = hasTakenPart;
  }

  /** The node is added to a running cluster. */
  public void joinAsLearner() {
    admit();
    added = true;
    learner = true;
  }

  /** A user has added the node with an external engine's tools. It has no process yet. */
  public void admit() {
    moveTo(NodeStatus.STOPPED, status == NodeStatus.NEW || isRemoved());
    added = false;
  }

  /** The cluster lists the node as a learner, or as a voter. */
  public void setLearner(boolean isLearner) {
    learner = isLearner;
  }

  /** A rebuilt node has the committed configuration on disk, so it starts as it did before. */
  public void completeRejoin(boolean wasAdded) {
    added = wasAdded;
  }

  /** The node is the survivor of a lost quorum, and founds a cluster of one. */
  public void becomeSoleMember() {
    added = false;
    learner = false;
    leaving = false;
  }

  /** A removal or rebuild starts, or has ended without removing the node. */
  public void setLeaving(boolean isLeaving) {
    leaving = isLeaving;
  }

  /** Whether it was added to a running cluster. It then joins as a learner at every start. */
  public boolean wasAdded() {
    return added;
  }

  /** Whether it was added and does not vote yet, so that it does not count for a majority. */
  public boolean isLearner() {
    return learner;
  }

  /** Whether it is being removed or rebuilt, so that its copy cannot be relied on. */
  public boolean isLeaving() {
    return leaving;
  }

  /**
   * Whether it has joined the cluster and has not been removed since. It may have voted, so its
   * files must exist.
   */
  public boolean tookPart() {
    return tookPart;
  }

  // Files

  /** The next user of the files waits until this future has completed. */
  public void holdFilesUntil(CompletableFuture<Void> released) {
    filesFree = released;
  }

  /** Completes when the previous process, start or wipe has released the files. */
  public CompletableFuture<Void> filesFree() {
    return filesFree;
  }

  /** The files of a node without a process are damaged. */
  public void quarantine() {
    moveTo(NodeStatus.QUARANTINED, process == null && !isRemoved());
  }

  /** The files are repaired, so that the node may be started. */
  public void liftQuarantine() {
    moveTo(NodeStatus.STOPPED, isQuarantined());
  }

  public boolean isQuarantined() {
    return status == NodeStatus.QUARANTINED;
  }

  /** A start has found out whether the host has kept the files. Callable from any thread. */
  public void setFilesLost(boolean lost) {
    filesLost = lost;
  }

  /** Whether its host has deleted its files, so that only a rebuild brings it back. */
  public boolean areFilesLost() {
    return filesLost;
  }

  /** Orders a wipe at the next start; null for none. */
  public void wipeAtStart(@Nullable WipeRequest order) {
    wipe.set(order);
  }

  /** Returns the order once, because it is out of date when the node has run again. */
  public @Nullable WipeRequest takeWipe() {
    return wipe.getAndSet(null);
  }

  /**
   * Writes into the node's directory only while this process runs. Afterwards the directory may be
   * deleted, or belong to a rebuilt node. Callable from any thread.
   */
  public synchronized void writeWhileRunning(NodeProcess writer, ChecksumWriter.Write write)
      throws IOException {
    if (writer.equals(process)) {
      write.run();
    }
  }
}
