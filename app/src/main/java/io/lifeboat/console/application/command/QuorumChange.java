package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.quorum.SiteOutlook;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.ObservedNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a command changes which nodes run and which are connected. The rest of a preview follows from
 * it.
 *
 * @param after the nodes that would run and be connected
 */
record QuorumChange(Effect effect, Topology after) {

  private static final Set<FaultKind> TRUST_FAULTS =
      Set.of(FaultKind.CERTIFICATE, FaultKind.KEY, FaultKind.CLOCK);

  /** The kinds of effects on the quorum, most serious last. */
  enum Effect {
    NONE,
    BACK,
    PAUSE,
    LOSS,
    SIDES,
    MEMBERS
  }

  /**
   * The change that a command makes.
   *
   * @param topology the running and connected nodes before it
   */
  static QuorumChange of(Command command, Topology topology, ConsoleState state) {
    return switch (command) {
      case OperatorCommand.RenewCertificates _ -> afterRenewal(topology, state);
      case SwitchCommand.SetTolerance c when endsEncryption(c.level(), state) ->
          between(topology, topology.withOnlyCut(state.cutLinks()));
      case OperatorCommand.RollingRestart _ ->
          new QuorumChange(Effect.PAUSE, worstCaseTopology(topology, state.service().leader()));
      case OperatorCommand.AddNode c ->
          new QuorumChange(Effect.MEMBERS, topology.withMember(c.node()));
      case OperatorCommand.RemoveNode c ->
          new QuorumChange(Effect.MEMBERS, topology.withoutMember(c.node()));
      case OperatorCommand.ReplaceNode c ->
          new QuorumChange(Effect.MEMBERS, topology.withMember(c.with()).withoutMember(c.node()));
      case OperatorCommand.RecoverQuorum c ->
          new QuorumChange(
              Effect.MEMBERS, new Topology(Set.of(c.node()), Set.of(c.node()), topology.cut()));
      case NemesisCommand.RejoinNode c ->
          new QuorumChange(Effect.BACK, afterRejoin(c.node(), topology, state));
      case NemesisCommand.RevertFault c ->
          new QuorumChange(Effect.BACK, afterRevert(c.fault(), topology, state));
      case NemesisCommand.HealAll _ -> new QuorumChange(Effect.BACK, afterHealing(topology, state));
      default -> asDescribed(command, topology, state);
    };
  }

  /**
   * Whether the command mends one of several reasons why a node may not respond, and a trainee
   * cannot tell which it is. Any forecast would be a guess, or would give the fault away.
   */
  static boolean dependsOnHiddenFault(Command command, ConsoleState state) {
    if (!state.ledger().hidden()) {
      return false;
    }
    List<NodeId> silent =
        state.nodes().stream()
            .filter(node -> node.unreachable() || state.topology().isPartlyCut(node.node()))
            .map(ObservedNode::node)
            .filter(state.topology().voters()::contains)
            .toList();
    return switch (command) {
      case OperatorCommand.RenewCertificates _,
          NemesisCommand.RevertFault _,
          NemesisCommand.HealAll _ ->
          !silent.isEmpty();
      case SwitchCommand.SetTolerance c -> endsEncryption(c.level(), state) && !silent.isEmpty();
      case NemesisCommand.RejoinNode c -> silent.contains(c.node());
      case NemesisCommand.UnfreezeNode c -> silent.contains(c.node());
      default -> false;
    };
  }

  /** Without encryption, no certificate is refused. */
  static boolean endsEncryption(ToleranceLevel level, ConsoleState state) {
    DeploymentState deployment = state.run().deployment();
    return deployment.isSecure() && !level.usesTls(deployment.placement());
  }

