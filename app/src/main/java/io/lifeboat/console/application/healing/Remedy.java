package io.lifeboat.console.application.healing;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.LoseHost;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.LinkFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A command that ends one cause of trouble without touching any data, and what that cause does.
 *
 * @param nodes the nodes that it keeps from running, or makes unreliable
 * @param links the links that it cuts or disturbs
 * @param evidence how one can tell
 */
record Remedy(Command command, Harm harm, Set<NodeId> nodes, Set<Link> links, Text evidence) {

  /** The remedies for everything but damaged data, in the order of their harm. */
  static List<Remedy> allOf(ConsoleState state) {
    return Deviation.of(state, "").stream()
        .flatMap(deviation -> of(deviation, state))
        .sorted(Comparator.comparing(Remedy::harm))
        .toList();
  }

  private static Stream<Remedy> of(Deviation deviation, ConsoleState state) {
    Command command = deviation.command();
    return switch (deviation.kind()) {
      case LOCK, LEADER, DAMAGE, DIFFERENCE, MISSING -> Stream.empty();
      case FAULTS -> ofFaults(state);
      case SILENT -> {
        NodeId node = new NodeId(deviation.what());
        yield Stream.of(toRun(command, node, Text.of(PlanMsg.SIGN_SILENT, node)));
      }
      case DOWN -> {
        NodeId node = new NodeId(deviation.what());
        yield state.isUnderRepair(node) || returnsWithSite(node, state)
            ? Stream.empty()
            : Stream.of(toRun(command, node, Text.of(PlanMsg.SIGN_DOWN, node)));
      }
      case CERTIFICATES -> {
        Set<Link> refused = state.cluster().links().refused();
        Text sign = Text.of(PlanMsg.SIGN_CERTIFICATES);
        // An external engine refuses its clients, and not the links between its members.
        Harm harm = refused.isEmpty() ? Harm.DISTURBS_SERVICE : Harm.DISTURBS_LINKS;
        yield Stream.of(new Remedy(command, harm, Set.of(), refused, sign));
      }
      case SWITCH, LEVEL -> {
        Text sign =
            command instanceof ForceSwitch c
                ? Text.of(PlanMsg.SIGN_SWITCH, DegradationFormatter.of(c.name()))
                : Text.of(PlanMsg.SIGN_LEVEL);
        Harm harm = refusesUsualRequests(command, state) ? Harm.DISTURBS_SERVICE : Harm.NONE;
        yield Stream.of(new Remedy(command, harm, Set.of(), Set.of(), sign));
      }
    };
  }

  private static boolean returnsWithSite(NodeId node, ConsoleState state) {
    return state.cluster().node(node).status() == NodeStatus.KILLED
        && state
            .system()
            .siteOf(node)
            .filter(site -> site.status() == Site.Status.LOST)
            .isPresent();
  }

  /** The other switches only make the service worse. */
  private static boolean refusesUsualRequests(Command release, ConsoleState state) {
    return release instanceof ForceSwitch c
        ? (c.name() == DegradeSwitch.READ_ONLY || c.name() == DegradeSwitch.SHED_NORMAL)
            && state
                .degradation()
                .switchOf(c.name())
                .filter(it -> it.position() == SwitchPosition.FORCED_ON)
                .isPresent()
        : state.degradation().isDegraded();
  }

  private static Remedy toRun(Command command, NodeId node, Text evidence) {
    return new Remedy(command, Harm.STOPS_NODES, Set.of(node), Set.of(), evidence);
  }

  private static Stream<Remedy> ofFaults(ConsoleState state) {
    if (state.faults().isEmpty()) {
      Text sign = Text.of(PlanMsg.SIGN_CUT, LinkFormatter.of(state.cutLinks()));
      return Stream.of(
          new Remedy(new HealAll(""), Harm.DISTURBS_LINKS, Set.of(), state.cutLinks(), sign));
    }
    return state.faults().stream()
        .filter(fault -> !endsWithStartOrRepair(fault, state))
        .map(fault -> of(fault, state));
  }

  private static boolean endsWithStartOrRepair(InjectedFault fault, ConsoleState state) {
    return switch (fault.kind()) {
      case WIPED_DISK -> true;
      case KILL ->
          !fault.targets().isEmpty() && !(state.commandOf(fault).orElse(null) instanceof LoseHost);
      default -> false;
    };
  }

  private static Remedy of(InjectedFault fault, ConsoleState state) {
    CommandKind undo = Faults.describeActive(fault.kind()).undo();
    Command end =
        undo == null
            ? new RevertFault(fault.id())
            : undo.createUsual(fault.targets().getFirst(), 0);
    Harm harm = fault.harm();
    boolean isOnNodes = harm == Harm.STOPS_NODES || harm == Harm.DISTURBS_NODES;
    return new Remedy(
        end,
        harm,
        isOnNodes ? Set.copyOf(fault.targets()) : Set.of(),
        harm == Harm.DISTURBS_LINKS ? linksOf(fault, state) : Set.of(),
        describe(fault, state));
  }

  /** Without its command, which leaves the log in a long run, any link of a target may be meant. */
  private static Set<Link> linksOf(InjectedFault fault, ConsoleState state) {
    Set<NodeId> members = state.members().all();
    return state
        .commandOf(fault)
        .map(command ->
            command instanceof NemesisCommand.CutSite c
                ? state.cluster().sites().linksOutOf(c.site())
                : command.affectedLinks(members))
        .orElseGet(
            () -> LinkShapes.between(fault.targets(), Sets.union(members, Set.of(NodeId.CLIENT))));
  }

  private static Text describe(InjectedFault fault, ConsoleState state) {
    if (state.commandOf(fault).orElse(null) instanceof PartitionNodes c) {
      return Text.of(PlanMsg.SIGN_PARTITION, Wording.of(c.groupA()), Wording.of(c.groupB()));
    }
    return switch (fault.kind()) {
      case ISOLATE -> Text.of(PlanMsg.SIGN_ISOLATED, fault.targets().getFirst());
      case FREEZE -> Text.of(PlanMsg.SIGN_SILENT, fault.targets().getFirst());
      default -> Text.of(PlanMsg.SIGN_FAULT, FaultKindNames.noun(fault.kind(), fault.targets()));
    };
  }

  /** Whether the cause acts on this node, or on one of its links. */
  boolean affects(NodeId node) {
    return nodes.contains(node)
        || links.stream().anyMatch(link -> link.from().equals(node) || link.to().equals(node));
  }

  /** A switch is written to the log, so the clients must reach a leader first. */
  boolean writes() {
    return command instanceof SwitchCommand;
  }

  /** A node is not started into a fault that may end it again. */
  boolean needs(Remedy other) {
    if (writes()) {
      return !other.writes();
    }
    boolean awaitsSite =
        command instanceof OperatorCommand.StartNode && other.command instanceof RevertFault;
    return harm == Harm.STOPS_NODES
        && (other.harm == Harm.DISTURBS_NODES || awaitsSite)
        && !Collections.disjoint(nodes, other.nodes);
  }
}
