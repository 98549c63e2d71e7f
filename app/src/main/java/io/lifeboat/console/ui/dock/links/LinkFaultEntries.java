package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Finds the active faults that must be reverted to heal a link. */
final class LinkFaultEntries {
  private LinkFaultEntries() {}

  /** The faults that affect any of these directions, in ledger order. */
  public static List<InjectedFault> faultsAffecting(Collection<Link> links, ConsoleState state) {
    return state.faults().stream()
        .filter(fault -> fault.phase().isActive())
        .filter(fault -> links.stream().anyMatch(link -> affects(fault, link, state)))
        .toList();
  }

  private static boolean affects(InjectedFault fault, Link link, ConsoleState state) {
    boolean isReported =
        state.links().link(link.from(), link.to()).disturbances().stream()
            .anyMatch(disturbance -> disturbance.fault().equals(fault.id()));
    Set<NodeId> members = state.members().all();
    return isReported
        || state
            .commandOf(fault)
            .filter(command -> command.affectedLinks(members).contains(link))
            .isPresent();
  }
}
