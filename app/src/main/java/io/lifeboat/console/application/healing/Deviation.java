package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.SwitchCommand.ChooseLevel;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.ArrayList;
import java.util.List;

/**
 * One difference from a normally running cluster.
 *
 * @param what the affected node or switch; empty for the cluster
 * @param command the command that corrects it
 */
record Deviation(Kind kind, String what, Command command) {

  /**
   * The kinds of deviations, in the order in which they are corrected. A rebuild needs a quorum, so
   * nodes are started first.
   */
  enum Kind {
    SILENT,
    FAULTS,
    LOCK,
    CERTIFICATES,
    LEADER,
    DOWN,
    SWITCH,
    LEVEL,
    DAMAGE,
    DIFFERENCE,
    MISSING;

    boolean needsQuorum() {
      return compareTo(SWITCH) >= 0;
    }
  }

  /** Whether both concern the same thing. The command may differ in a name or a reason. */
  boolean isSame(Deviation other) {
    return kind == other.kind && what.equals(other.what);
  }

  /** All differences, in the order in which they are corrected. */
  static List<Deviation> of(ConsoleState state, String reason) {
    List<Deviation> all = new ArrayList<>();
    if (!state.run().deployment().certificates().refused().isEmpty()) {
      all.add(new Deviation(Kind.CERTIFICATES, "", new OperatorCommand.RenewCertificates()));
    }
    for (NodeId node : state.cluster().links().silent()) {
      all.add(new Deviation(Kind.SILENT, node.toString(), new HealAll(reason)));
    }
    if (!state.faults().isEmpty() || !state.cutLinks().isEmpty()) {
      all.add(new Deviation(Kind.FAULTS, "", new HealAll(reason)));
    }
    if (state.areFaultsLocked()) {
      all.add(new Deviation(Kind.LOCK, "", new RearmFaults()));
    }
    DamagedCopies.findSuccessors(state)
        .findFirst()
        .ifPresent(node ->
            all.add(new Deviation(Kind.LEADER, "", new OperatorCommand.TransferLeadership(node))));
    for (ObservedNode node : state.nodes()) {
      boolean down = node.status() == NodeStatus.KILLED || node.status() == NodeStatus.STOPPED;
      if (down
          && !DamagedCopies.needsRepair(node, state)
          && !state.members().isAdding(node.node())) {
        all.add(new Deviation(Kind.DOWN, node.node().toString(), new StartNode(node.node())));
      }
    }
    String by = OperatorName.current();
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      if (state.degradation().switchOf(degradeSwitch).filter(each -> each.isForced()).isPresent()) {
        Command release =
            new ForceSwitch(degradeSwitch, SwitchPosition.AUTO, by, reason, null, false);
        all.add(new Deviation(Kind.SWITCH, degradeSwitch.name(), release));
      }
    }
    LevelState level = state.degradation().level();
    if (level != null && level.chosen() != null) {
      all.add(new Deviation(Kind.LEVEL, "", new ChooseLevel(null, by, reason, null, false)));
    }
    for (NodeId node : DamagedCopies.inOrder(state)) {
      all.add(new Deviation(Kind.DAMAGE, node.toString(), new RebuildNode(node)));
    }
    // A comparison confirms the repairs, or finds the replica that still needs one.
    if (all.stream().noneMatch(each -> each.kind == Kind.DAMAGE)
        && (state.detection().difference() != null || state.hasDifferentDigests())) {
      all.add(new Deviation(Kind.DIFFERENCE, "", new OperatorCommand.CompareReplicas()));
    }
    for (NodeId node : MissingMembers.of(state)) {
      all.add(new Deviation(Kind.MISSING, node.toString(), new OperatorCommand.AddNode(node)));
    }
    return all;
  }
}
