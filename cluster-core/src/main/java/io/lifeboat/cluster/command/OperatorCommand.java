package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands for the operation of a healthy cluster. */
public sealed interface OperatorCommand extends Command {
  @Override
  default AccessRole requiredRole() {
    return AccessRole.OPERATOR;
  }

  /** A backup name that stands for the newest backup in the cluster's folder. */
  String LATEST_BACKUP = "latest";

  /** Starts a node that is new, stopped or killed, with its existing files. */
  @JsonTypeName("start")
  record StartNode(NodeId node) implements OperatorCommand {}

  /**
   * Starts a member of an external engine with other flags, which replace those of its last such
   * start.
   *
   * @param flags as for that program's own command line
   */
  @JsonTypeName("start-with-flags")
  record StartWithFlags(NodeId node, List<String> flags) implements OperatorCommand {
    public StartWithFlags {
      flags = List.copyOf(flags);
    }
  }

  /** Stops a node gracefully. */
  @JsonTypeName("stop")
  record StopNode(NodeId node) implements OperatorCommand {}

  /** Asks the current leader to hand over to this node (Raft dissertation §3.10). */
  @JsonTypeName("transfer-leadership")
  record TransferLeadership(NodeId node) implements OperatorCommand {}

  /** Takes a snapshot of a node's state and drops the log entries that it covers (Raft §7). */
  @JsonTypeName("compact")
  record CompactLog(NodeId node) implements OperatorCommand {}

  /** Changes the load of the built-in client. */
  @JsonTypeName("workload")
  record SetWorkload(WorkloadSettings settings) implements OperatorCommand {}

  /**
   * Writes one key through the gateway.
   *
   * @param priority null for the normal one
   */
  @JsonTypeName("client-write")
  record ClientWrite(
      String key,
      String value,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RequestPriority priority)
      implements OperatorCommand {
    public ClientWrite {
      priority = unlessNormal(priority);
    }

    public ClientWrite(String key, String value) {
      this(key, value, null);
    }
  }