  private static QuorumChange asDescribed(Command command, Topology topology, ConsoleState state) {
    Arguments arguments = Arguments.of(command);
    return switch (CommandType.of(command).description().effect()) {
      case NONE -> new QuorumChange(Effect.NONE, topology);
      case STARTS_NODE -> new QuorumChange(Effect.BACK, topology.withRunning(arguments.node()));
      case STOPS_NODE -> new QuorumChange(Effect.LOSS, topology.withoutRunning(arguments.node()));
      case STOPS_HOST ->
          new QuorumChange(
              Effect.LOSS, state.run().deployment().withoutHostOf(arguments.node(), topology));
      case STOPS_SITE ->
          new QuorumChange(
              Effect.LOSS,
              state
                  .system()
                  .findSite(arguments.site())
                  .map(new SiteOutlook(state.system(), topology)::afterLossOf)
                  .orElse(topology));
      case CUTS_SITE ->
          new QuorumChange(
              Effect.SIDES,
              state
                  .system()
                  .findSite(arguments.site())
                  .map(new SiteOutlook(state.system(), topology)::afterCutOf)
                  .orElse(topology));
      case PAUSES_NODE -> new QuorumChange(Effect.PAUSE, topology.withoutRunning(arguments.node()));
      case ISOLATES_NODE -> new QuorumChange(Effect.LOSS, topology.withIsolated(arguments.node()));
      case ENDS_TRUST ->
          state.run().engine().isExternal()
              ? new QuorumChange(Effect.NONE, topology)
              : new QuorumChange(Effect.LOSS, topology.withIsolated(arguments.node()));
      case CUTS_LINKS -> {
        Set<Link> cut = command.cutLinks(state.members().all());
        yield new QuorumChange(
            cut.isEmpty() ? Effect.NONE : Effect.SIDES, topology.withCutLinks(cut));
      }
    };
  }

  /** The point in a rolling restart at which the fewest nodes can work together. */
  private static Topology worstCaseTopology(Topology topology, @Nullable NodeId leader) {
    return topology.running().stream()
        .sorted()
        .map(topology::withoutRunning)
        .min(Comparator.comparingInt(left -> left.availableCount(leader)))
        .orElse(topology);
  }

  /** Rejoining reverts only the isolation, if that fault is known. */
  private static Topology afterRejoin(NodeId node, Topology topology, ConsoleState state) {
    return state
        .isolationOf(node)
        .map(fault -> afterRevert(fault.id(), topology, state))
        .orElseGet(() -> state.ledger().hidden() ? topology.withRejoined(node) : topology);
  }

  /**
   * The state without the effects of one fault. Links that other active faults cut stay cut, and so
   * do those whose certificates are refused for another reason.
   */
  private static Topology afterRevert(String id, Topology topology, ConsoleState state) {
    Set<Link> staysCut = new HashSet<>(state.cluster().links().refused());
    staysCut.removeIf(link -> findCausesOfRefusal(link, state).equals(List.of(id)));
    Topology next = topology;
    for (InjectedFault fault : state.faults()) {
      if (fault.id().equals(id)) {
        next = withProcessesRestored(next, fault);
      } else {
        Command command = state.commandOf(fault).orElse(null);
        if (command == null) {
          return next;
        }
        staysCut.addAll(
            command instanceof NemesisCommand.CutSite c
                ? state.cluster().sites().linksOutOf(c.site())
                : command.cutLinks(state.members().all()));
      }
    }
    staysCut.retainAll(topology.cut());
    return next.withOnlyCut(staysCut);
  }

  private static List<String> findCausesOfRefusal(Link link, ConsoleState state) {
    return state.faults().stream()
        .filter(fault -> TRUST_FAULTS.contains(fault.kind()))
        .filter(
            fault -> fault.targets().contains(link.from()) || fault.targets().contains(link.to()))
        .map(InjectedFault::id)
        .toList();
  }

  /** The state without any fault: all links work, and killed and frozen nodes run again. */
  private static Topology afterHealing(Topology topology, ConsoleState state) {
    Topology next = topology.withOnlyCut(Set.of());
    for (InjectedFault fault : state.faults()) {
      next = withProcessesRestored(next, fault);
    }
    return next;
  }

  private static Topology withProcessesRestored(Topology topology, InjectedFault fault) {
    if (!Set.of(FaultKind.KILL, FaultKind.FREEZE, FaultKind.SITE_LOST).contains(fault.kind())) {
      return topology;
    }
    Topology next = topology;
    for (NodeId node : fault.targets()) {
      next = next.withRunning(node);
    }
    return next;
  }

  /**
   * New certificates are backdated by an hour, so a node whose clock is further off sees them as
   * not yet valid.
   */
  private static QuorumChange afterRenewal(Topology topology, ConsoleState state) {
    Topology next = topology.withOnlyCut(state.cutLinks());
    for (Map.Entry<NodeId, Long> clock :
        state.run().deployment().certificates().clocksAhead().entrySet()) {
      if (Math.abs(clock.getValue()) > Duration.ofHours(1).toSeconds()) {
        next = next.withIsolated(clock.getKey());
      }
    }
    return between(topology, next);
  }

  /** The change from one set of usable links to another. */
  private static QuorumChange between(Topology topology, Topology next) {
    if (next.equals(topology)) {
      return new QuorumChange(Effect.NONE, topology);
    }
    return new QuorumChange(
        topology.cut().containsAll(next.cut()) ? Effect.BACK : Effect.LOSS, next);
  }
}
