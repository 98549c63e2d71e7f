package io.lifeboat.console.application.training.drill.file;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The requirement of a task, which facts alone can verify. */
public sealed interface Standard {

  /** Whether meeting it counts for the time to full recovery. */
  default boolean isRecovery() {
    return this instanceof Restore
        || this instanceof NodesRunning
        || this instanceof Margin
        || this instanceof ReplicasAgree
        || this instanceof NothingBroken
        || this instanceof Members
        || this instanceof Voters
        || this instanceof Latency
        || (this instanceof Answered asks && !asks.duringFault())
        || this instanceof ValuesRight
        || this instanceof HasSpace
        || this instanceof Healthy
        || this instanceof KeyHas;
  }

  /** Whether it is about the clients while the fault lasts. */
  default boolean isMitigation() {
    return this instanceof Mitigate || (this instanceof Answered asks && asks.duringFault());
  }

  default boolean asksForCause() {
    return this instanceof Diagnose
        || (this instanceof KeyNames asks && asks.node() == KeyNames.Answer.FAULTY);
  }

  /** A requirement that must be met within a time limit. */
  sealed interface Timed extends Standard {
    /** How long it must hold before it counts as met. */
    default long heldMs() {
      return 0;
    }
  }

  /** A condition that must hold throughout the drill. */
  sealed interface Standing extends Standard {}

  /**
   * The trainee acknowledges one of these alarms.
   *
   * @param alarms empty for any alarm
   */
  record Acknowledge(Set<AlarmKind> alarms) implements Timed {
    public Acknowledge {
      alarms = ImmutableSet.copyOf(alarms);
    }

    public boolean matches(AlarmKind alarm) {
      return alarms.isEmpty() || alarms.contains(alarm);
    }
  }

  /**
   * The trainee gives the correct diagnosis with the right nodes.
   *
   * @param kind the malfunction; null for all of the drill
   */
  record Diagnose(@Nullable MalfunctionKind kind) implements Timed {}

  /**
   * The trainee successfully uses one of these commands.
   *
   * @param nodes one of which the command must target; empty for any
   */
  record Act(List<String> commands, Set<NodeId> nodes) implements Timed {
    public Act {
      commands = List.copyOf(commands);
      nodes = ImmutableSet.copyOf(nodes);
    }

    public boolean isMetBy(Command command) {
      return commands.contains(CommandNames.of(command))
          && (nodes.isEmpty() || !Collections.disjoint(nodes, CommandNames.targets(command)));
    }
  }

  /** The trainee reads this key and gets this value. */
  record ReadValue(String key, String value) implements Timed {}

  /** One of these service levels is in force. */
  record Level(Set<ServiceLevel> levels) implements Timed {
    public Level {
      levels = ImmutableSet.copyOf(levels);
    }
  }

  /** During an overload, the queue stays short and critical requests are answered. */
  record QueueShort(long heldMs) implements Timed {}

  /** The service is available for some time. */
  record Restore(long heldMs) implements Timed {}

  /**
   * After an action of the trainee, and before another team has mended the fault, clients get their
   * answers without stalls.
   *
   * @param mostMs the time within which 99 % must be answered; 0 for any
   */
  record Mitigate(long mostMs, long heldMs) implements Timed {}

  /** Every member runs and takes part for some time. */
  record NodesRunning(long heldMs) implements Timed {}

  /** At least this many more members may fail. */
  record Margin(int least, long heldMs) implements Timed {}

  /** All members were compared after the task was given, agree, and are undamaged. */
  record ReplicasAgree() implements Timed {}

  /** No injected fault or damage is left. */
  record NothingBroken(long heldMs) implements Timed {}

  /** An observed key has this value. */
  record KeyHas(String key, String value) implements Timed {}

  /**
   * The value of an observed key is the name of this node.
   *
   * @param once whether the name of another node fails the task
   */
  record KeyNames(String key, Answer node, boolean once) implements Timed {
    /** The node that is asked for. */
    public enum Answer {
      LEADER,
      /** One that a malfunction has hit. */
      FAULTY
    }
  }

