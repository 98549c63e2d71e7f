package io.lifeboat.console.gui;

import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;

/** Overlapping faults and two elections within a minute, on five nodes or more. */
final class Turmoil {
  static final NodeId LAST_LEADER = NodeId.of(5);

  private Turmoil() {}

  static void play(ScriptedCluster cluster) {
    cluster.submit(new KillNode(NodeId.of(1), 0));
    cluster.calm(6);
    cluster.submit(new IsolateNode(NodeId.of(4), 0));
    cluster.calm(1);
    cluster.tell(new Fact.NodeFrozen(NodeId.of(3)));
    for (int i = 0; i < 8; i++) {
      cluster.tell(new Fact.MessageSent(NodeId.of(4), NodeId.of(2), MessageKind.POLL, 2));
      cluster.calm(1);
    }
    cluster.submit(new StartNode(NodeId.of(1)));
    cluster.tell(new Fact.NodeUnfrozen(NodeId.of(3)));
    cluster.calm(4);
    cluster.submit(new IsolateNode(NodeId.of(2), 0));
    cluster.tell(new Fact.ServiceUnavailable(80_000_000));
    cluster.tell(new Fact.RoleChanged(LAST_LEADER, Role.CANDIDATE, 3));
    cluster.tell(new Fact.MessageSent(LAST_LEADER, NodeId.of(1), MessageKind.VOTE, 3));
    cluster.pass(2_900);
    cluster.elect(LAST_LEADER);
    cluster.tell(new Fact.ServiceAvailable(2_900));
    cluster.calm(14);
  }
}
