package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.BridgeNodes;
import io.lifeboat.cluster.command.NemesisCommand.ChangeState;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.FlapLeader;
import io.lifeboat.cluster.command.NemesisCommand.FreezeNode;
import io.lifeboat.cluster.command.NemesisCommand.HoldMessages;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.SlowDisk;
import io.lifeboat.cluster.command.NemesisCommand.StarveHost;
import io.lifeboat.cluster.command.NemesisCommand.TearStore;
import io.lifeboat.cluster.command.NemesisCommand.WipeDisk;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** Draws faults that users combine. */
record FaultMixture(Random random) {

  /** One fault for this state, which the cluster may still refuse. It may take several commands. */
  List<Command> draw(ConsoleState state) {
    List<NodeId> nodes = shuffleVoters(state);
    NodeId node = nodes.getFirst();
    Set<Link> link = Set.of(new Link(node, nodes.getLast()));
    int half = nodes.size() / 2;
    if (state.run().algorithm() == Algorithm.RAFT && random.nextInt(25) == 0) {
      return nodes.stream().limit(half + 1).<Command>map(each -> new WipeDisk(each, true)).toList();
    }
    return List.of(
        switch (random.nextInt(27)) {
          case 0, 1, 2, 3 -> new KillNode(node, 0);
          case 4 -> new StopNode(node);
          case 5, 6 -> new FreezeNode(node, 0);
          case 7, 8 -> new IsolateNode(node, 0);
          case 9, 10 ->
              new PartitionNodes(
                  Set.copyOf(nodes.subList(0, half)),
                  Set.copyOf(nodes.subList(half, nodes.size())),
                  0);
          case 11 -> new BridgeNodes(node, 0);
          case 12 -> new DisturbLinks(link, Set.of(), LinkEffect.CUT, 0);
          case 13 ->
              new DisturbLinks(
                  LinkShapes.between(Set.of(NodeId.CLIENT), Set.of(node)),
                  Set.of(),
                  LinkEffect.CUT,
                  0);
          case 14 -> new HoldMessages(link, Set.of(MessageKind.APPEND), 0);
          case 15, 16 ->
              state.run().engine().isExternal()
                  ? CommandType.of(NemesisCommand.CorruptStore.class).createUsual(node, 0)
                  : ChangeState.ofPrice(node, false);
          case 17 -> new DamageFiles(node, FileDamage.FLIP_BITS, 0, 1, false);
          case 18 -> new WipeDisk(node, false);
          case 19 -> new Overload(2, 0, RetryMode.EAGER, null);
          case 20 -> new FlapLeader(1_000, 0);
          case 21, 22 -> new SlowDisk(node, 6 << random.nextInt(9), 0);
          case 23 -> new StarveHost(node, 900, 0);
          case 24 ->
              new DisturbLinks(
                  LinkShapes.between(Set.of(node), Set.of(nodes.getLast())),
                  Set.of(),
                  LinkEffect.NONE.withDelay(100 << random.nextInt(4), 0, DelayShape.UNIFORM),
                  0);
          case 25 -> new TearStore(node, false);
          default ->
              new ForceSwitch(
                  DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON, "ada", "", null, false);
        });
  }

  NodeId drawNode(ConsoleState state) {
    return shuffleVoters(state).getFirst();
  }

  /** The leader is first more often than by chance. */
  private List<NodeId> shuffleVoters(ConsoleState state) {
    List<NodeId> nodes = new ArrayList<>(new TreeSet<>(state.members().voters()));
    Collections.shuffle(nodes, random);
    NodeId leader = state.service().leader();
    if (leader != null && random.nextInt(3) == 0 && nodes.remove(leader)) {
      nodes.addFirst(leader);
    }
    return nodes;
  }
}
