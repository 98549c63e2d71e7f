package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.ObservedNodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Suspends a node: it keeps its memory, and messages to it wait. */
public final class Freeze extends Fault<NemesisCommand.FreezeNode> {

  public Freeze() {
    super(
        describe(NemesisCommand.FreezeNode.class, Targets.NODES, FaultKind.FREEZE)
            .in(Family.PROCESSES)
            .when(Precondition.RUNNING)
            .effect(Effect.STOPS_NODE)
            .needs(FaultCapability.SUSPENSION)
            .harm(Harm.STOPS_NODES)
            .undoneBy(CommandKind.UNFREEZE)
            .diagnosedAs("node-frozen")
            .huntWeight(2));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.FreezeNode command) {
    NodeHandle handle = context.handle();
    NodeProcess process = handle.requireProcess();
    if (handle.busyWith() == Explanation.STOPPING) {
      return Outcomes.unavailable(handle);
    }
    Optional<Phrase> refusal = process.refusalReason(FaultKind.FREEZE);
    if (refusal.isPresent()) {
      return Outcomes.fail(FailReason.WRONG_STATE, refusal.get());
    }
    context.register(context.targets(), new Frozen(context.cluster, context.faults, handle));
    process.freeze();
    handle.setFrozen(true);
    context.cluster.publish(new Fact.NodeFrozen(handle.node()), context.id);
    context.markRunning();
    return Outcomes.ok();
  }

  private record Frozen(ClusterContext cluster, FaultLifecycle faults, NodeHandle handle)
      implements Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      unfreeze(cause);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onTraffic(ActiveFault fault, List<LinkCount> counted) {
      if (handle.process() instanceof ObservedNodeProcess process && process.hasResumed()) {
        unfreeze(null);
        faults.markCompleted(fault.id(), null, null);
      }
    }

    private void unfreeze(@Nullable CommandId cause) {
      NodeProcess process = handle.process();
      if (process != null && handle.status() == NodeStatus.FROZEN) {
        process.unfreeze();
        handle.setFrozen(false);
        cluster.publish(new Fact.NodeUnfrozen(handle.node()), cause);
        cluster.retryUnreachableMembers();
      }
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return LostMessages.evidence(
          counted, handle.node(), LinkCount::unanswered, Explanation.MESSAGES_UNANSWERED);
    }
  }
}
