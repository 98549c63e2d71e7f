package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Drops, holds, releases or duplicates one message that is in flight. */
public final class ActOnMessage extends Fault<NemesisCommand.ActOnMessage> {

  public ActOnMessage() {
    super(
        describe(NemesisCommand.ActOnMessage.class, Targets.CLUSTER, FaultKind.MESSAGE)
            .harm(Harm.DISTURBS_LINKS)
            .huntWeight(0));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.ActOnMessage command) {
    ClusterNetwork network = context.cluster.network;
    long message = command.message();
    MessageAction action = command.action();
    Optional<InFlightMessage> found = network.find(message);
    if (found.isEmpty()) {
      return rejectNotInFlight(message);
    }
    if (action == MessageAction.DUPLICATE && found.get().answer()) {
      return Outcomes.fail(FailReason.BAD_ARGUMENT, Explanation.ANSWERED_ONCE);
    }
    if (action == MessageAction.HOLD) {
      return hold(context, found.get());
    }
    Optional<InFlightMessage> done =
        switch (action) {
          case DROP -> network.drop(message);
          case DUPLICATE -> network.duplicate(message);
          case RELEASE, HOLD -> network.release(message);
        };
    if (done.isEmpty()) {
      return rejectNotInFlight(message);
    }
    if (action != MessageAction.DUPLICATE) {
      completeHolds(context, done.get());
    }
    context.cluster.publish(new Fact.MessageActedOn(done.get(), action), context.id);
    return Outcomes.ok();
  }

  private static CompletableFuture<Outcome> rejectNotInFlight(long message) {
    return Outcomes.fail(FailReason.NOTHING_TO_DO, Explanation.MESSAGE_NOT_IN_FLIGHT, message);
  }

  private static CompletableFuture<Outcome> hold(FaultContext context, InFlightMessage message) {
    Hold hold = new Hold(context.cluster, message.id());
    if (context.faults.injections(Hold.class).containsValue(hold)) {
      return context.refuse(Explanation.MESSAGE_ALREADY_HELD, message.id());
    }
    context.register(List.of(message.from(), message.to()), hold);
    Optional<InFlightMessage> held = context.cluster.network.hold(message.id());
    if (held.isEmpty()) {
      context.markFailed(Explanation.MESSAGE_ARRIVED.of());
      return rejectNotInFlight(message.id());
    }
    context.markRunning();
    context.cluster.publish(new Fact.MessageActedOn(held.get(), MessageAction.HOLD), context.id);
    context.markVerified(CatchMessage.describeAction(held.get(), MessageAction.HOLD));
    return Outcomes.ok();
  }

  /** Completes the faults that held this single message. */
  private static void completeHolds(FaultContext context, InFlightMessage message) {
    Hold ofMessage = new Hold(context.cluster, message.id());
    Map<String, Hold> holds = context.faults.injections(Hold.class);
    for (ActiveFault fault : context.faults.faultsOfKind(FaultKind.MESSAGE)) {
      if (message.faults().contains(fault.id()) || ofMessage.equals(holds.get(fault.id()))) {
        context.cluster.network.removeInterceptor(fault.id());
        context.faults.markCompleted(fault.id(), null, context.id);
      }
    }
  }

  private record Hold(ClusterContext cluster, long message) implements Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      cluster
          .network
          .releaseManualHold(message)
          .ifPresent(
              seen -> cluster.publish(new Fact.MessageActedOn(seen, MessageAction.RELEASE), cause));
      return CompletableFuture.completedFuture(null);
    }
  }
}