  /** Reads one key from a node's own replica, over the network. The value may be out of date. */
  @JsonTypeName("local-read")
  record LocalRead(NodeId node, String key) implements OperatorCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.VIEWER;
    }
  }

  /**
   * Reads one key through the gateway: linearizably, unless the gateway lets a replica answer.
   *
   * @param priority null for the normal one
   */
  @JsonTypeName("client-read")
  record ClientRead(
      String key, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RequestPriority priority)
      implements OperatorCommand {
    public ClientRead {
      priority = unlessNormal(priority);
    }

    @Override
    public AccessRole requiredRole() {
      return AccessRole.VIEWER;
    }
  }

  /** Deletes the keys that the load wrote in earlier runs. */
  @JsonTypeName("delete-old-load")
  record DeleteOldLoad() implements OperatorCommand {}

  /** Includes the first keys with this prefix in the fact {@code values-sampled}. It is no read. */
  @JsonTypeName("find-keys")
  record FindKeys(String prefix) implements OperatorCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.VIEWER;
    }
  }

  /** Stops a node gracefully and starts it again {@code pauseMs} after it has stopped. */
  @JsonTypeName("restart")
  record RestartNode(NodeId node, long pauseMs) implements OperatorCommand {}

  /**
   * Restarts all running nodes one after the other, the leader last. Each node must catch up before
   * the next one stops.
   */
  @JsonTypeName("rolling-restart")
  record RollingRestart(long pauseMs) implements OperatorCommand {}

  /**
   * Adds a new server: it joins as a learner, catches up and becomes a voter (Raft §6). One change
   * at a time.
   */
  @JsonTypeName("add-node")
  record AddNode(NodeId node, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String site)
      implements OperatorCommand {
    /** It joins in its own site if it has one, and otherwise in the one with the fewest members. */
    public AddNode(NodeId node) {
      this(node, null);
    }
  }

  /** Removes a server from the configuration and deletes its files. One change at a time. */
  @JsonTypeName("remove-node")
  record RemoveNode(NodeId node) implements OperatorCommand {}

  /** Adds {@code with}, and removes {@code node} as soon as the new one votes. */
  @JsonTypeName("replace-node")
  record ReplaceNode(
      NodeId node, NodeId with, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String site)
      implements OperatorCommand {
    /**
     * The new node joins in its own site if it is a spare, and otherwise in that of the old one.
     */
    public ReplaceNode(NodeId node, NodeId with) {
      this(node, with, null);
    }
  }

  /** Turns off the nodes of a site, even of one that does not answer, so that none returns. */
  @JsonTypeName("fence-site")
  record FenceSite(String site) implements OperatorCommand {}

  /**
   * The last resort without a quorum: this node becomes a cluster of one with its own log, and all
   * other members are retired. Acknowledged writes that it lacks are lost.
   */
  @JsonTypeName("recover-quorum")
  record RecoverQuorum(NodeId node) implements OperatorCommand {}

  /**
   * Reads entries of a node's log. They are reported as a fact {@code log-entries}.
   *
   * @param count at most 200 are read
   */
  @JsonTypeName("inspect-log")
  record InspectLog(NodeId node, long fromIndex, int count) implements OperatorCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.VIEWER;
    }
  }

  /** Scans the files of a node, whether it runs or not. */
  @JsonTypeName("scrub")
  record ScrubNode(NodeId node) implements OperatorCommand {}

  /** Compares the states of all running replicas at one index, and finds the keys that differ. */
  @JsonTypeName("compare-replicas")
  record CompareReplicas() implements OperatorCommand {}

  /**
   * Reads records of a node's journal as bytes, whether it runs or not. They are reported as a fact
   * {@code journal-records}.
   *
   * @param count 1 to 50
   */
  @JsonTypeName("inspect-records")
  record InspectRecords(NodeId node, long fromIndex, int count) implements OperatorCommand {
    @Override
    public AccessRole requiredRole() {
      return AccessRole.VIEWER;
    }
  }

  /** Removes a replica, deletes its files, and lets it join again as a learner. */
  @JsonTypeName("rebuild")
  record RebuildNode(NodeId node) implements OperatorCommand {}

  /**
   * Repairs damaged records of a stopped node with a peer's copies. This is refused where the
   * copies are not provably the same.
   */
  @JsonTypeName("repair-records")
  record RepairRecords(NodeId node) implements OperatorCommand {}

  /** Writes a backup of the state and verifies it. */
  @JsonTypeName("back-up")
  record BackUp() implements OperatorCommand {}

  /** Reads a backup again and compares every checksum. */
  @JsonTypeName("verify-backup")
  record VerifyBackup(String name) implements OperatorCommand {}

  /**
   * Restores the state of a backup.
   *
   * @param overwrite true if a cluster with data may be restored too
   */
  @JsonTypeName("restore-backup")
  record RestoreBackup(
      String name, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean overwrite)
      implements OperatorCommand {

    /** If not, the cluster must be empty. */
    public boolean replacesData() {
      return Boolean.TRUE.equals(overwrite) || name.equals(LATEST_BACKUP);
    }
  }

  /** Gives every node and the client a new key and certificate. It needs no quorum. */
  @JsonTypeName("renew-certificates")
  record RenewCertificates() implements OperatorCommand {}

  /** Starts two workers, which elect an active one with a record in the cluster. */
  @JsonTypeName("start-workers")
  record StartWorkers(long leaseMs, long renewDeadlineMs, long retryMs) implements OperatorCommand {
    @Override
    public Arguments shown() {
      return Arguments.of(times());
    }

    public LeaseTimes times() {
      return new LeaseTimes(leaseMs, renewDeadlineMs, retryMs);
    }

    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  /** Removes the workers, or forgets the user's own program, and empties the ledger. */
  @JsonTypeName("remove-workers")
  record RemoveWorkers() implements OperatorCommand {
    /** It would end a drill's problem without solving it. */
    @Override
    public AccessRole requiredRole() {
      return AccessRole.INSTRUCTOR;
    }
  }

  /** Changes the workers' times from their next attempts on. */
  @JsonTypeName("set-lease")
  record SetLease(long leaseMs, long renewDeadlineMs, long retryMs) implements OperatorCommand {
    @Override
    public Arguments shown() {
      return Arguments.of(times());
    }

    public LeaseTimes times() {
      return new LeaseTimes(leaseMs, renewDeadlineMs, retryMs);
    }
  }

  /** Starts a worker that was killed. It begins as a standby. */
  @JsonTypeName("start-worker")
  record StartWorker(WorkerTarget worker) implements OperatorCommand {}

  /** Makes the next write of the lease take a token above all that the workers have had. */
  @JsonTypeName("raise-token")
  record RaiseToken() implements OperatorCommand {}

  /** Tells a drill that waits for the user's own program that it is running. */
  @JsonTypeName("confirm-program")
  record ConfirmProgram() implements OperatorCommand {}

  /** A normal request equals one of a version without priorities, also in its recording. */
  private static @Nullable RequestPriority unlessNormal(@Nullable RequestPriority priority) {
    return priority == RequestPriority.NORMAL ? null : priority;
  }
}
