package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What one injection of a fault acts on. Use it on the conductor's thread: see {@link #run}. */
public final class FaultContext {
  /** The command that asked for the fault. */
  public final CommandId id;

  public final ClusterContext cluster;
  public final FaultLifecycle faults;
  public final Nemesis.Parts parts;
  private final Nemesis nemesis;
  private final FaultDescription type;
  private final NemesisCommand.Inject command;
  private @Nullable ActiveFault registered;

  FaultContext(
      Nemesis nemesis, FaultDescription type, CommandId id, NemesisCommand.Inject command) {
    this.id = id;
    this.cluster = nemesis.parts.cluster();
    this.faults = nemesis.parts.faults();
    this.parts = nemesis.parts;
    this.nemesis = nemesis;
    this.type = type;
    this.command = command;
  }

  // The target

  /** The node of a fault on one node. */
  public NodeHandle handle() {
    return cluster.nodeHandle(Arguments.of(command).node());
  }

  public NodeId node() {
    return handle().node();
  }

  /** The node, or all members for a fault of the cluster. */
  public List<NodeId> targets() {
    return type.command().targets().isNode() ? List.of(node()) : cluster.members();
  }

  /** For a fault that needs the capability {@code EXTERNAL_PROGRAM}. */
  public ExternalCluster external() {
    return Objects.requireNonNull(parts.external());
  }

  // The phases

  /** Lists the fault as active and running. It is reverted when its duration ends. */
  public void begin(Injection injection) {
    register(targets(), injection);
    markRunning();
  }

  /** Begins a fault that acts once, whatever its duration. End it with {@link #markDone}. */
  public void beginOnce() {
    registered = faults.register(type, targets(), id, 0, Injection.IRREVERSIBLE);
    markRunning();
  }

  /** Lists the fault as active. Cause its effect next, and then call {@link #markRunning}. */
  public ActiveFault register(List<NodeId> targets, Injection injection) {
    registered = faults.register(type, targets, id, command.durationMs(), injection);
    return registered;
  }

  /** The id of the registered fault, such as "f3". */
  public String faultId() {
    return Objects.requireNonNull(registered).id();
  }

  public void markRunning() {
    faults.markRunning(Objects.requireNonNull(registered));
  }

  /** Reports what proves the effect. Nothing happens if the fault has ended meanwhile. */
  public void markVerified(Phrase evidence) {
    faults.markVerified(faultId(), evidence);
  }

  /** Ends a fault that has had its whole effect, and returns the outcome of its command. */
  public Outcome markDone(Phrase evidence) {
    return faults.markDone(Objects.requireNonNull(registered), evidence);
  }

  public void markFailed(Phrase reason) {
    faults.markFailed(faultId(), reason, id);
  }

  /** Ends the fault after this error, and returns the error's message. */
  public Phrase markFailed(Throwable error) {
    markFailed(Outcomes.reasonOf(error));
    return Outcomes.reasonOf(error);
  }

  /** Whether another injection of this fault is active, on any node. */
  public boolean isActiveAnywhere() {
    return faults.isActive(type, null);
  }

  /** The outcome of a fault that is impossible now, and has changed nothing. */
  public CompletableFuture<Outcome> refuse(Explanation reason, Object... arguments) {
    return Outcomes.fail(FailReason.WRONG_STATE, reason, arguments);
  }

  // Tools

  /** Runs a task on the conductor's thread. Pass it as the executor of a future's next stage. */
  public void run(Runnable task) {
    cluster.run(task);
  }

  /** The next of this fault's seeds, which follow from that of the cluster. */
  public long nextSeed() {
    return nemesis
        .randomByFault
        .computeIfAbsent(type.word(), _ -> new Random(cluster.config.seed()))
        .nextLong();
  }

  /** Injects another fault, unless that is refused. It is listed, and ends, on its own. */
  public CompletableFuture<Outcome> inject(NemesisCommand.Inject other) {
    return cluster.unlessRefused(other, () -> nemesis.inject(id, other));
  }

  /** Ends the node's process at once, without a fault that would start it again. */
  public void killProcess(NodeHandle handle) {
    faults.completeAll(handle.node(), Explanation.NODE_WAS_KILLED.of(), id, FaultKind.FREEZE);
    parts.processes().terminate(handle, NodeStatus.KILLED);
    cluster.publish(new Fact.NodeKilled(handle.node(), null), id);
  }

  /** Acts once, when the next new member votes. A later call, or healing all, cancels it. */
  public void onNextVoter(Consumer<NodeHandle> action) {
    nemesis.onNextVoter = action;
  }
}
