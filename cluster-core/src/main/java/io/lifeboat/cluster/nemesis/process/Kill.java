package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.nemesis.ProcessControl;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Ends a process at once. Reverting it starts the node. */
public final class Kill extends Fault<NemesisCommand.KillNode> {

  public Kill() {
    super(
        describe(NemesisCommand.KillNode.class, Targets.NODES, FaultKind.KILL)
            .in(Family.PROCESSES)
            .when(Precondition.ALIVE)
            .effect(Effect.STOPS_NODE)
            .diagnosedAs("node-killed")
            .huntWeight(4));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.KillNode command) {
    Optional<Phrase> refusal =
        Optional.ofNullable(context.handle().process())
            .flatMap(process -> process.refusalReason(FaultKind.KILL));
    if (refusal.isPresent()) {
      return Outcomes.fail(FailReason.WRONG_STATE, refusal.get());
    }
    context.register(context.targets(), new Killed(context.parts.processes(), context.handle()));
    context.killProcess(context.handle());
    context.markRunning();
    return Outcomes.ok();
  }

  private record Killed(ProcessControl processes, NodeHandle handle) implements Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      return handle.status() == NodeStatus.KILLED
          ? processes.start(handle, cause)
          : handle.started();
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return LostMessages.evidence(
          counted, handle.node(), LinkCount::refused, Explanation.MESSAGES_REFUSED);
    }
  }
}
