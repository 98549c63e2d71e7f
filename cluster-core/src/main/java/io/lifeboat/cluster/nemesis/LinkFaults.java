package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.FaultLifecycle.Injection;
import io.lifeboat.cluster.network.LinkFaultRule;
import io.lifeboat.cluster.network.LinkMatrix;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.network.MessageInterceptor;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Faults on links and on single messages. Runs on the conductor's thread. */
public final class LinkFaults {

  private final ClusterContext context;
  private final FaultLifecycle faults;
  private final Map<String, Long> heldByHand = new HashMap<>();
  private long reportedInFlight;

  public LinkFaults(ClusterContext context, FaultLifecycle faults) {
    this.context = context;
    this.faults = faults;
  }

  // Shapes

  public CompletableFuture<Outcome> isolate(CommandId id, NodeId node, long durationMs) {
    if (faults.isActive(node, FaultKind.ISOLATE)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.ALREADY_ISOLATED, node);
    }
    Set<NodeId> others = new HashSet<>(context.network.endpoints());
    others.remove(node);
    return disturb(
        id,
        FaultKind.ISOLATE,
        List.of(node),
        LinkShapes.between(Set.of(node), others),
        LinkEffect.CUT,
        durationMs);
  }

  public CompletableFuture<Outcome> partition(CommandId id, NemesisCommand.PartitionNodes command) {
    return disturb(
        id,
        FaultKind.PARTITION,
        command.groupA().stream().sorted().toList(),
        LinkShapes.between(command.groupA(), command.groupB()),
        LinkEffect.CUT,
        command.durationMs());
  }

  public CompletableFuture<Outcome> bridge(CommandId id, NodeId bridge, long durationMs) {
    Set<Link> links = LinkShapes.bridge(context.members(), bridge);
    return disturb(id, FaultKind.BRIDGE, List.of(bridge), links, LinkEffect.CUT, durationMs);
  }

  public CompletableFuture<Outcome> majoritiesRing(CommandId id, long durationMs) {
    Set<Link> links = LinkShapes.majoritiesRing(context.members());
    return disturb(
        id, FaultKind.MAJORITIES_RING, context.members(), links, LinkEffect.CUT, durationMs);
  }

  public CompletableFuture<Outcome> slowClient(CommandId id, NemesisCommand.SlowClient command) {
    Set<NodeId> nodes = new HashSet<>(context.network.endpoints());
    nodes.remove(NodeId.CLIENT);
    return disturb(
        id,
        FaultKind.SLOW_CLIENT,
        List.of(NodeId.CLIENT),
        LinkShapes.between(Set.of(NodeId.CLIENT), nodes),
        command.effect(),
        command.durationMs());
  }

  /**
   * A fault on all links of a node, or of the client, also applies to nodes that are added later.
   */
  public void onEndpointAdded(NodeId added, CommandId cause) {
    faults.faultsOfKind(FaultKind.ISOLATE).forEach(fault -> extend(fault, added, cause));
    faults.faultsOfKind(FaultKind.SLOW_CLIENT).forEach(fault -> extend(fault, added, cause));
  }

  private void extend(ActiveFault fault, NodeId added, CommandId cause) {
    Set<NodeId> targets = new HashSet<>(fault.targets());
    if (!targets.remove(added)) {
      Set<Link> more = LinkShapes.between(targets, Set.of(added));
      updateMatrix(
          matrix ->
              matrix
                  .rule(fault.id())
                  .map(rule -> matrix.with(rule.withAdditionalLinks(more)))
                  .orElse(matrix),
          cause);
    }
  }

  // Effects

  public CompletableFuture<Outcome> disturb(CommandId id, NemesisCommand.DisturbLinks command) {
    return inject(
        id,
        FaultKind.LINKS,
        endpointsOf(command.links()),
        fault ->
            new LinkFaultRule(fault, command.links(), command.kinds(), command.effect(), false),
        command.durationMs());
  }

  public CompletableFuture<Outcome> hold(CommandId id, NemesisCommand.HoldMessages command) {
    return inject(
        id,
        FaultKind.HOLD,
        endpointsOf(command.links()),
        fault -> new LinkFaultRule(fault, command.links(), command.kinds(), LinkEffect.NONE, true),
        command.durationMs());
  }

  /** Cuts votes between groups, for a split vote. */
  ActiveFault cutVotes(
      CommandId id,
      Set<Link> links,
      List<NodeId> targets,
      long durationMs,
      EvidenceProvider after) {
    ActiveFault fault =
        faults.register(
            FaultKind.SPLIT_VOTE, targets, id, durationMs, new DisturbanceInjection(after));
    updateMatrix(
        matrix ->
            matrix.with(
                new LinkFaultRule(
                    fault.id(), links, Set.of(MessageKind.VOTE), LinkEffect.CUT, false)),
        id);
    faults.markRunning(fault);
    return fault;
  }

  private static List<NodeId> endpointsOf(Set<Link> links) {
    Set<NodeId> endpoints = new TreeSet<>();
    for (Link link : links) {
      endpoints.add(link.from());
      endpoints.add(link.to());
    }
    return List.copyOf(endpoints);
  }

  private CompletableFuture<Outcome> disturb(
      CommandId id,
      FaultKind kind,
      List<NodeId> targets,
      Set<Link> links,
      LinkEffect effect,
      long durationMs) {
    return inject(
        id,
        kind,
        targets,
        fault -> new LinkFaultRule(fault, links, Set.of(), effect, false),
        durationMs);
  }

  private CompletableFuture<Outcome> inject(
      CommandId id,
      FaultKind kind,
      List<NodeId> targets,
      Function<String, LinkFaultRule> rule,
      long durationMs) {
    ActiveFault fault =
        faults.register(
            kind, targets, id, durationMs, new DisturbanceInjection(EvidenceProvider.ON_LINKS));
    updateMatrix(matrix -> matrix.with(rule.apply(fault.id())), id);
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  /**
   * Derives the evidence for a fault from its effects, for faults that the number of affected
   * messages alone does not prove.
   */
  interface EvidenceProvider {
    EvidenceProvider ON_LINKS = impact -> impact.hasAny() ? impact.toPhrase() : null;

    @Nullable Phrase evidence(LinkFaultRule.Impact impact);
  }

  private final class DisturbanceInjection implements FaultLifecycle.Injection {
    private final EvidenceProvider effects;

    DisturbanceInjection(EvidenceProvider effects) {
      this.effects = effects;
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      updateMatrix(matrix -> matrix.without(fault.id()), cause);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return context
          .network
          .matrix()
          .rule(fault.id())
          .map(rule -> effects.evidence(rule.impact()))
          .orElse(null);
    }
  }

  void updateMatrix(UnaryOperator<LinkMatrix> change, @Nullable CommandId cause) {
    LinkMatrix before = context.network.matrix();
    context.network.updateMatrix(change);
    LinkMatrix after = context.network.matrix();
    after.cutLinks().stream()
        .filter(link -> !before.cutLinks().contains(link))
        .sorted()
        .forEach(link -> context.publish(new Fact.LinkCut(link.from(), link.to()), cause));
    List<Link> healed =
        before.cutLinks().stream()
            .filter(link -> !after.cutLinks().contains(link))
            .sorted()
            .toList();
    healed.forEach(link -> context.publish(new Fact.LinkHealed(link.from(), link.to()), cause));
    boolean eased = publishDisturbances(before.disturbances(), after.disturbances(), cause);
    if (!healed.isEmpty() || eased) {
      context.retryUnreachableMembers();
    }
  }

  /** Reports the links whose faults changed; true when a fault ended. */
  private boolean publishDisturbances(
      Map<Link, List<LinkDisturbance>> before,
      Map<Link, List<LinkDisturbance>> after,
      @Nullable CommandId cause) {
    Set<Link> links = new TreeSet<>(before.keySet());
    links.addAll(after.keySet());
    boolean eased = false;
    for (Link link : links) {
      List<LinkDisturbance> was = before.getOrDefault(link, List.of());
      List<LinkDisturbance> is = after.getOrDefault(link, List.of());
      if (!was.equals(is)) {
        context.publish(new Fact.LinkDisturbed(link.from(), link.to(), is), cause);
        eased = eased || !is.containsAll(was);
      }
    }
    return eased;
  }

  // Single messages

  public CompletableFuture<Outcome> interceptNext(
      CommandId id, NemesisCommand.CatchMessage command) {
    ActiveFault fault =
        faults.register(
            FaultKind.MESSAGE,
            List.of(command.from(), command.to()),
            id,
            command.durationMs(),
            Injection.revertedBy((ended, cause) -> context.network.removeInterceptor(ended.id())));
    context.network.addInterceptor(
        new MessageInterceptor(
            fault.id(),
            new Link(command.from(), command.to()),
            command.kind(),
            command.action(),
            message -> onIntercepted(fault, message, command.action())));
    faults.markRunning(fault);
    return Outcomes.ok();
  }

  /** May run on any thread. */
  private void onIntercepted(ActiveFault fault, InFlightMessage message, MessageAction action) {
    context.publish(new Fact.MessageActedOn(message, action), fault.cause());
    context.run(
        () -> {
          faults.markVerified(fault.id(), describeAction(message, action));
          if (action != MessageAction.HOLD) {
            context.network.removeInterceptor(fault.id());
            faults.markCompleted(fault.id(), null, fault.cause());
          }
        });
  }

  private static Phrase describeAction(InFlightMessage message, MessageAction action) {
    Explanation evidence =
        switch (action) {
          case DROP -> Explanation.MESSAGE_DROPPED;
          case HOLD -> Explanation.MESSAGE_HELD;
          case RELEASE -> Explanation.MESSAGE_RELEASED;
          case DUPLICATE -> Explanation.MESSAGE_DOUBLED;
        };
    return evidence.of(message.id(), message.from(), message.to());
  }

  public CompletableFuture<Outcome> applyMessageAction(
      CommandId id, long message, MessageAction action) {
    Optional<InFlightMessage> found = context.network.find(message);
    if (found.isEmpty()) {
      return rejectNotInFlight(message);
    }
    if (action == MessageAction.DUPLICATE && found.get().answer()) {
      return Outcomes.fail(FailReason.BAD_ARGUMENT, Explanation.ANSWERED_ONCE);
    }
    if (action == MessageAction.HOLD) {
      return holdManually(id, found.get());
    }
    Optional<InFlightMessage> done =
        switch (action) {
          case DROP -> context.network.drop(message);
          case DUPLICATE -> context.network.duplicate(message);
          case RELEASE, HOLD -> context.network.release(message);
        };
    if (done.isEmpty()) {
      return rejectNotInFlight(message);
    }
    if (action != MessageAction.DUPLICATE) {
      completeHoldFaults(done.get(), id);
    }
    context.publish(new Fact.MessageActedOn(done.get(), action), id);
    return Outcomes.ok();
  }

  private static CompletableFuture<Outcome> rejectNotInFlight(long message) {
    return Outcomes.fail(FailReason.NOTHING_TO_DO, Explanation.MESSAGE_NOT_IN_FLIGHT, message);
  }

  private CompletableFuture<Outcome> holdManually(CommandId id, InFlightMessage message) {
    if (heldByHand.containsValue(message.id())) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.MESSAGE_ALREADY_HELD, message.id());
    }
    ActiveFault fault =
        faults.register(
            FaultKind.MESSAGE,
            List.of(message.from(), message.to()),
            id,
            0,
            Injection.revertedBy(this::releaseHold));
    Optional<InFlightMessage> held = context.network.hold(message.id());
    if (held.isEmpty()) {
      faults.markFailed(fault.id(), Explanation.MESSAGE_ARRIVED.of(), id);
      return rejectNotInFlight(message.id());
    }
    heldByHand.put(fault.id(), message.id());
    faults.markRunning(fault);
    context.publish(new Fact.MessageActedOn(held.get(), MessageAction.HOLD), id);
    faults.markVerified(fault.id(), describeAction(held.get(), MessageAction.HOLD));
    return Outcomes.ok();
  }

  /** Completes the faults that held this single message. */
  private void completeHoldFaults(InFlightMessage message, CommandId cause) {
    List<String> over =
        faults.faultsOfKind(FaultKind.MESSAGE).stream()
            .map(ActiveFault::id)
            .filter(
                fault ->
                    message.faults().contains(fault)
                        || Long.valueOf(message.id()).equals(heldByHand.get(fault)))
            .toList();
    for (String fault : over) {
      heldByHand.remove(fault);
      context.network.removeInterceptor(fault);
      faults.markCompleted(fault, null, cause);
    }
  }

  private void releaseHold(ActiveFault fault, CommandId cause) {
    Long message = heldByHand.remove(fault.id());
    if (message != null) {
      context
          .network
          .releaseManualHold(message)
          .ifPresent(
              seen -> context.publish(new Fact.MessageActedOn(seen, MessageAction.RELEASE), cause));
    }
  }

  /** Reports the messages in flight, and once more when there are none. */
  public void publishInFlight() {
    Fact.MessagesInFlight now = context.network.inFlight();
    if (now.total() > 0 || reportedInFlight > 0) {
      reportedInFlight = now.total();
      context.publish(now, null);
    }
  }
}
