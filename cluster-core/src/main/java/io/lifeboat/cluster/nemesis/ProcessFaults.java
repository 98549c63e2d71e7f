package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Kills and freezes the node processes. Runs on the conductor's thread. */
public record ProcessFaults(
    ClusterContext context, FaultLifecycle faults, ProcessControl processes) {

  public CompletableFuture<Outcome> kill(CommandId id, NodeHandle handle, long durationMs) {
    Optional<Outcome.Fail> refused =
        context.refusal(new NemesisCommand.KillNode(handle.node(), durationMs));
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    Optional<Phrase> refusal =
        Optional.ofNullable(handle.process())
            .flatMap(process -> process.refusalReason(FaultKind.KILL));
    if (refusal.isPresent()) {
      return Outcomes.fail(FailReason.WRONG_STATE, refusal.get());
    }
    ActiveFault fault =
        faults.register(
            FaultKind.KILL, List.of(handle.node()), id, durationMs, new Kill(processes, handle));
    endProcess(id, handle);
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  void endProcess(CommandId id, NodeHandle handle) {
    faults.completeAll(handle.node(), Explanation.NODE_WAS_KILLED.of(), id, FaultKind.FREEZE);
    processes.terminate(handle, NodeStatus.KILLED);
    context.publish(new Fact.NodeKilled(handle.node()), id);
  }

  private record Kill(ProcessControl processes, NodeHandle handle)
      implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      return handle.status() == NodeStatus.KILLED
          ? processes.start(handle, cause)
          : handle.started();
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return lostMessagesEvidence(
          counted, handle.node(), LinkCount::refused, Explanation.MESSAGES_REFUSED);
    }
  }

  private static @Nullable Phrase lostMessagesEvidence(
      List<LinkCount> counted, NodeId node, ToLongFunction<LinkCount> howMany, Explanation what) {
    for (LinkCount link : counted) {
      if (link.to().equals(node) && howMany.applyAsLong(link) > 0) {
        return what.of(howMany.applyAsLong(link), link.from(), link.to());
      }
    }
    return null;
  }

  public CompletableFuture<Outcome> freeze(CommandId id, NodeHandle handle, long durationMs) {
    NodeProcess process = handle.requireProcess();
    if (handle.busyWith() == Explanation.STOPPING) {
      return Outcomes.unavailable(handle);
    }
    Optional<Phrase> refusal = process.refusalReason(FaultKind.FREEZE);
    if (refusal.isPresent()) {
      return Outcomes.fail(FailReason.WRONG_STATE, refusal.get());
    }
    ActiveFault fault =
        faults.register(
            FaultKind.FREEZE, List.of(handle.node()), id, durationMs, new Freeze(context, handle));
    process.freeze();
    handle.setFrozen(true);
    context.publish(new Fact.NodeFrozen(handle.node()), id);
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  private record Freeze(ClusterContext context, NodeHandle handle)
      implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      NodeProcess process = handle.process();
      if (process != null && handle.status() == NodeStatus.FROZEN) {
        process.unfreeze();
        handle.setFrozen(false);
        context.publish(new Fact.NodeUnfrozen(handle.node()), cause);
        context.retryUnreachableMembers();
      }
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return lostMessagesEvidence(
          counted, handle.node(), LinkCount::unanswered, Explanation.MESSAGES_UNANSWERED);
    }
  }
}
