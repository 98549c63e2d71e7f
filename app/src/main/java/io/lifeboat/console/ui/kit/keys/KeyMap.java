package io.lifeboat.console.ui.kit.keys;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.RejoinNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.OperatorCommand.TransferLeadership;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maps single keys to commands. Keys inject faults only if single-key faults are enabled. */
final class KeyMap {
  private KeyMap() {}

  /** The node that a digit selects. */
  static Optional<NodeId> node(String character, ConsoleState state) {
    if (character.length() != 1 || character.charAt(0) < '1' || character.charAt(0) > '9') {
      return Optional.empty();
    }
    NodeId wanted = NodeId.of(character.charAt(0) - '0');
    return state.node(wanted).map(ObservedNode::node);
  }

  /** The window command bound to a character, if any. */
  static Optional<ShellCommand> command(String character) {
    return switch (character) {
      case " ", "." -> Optional.of(ShellCommand.PAUSE);
      case "g", "G" -> Optional.of(ShellCommand.STEP);
      case "z", "Z" -> Optional.of(ShellCommand.LOOK_BACK);
      case "n", "N" -> Optional.of(ShellCommand.NEXT);
      case "p", "P" -> Optional.of(ShellCommand.PREVIOUS);
      case "a", "A" -> Optional.of(ShellCommand.ACKNOWLEDGE);
      case "c", "C" -> Optional.of(ShellCommand.WRITE);
      case "l", "L" -> Optional.of(ShellCommand.LASER);
      case "v", "V" -> Optional.of(ShellCommand.AUDIENCE);
      case "r", "R" -> Optional.of(ShellCommand.REPLAY_SLOWLY);
      case "m", "M" -> Optional.of(ShellCommand.SPEAKER_VIEW);
      case "f", "F" -> Optional.of(ShellCommand.SWAP_SCREENS);
      case "e", "E" -> Optional.of(ShellCommand.EDIT_TALK);
      case "/" -> Optional.of(ShellCommand.FILTER);
      case "?" -> Optional.of(ShellCommand.HELP);
      default -> Optional.empty();
    };
  }

  /** The action that a key performs on the selected node while single-key faults are on. */
  static Optional<Command> fault(
      String character, ConsoleState state, @Nullable NodeId selected, long durationMs) {
    Optional<ObservedNode> node = selected == null ? Optional.empty() : state.node(selected);
    return switch (character) {
      case "k", "K" -> node.map(n -> killOrRestart(n, durationMs));
      case "i", "I" -> node.map(n -> isolateOrRejoin(n, state, durationMs));
      case "t", "T" -> node.map(n -> new TransferLeadership(n.node()));
      default -> Optional.empty();
    };
  }

  private static Command killOrRestart(ObservedNode node, long durationMs) {
    boolean ended =
        node.status() == NodeStatus.KILLED
            || node.status() == NodeStatus.STOPPED
            || node.status() == NodeStatus.NEW;
    return ended ? new StartNode(node.node()) : new KillNode(node.node(), durationMs);
  }

  private static Command isolateOrRejoin(ObservedNode node, ConsoleState state, long durationMs) {
    return state.isIsolated(node)
        ? new RejoinNode(node.node())
        : new IsolateNode(node.node(), durationMs);
  }
}