  /**
   * Clients are served, and these nodes run, vote, know the leader and have equal hashes.
   *
   * @param without nodes that must not be members
   * @param from the cluster must have continued from one of these; empty if it need not
   * @param newIds whether the nodes that a malfunction has hit must have new IDs
   */
  record Members(
      Set<NodeId> nodes, Set<NodeId> without, Set<HistoryOrigin> from, boolean newIds, long heldMs)
      implements Timed {
    public Members {
      nodes = ImmutableSet.copyOf(nodes);
      without = ImmutableSet.copyOf(without);
      from = ImmutableSet.copyOf(from);
    }
  }

  /**
   * Clients are served, and the voters are as asked, whatever their names.
   *
   * @param count 0 for any number
   */
  record Voters(int count, Unwanted without, long heldMs) implements Timed {
    /** The nodes that must not vote. */
    public enum Unwanted {
      DOWN,
      /** Those that a malfunction has hit. */
      FAULTY
    }
  }

  /** Clients are served, and one of these nodes leads. */
  record Leader(Set<NodeId> nodes, long heldMs) implements Timed {
    public Leader {
      nodes = ImmutableSet.copyOf(nodes);
    }
  }

  /** Clients are served, and a node in their own site leads. */
  record LeaderNear(long heldMs) implements Timed {}

  /** 99 % of all requests are answered within this time. */
  record Latency(long mostMs, long heldMs) implements Timed {}

  /**
   * The share that each of these groups must get answered within {@code mostMs}.
   *
   * @param fresh whether only the leader's answers count
   */
  record Share(List<RequestGroup> groups, int leastPercent, long mostMs, boolean fresh) {
    public Share {
      groups = List.copyOf(groups);
    }
  }

  /**
   * Recent requests get this share.
   *
   * @param duringFault whether it is too late once the faults have ended
   * @param switchedBy who must be in control of the switches meanwhile; null for anyone
   */
  record Answered(Share share, boolean duringFault, @Nullable Control switchedBy, long heldMs)
      implements Timed {
    public enum Control {
      /** No switch is on by a policy's decision. */
      OPERATOR,
      /** A policy acts, and no switch or level is forced. */
      POLICY
    }
  }

  /** The requests from the first fault to the end get this share. */
  record KeepAnswering(Share share) implements Standing {}

  /** This share of the prepared keys never holds the result of a bad write. */
  record KeepValues(int leastPercent) implements Standing {}

  /** Clients are served, and no key holds the result of a bad write. */
  record ValuesRight(long heldMs) implements Timed {}

  /**
   * A worker's writes are accepted, and no stale ones are.
   *
   * @param fenced whether the ledger must be fencing
   */
  record WorkerActive(boolean fenced, long heldMs) implements Timed {}

  /** The workers' renewal deadline is at least this long, and their lease at most this long. */
  record LeaseFits(long leastDeadlineMs, long mostLeaseMs) implements Timed {}

  /** The ledger accepts at most this many stale writes. */
  record KeepLedger(long most) implements Standing {}

  /** The time without an active worker does not exceed this in total. */
  record KeepWorking(long mostMs) implements Standing {}

  /** The alarm NOSPACE is disarmed, and no file takes more than half its quota, for some time. */
  record HasSpace(long heldMs) implements Timed {}

  /** The cluster of an external engine is as good as at the start, and no member has a fault. */
  record Healthy(long heldMs) implements Timed {}

  /**
   * A planned change has been made to these members, and the cluster serves.
   *
   * @param nodes empty for all members
   * @param flag the flag of {@link Change#FLAG}, as in "--name=value"; otherwise empty
   */
  record Changed(Change change, Set<NodeId> nodes, String flag, long heldMs) implements Timed {
    public Changed {
      nodes = ImmutableSet.copyOf(nodes);
    }

    public boolean concerns(NodeId node) {
      return nodes.isEmpty() || nodes.contains(node);
    }
  }

  /** In a planned change, the leader is not taken away before the other members. */
  record LeaderLast() implements Standing {}

  /** In a planned change, no working member is taken away before a backup. */
  record BackupFirst() implements Standing {}

  /** The service is unavailable for no longer than this in total. */
  record KeepServing(long mostMs) implements Standing {}

  /** No acknowledged write was put at risk. */
  record KeepData() implements Standing {}
}
