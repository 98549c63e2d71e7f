package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The action of a step, before its nodes are chosen. */
public sealed interface StepAction {

  /** One command for each chosen node. */
  record OnNodes(Verb verb, Target target, long durationMs) implements StepAction {}

  /**
   * One command for each chosen node, for commands with more parameters than a node and a duration.
   */
  record OnEach(Target target, Function<NodeId, Command> command) implements StepAction {}

  /** Stops each chosen node and starts it again {@code pauseMs} later. */
  record Restart(Target target, long pauseMs) implements StepAction {}

  /** Cuts the links between two groups. */
  record Partition(Target groupA, Target groupB, long durationMs) implements StepAction {}

  /**
   * One command for the links from one group to the other, and for the opposite direction if {@code
   * both} is set.
   *
   * @param to null for every running node
   */
  record OnLinks(
      Target from, @Nullable Target to, boolean both, Function<Set<Link>, Command> command)
      implements StepAction {}

  /** One command for two nodes, or for a node and the client. */
  record OnPair(Target from, Target to, BiFunction<NodeId, NodeId, Command> command)
      implements StepAction {}

  /** Reverts the faults of an earlier step, given by its number from 1. */
  record Revert(int step) implements StepAction {}

  /** Waits until the cluster has recovered, as {@link Check.Recovers} requires at the end. */
  record AwaitRecovery(long limitMs) implements StepAction {}

  /** A command without a target. */
  record Fixed(Command command) implements StepAction {}

  /** The actions on a node. */
  enum Verb {
    KILL {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.KillNode(node, durationMs);
      }
    },
    FREEZE {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.FreezeNode(node, durationMs);
      }
    },
    ISOLATE {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.IsolateNode(node, durationMs);
      }
    },
    UNFREEZE {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.UnfreezeNode(node);
      }
    },
    REJOIN {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.RejoinNode(node);
      }
    },
    START {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new OperatorCommand.StartNode(node);
      }
    },
    STOP {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new OperatorCommand.StopNode(node);
      }
    },
    TRANSFER_LEADERSHIP {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new OperatorCommand.TransferLeadership(node);
      }
    },
    BRIDGE {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.BridgeNodes(node, durationMs);
      }
    },
    STEP_DOWN {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.StepDown(node);
      }
    },
    FORCE_ELECTION {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new NemesisCommand.ForceElection(node);
      }
    },
    REMOVE {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new OperatorCommand.RemoveNode(node);
      }
    },
    COMPACT {
      @Override
      public Command command(NodeId node, long durationMs) {
        return new OperatorCommand.CompactLog(node);
      }
    };

    public abstract Command command(NodeId node, long durationMs);
  }
}
