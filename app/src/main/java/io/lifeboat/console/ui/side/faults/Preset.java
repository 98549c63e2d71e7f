package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.TargetRole;
import io.lifeboat.console.application.command.RoleTargets;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.side.faults.FaultForm.Direction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Named fault patterns. A preset only fills in the form. */
public enum Preset {
  ISOLATE_LEADER(NemesisMsg.PRESET_ISOLATE_LEADER),
  LEADER_IN_MINORITY(NemesisMsg.PRESET_LEADER_IN_MINORITY),
  LEADER_IN_MAJORITY(NemesisMsg.PRESET_LEADER_IN_MAJORITY),
  BRIDGE(NemesisMsg.PRESET_BRIDGE),
  MAJORITIES_RING(NemesisMsg.PRESET_RING),
  LEADER_DEAF(NemesisMsg.PRESET_LEADER_DEAF),
  LEADER_MUTE(NemesisMsg.PRESET_LEADER_MUTE),
  SLOW_LEADER(NemesisMsg.PRESET_SLOW_LEADER),
  LEADER_WITHOUT_CLIENT(NemesisMsg.PRESET_LEADER_WITHOUT_CLIENT);

  private final NemesisMsg message;

  Preset(NemesisMsg message) {
    this.message = message;
  }

  public NemesisMsg message() {
    return message;
  }

  /** The form for this preset in the current cluster. Without a leader it uses n1. */
  public FaultForm form(ConsoleState state) {
    Set<NodeId> leader = Set.of(leader(state));
    return switch (this) {
      case ISOLATE_LEADER ->
          FaultForm.of(NemesisCommand.IsolateNode.class)
              .withTargets(TargetChoice.of(TargetRole.LEADER, 0));
      case LEADER_IN_MINORITY -> splitForm(state, voters(state).size() - quorum(state));
      case LEADER_IN_MAJORITY -> splitForm(state, quorum(state));
      // With the leader as the bridge, no message would use the cut links.
      case BRIDGE -> {
        NodeId bridge = RoleTargets.findHealthyFollower(state, leader(state)).orElse(leader(state));
        yield FaultForm.of(NemesisCommand.BridgeNodes.class)
            .withTargets(TargetChoice.named(Set.of(bridge)));
      }
      case MAJORITIES_RING -> FaultForm.of(NemesisCommand.MajoritiesRing.class);
      case LEADER_DEAF ->
          FaultForm.of(FaultType.CUT).withSides(leader, Set.of()).withDirection(Direction.BACK);
      case LEADER_MUTE ->
          FaultForm.of(FaultType.CUT).withSides(leader, Set.of()).withDirection(Direction.THERE);
      case SLOW_LEADER -> FaultForm.of(FaultType.DELAY).withSides(leader, Set.of());
      case LEADER_WITHOUT_CLIENT ->
          FaultForm.of(FaultType.CUT).withSides(leader, Set.of(NodeId.CLIENT));
    };
  }

  private static FaultForm splitForm(ConsoleState state, int withLeader) {
    NodeId leader = leader(state);
    List<NodeId> a = new ArrayList<>(List.of(leader));
    List<NodeId> b = new ArrayList<>();
    for (NodeId node : voters(state)) {
      if (!node.equals(leader)) {
        (a.size() < withLeader ? a : b).add(node);
      }
    }
    return FaultForm.of(NemesisCommand.PartitionNodes.class).withSides(a, b);
  }

  private static List<NodeId> voters(ConsoleState state) {
    return state.topology().voters().stream().sorted().toList();
  }

  private static int quorum(ConsoleState state) {
    return Quorum.of(voters(state).size());
  }

  private static NodeId leader(ConsoleState state) {
    return Objects.requireNonNullElse(state.service().leader(), NodeId.of(1));
  }
}
