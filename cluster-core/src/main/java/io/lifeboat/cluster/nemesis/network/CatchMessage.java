package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageInterceptor;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Drops, holds or duplicates the next request of a kind on a link. */
public final class CatchMessage extends Fault<NemesisCommand.CatchMessage> {

  public CatchMessage() {
    super(
        describe(NemesisCommand.CatchMessage.class, Targets.MESSAGE, FaultKind.MESSAGE)
            .in(Family.LINKS)
            .harm(Harm.DISTURBS_LINKS));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.CatchMessage command, NodeRules rules) {
    boolean isImpossible =
        command.action() == MessageAction.RELEASE || command.from().equals(command.to());
    return rules
        .requireEndpoints(Stream.of(command.from(), command.to()))
        .or(() ->
            NodeRules.refuseIf(isImpossible, FailReason.BAD_ARGUMENT, Explanation.MESSAGE_ACTIONS));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.CatchMessage command) {
    ClusterNetwork network = context.cluster.network;
    context.register(
        List.of(command.from(), command.to()),
        Injection.revertedBy((ended, _) -> network.removeInterceptor(ended.id())));
    network.addInterceptor(
        new MessageInterceptor(
            context.faultId(),
            new Link(command.from(), command.to()),
            command.kind(),
            command.action(),
            message -> onIntercepted(context, message, command.action())));
    context.markRunning();
    return Outcomes.ok();
  }

  /** May run on any thread. */
  private static void onIntercepted(
      FaultContext context, InFlightMessage message, MessageAction action) {
    context.cluster.publish(new Fact.MessageActedOn(message, action), context.id);
    context.run(() -> {
      context.markVerified(describeAction(message, action));
      if (action != MessageAction.HOLD) {
        context.cluster.network.removeInterceptor(context.faultId());
        context.faults.markCompleted(context.faultId(), null, context.id);
      }
    });
  }

  static Phrase describeAction(InFlightMessage message, MessageAction action) {
    Explanation evidence =
        switch (action) {
          case DROP -> Explanation.MESSAGE_DROPPED;
          case HOLD -> Explanation.MESSAGE_HELD;
          case RELEASE -> Explanation.MESSAGE_RELEASED;
          case DUPLICATE -> Explanation.MESSAGE_DOUBLED;
        };
    return evidence.of(message.id(), message.from(), message.to());
  }
}
