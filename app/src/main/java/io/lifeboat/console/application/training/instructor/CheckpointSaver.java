package io.lifeboat.console.application.training.instructor;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.LogbookCommand.Housekeeping;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Saves a checkpoint of a running cluster. It stops the load and all nodes gracefully, copies the
 * files, and restarts everything that was running. Files of running nodes change while they are
 * read, so a copy would be inconsistent. Its commands are recorded as those of a script, because
 * the instructor injected no fault.
 *
 * @param data the data directory of the cluster
 */
record CheckpointSaver(
    Cluster cluster, Path data, CheckpointStore checkpoints, InstantSource clock) {
  private static final long LIMIT_MS = 30_000;
  private static final long AGAIN_MS = 300;
  private static final long LOOK_MS = 50;

  /** Thrown when a checkpoint could not be saved. */
  static final class SaveFailedException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Text reason;

    SaveFailedException(Text reason) {
      super(reason.key().toString());
      this.reason = reason;
    }

    Text reason() {
      return reason;
    }
  }

  /**
   * Why a checkpoint of this cluster is not possible; null when it is.
   *
   * @param faults the number of active faults
   */
  static @Nullable Text refusalReason(ClusterReport report, int faults) {
    if (faults > 0) {
      return Text.of(InstructorMsg.TAKE_FAULTS, faults);
    }
    for (NodeReport node : report.nodes()) {
      if (node.status() == NodeStatus.FROZEN
          || node.status() == NodeStatus.STARTING
          || node.status() == NodeStatus.NEW) {
        return Text.of(InstructorMsg.TAKE_NODE, node.node());
      }
    }
    return null;
  }

  /**
   * The saved checkpoint.
   *
   * @param notRestarted why some nodes or the load could not be restarted, or null
   */
  record SaveResult(ClusterCheckpoint checkpoint, @Nullable String notRestarted) {}

  /**
   * Saves a checkpoint, which may take seconds. Blocks. The caller ensures that no other node is
   * started or stopped meanwhile.
   */
  SaveResult save(String name) throws SaveFailedException, IOException {
    checkpoints.requireSpace();
    ClusterReport before = cluster.report();
    Text obstacle = refusalReason(before, 0);
    if (obstacle != null) {
      throw new SaveFailedException(obstacle);
    }
    List<NodeId> running =
        before.nodes().stream()
            .filter(node -> node.status() == NodeStatus.RUNNING)
            .sorted(Comparator.comparing(node -> node.role() == Role.LEADER))
            .map(NodeReport::node)
            .toList();
    submitAll(List.of(new Housekeeping(true)));
    try {
      return saveAndRestart(name, before, running);
    } finally {
      submitAll(List.of(new Housekeeping(false)));
    }
  }

  private SaveResult saveAndRestart(String name, ClusterReport before, List<NodeId> running)
      throws SaveFailedException, IOException {
    ClusterCheckpoint taken;
    try {
      taken = stopAndCopy(name, before, running);
    } catch (SaveFailedException | IOException | RuntimeException e) {
      String also = restart(running, before);
      if (also != null) {
        e.addSuppressed(new IOException("not as before: " + also));
      }
      throw e;
    }
    return new SaveResult(taken, restart(running, before));
  }

  private ClusterCheckpoint stopAndCopy(String name, ClusterReport before, List<NodeId> running)
      throws SaveFailedException, IOException {
    if (before.workload().enabled()) {
      submitAll(List.of(new SetWorkload(before.workload().withEnabled(false))));
    }
    List<Outcome> stopped =
        submitAll(running.stream().map(n -> (Command) new StopNode(n)).toList());
    requireAllStopped(stopped);
    ClusterCheckpoint taken = checkpoints.save(data, createMetadata(name, before, running));
    try {
      requireAllStopped(List.of());
    } catch (SaveFailedException e) {
      checkpoints.delete(taken); // the file was written while it was read
      throw e;
    }
    return taken;
  }

  private void requireAllStopped(List<Outcome> outcomes) throws SaveFailedException {
    boolean up =
        cluster.report().nodes().stream()
            .anyMatch(n -> n.status().isUp() || n.status() == NodeStatus.FROZEN);
    for (Outcome each : outcomes) {
      if (each instanceof Outcome.Fail) {
        throw new SaveFailedException(
            Text.of(InstructorMsg.TAKE_REFUSED, Phrases.toText(each.explanation())));
      }
      if (up && each instanceof Outcome.Info) {
        throw new SaveFailedException(Text.of(InstructorMsg.TAKE_LATE));
      }
    }
    if (up) {
      throw new SaveFailedException(Text.of(InstructorMsg.TAKE_LATE));
    }
  }

  /** Restarts the nodes and the load. Returns a description of what failed. */
  private @Nullable String restart(List<NodeId> running, ClusterReport before) {
    String problem = null;
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LIMIT_MS);
    for (List<NodeId> down = downNodes(running); !down.isEmpty(); down = downNodes(running)) {
      List<Outcome> started =
          submitAll(down.stream().map(n -> (Command) new StartNode(n)).toList());
      problem =
          started.stream()
              .filter(each -> !(each instanceof Outcome.Ok))
              .map(Outcome::detail)
              .findFirst()
              .orElse(null);
      if (problem == null || System.nanoTime() > until) {
        break;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(AGAIN_MS));
    }
    // Client requests before the first leader would report the service as unavailable.
    while (!hasRecovered(before, cluster.report()) && System.nanoTime() < until) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
    }
    if (before.workload().enabled()) {
      Outcome load = submitAll(List.of(new SetWorkload(before.workload()))).getFirst();
      problem = problem == null && !(load instanceof Outcome.Ok) ? load.detail() : problem;
    }
    return problem;
  }

  /** Whether every node that ran is running again and, if there was a leader, has caught up. */
  static boolean hasRecovered(ClusterReport before, ClusterReport now) {
    boolean led = hasLeader(before);
    return (!led || hasLeader(now))
        && before.nodes().stream()
            .filter(was -> was.status() == NodeStatus.RUNNING)
            .allMatch(was -> now.nodes().stream().anyMatch(is -> isBack(was, is, led)));
  }

  private static boolean isBack(NodeReport was, NodeReport is, boolean led) {
    return is.node().equals(was.node())
        && is.status() == NodeStatus.RUNNING
        && (!led || (is.leader() != null && is.commitIndex() >= was.commitIndex()));
  }

  private static boolean hasLeader(ClusterReport report) {
    return report.nodes().stream().anyMatch(node -> node.role() == Role.LEADER);
  }

  private List<NodeId> downNodes(List<NodeId> running) {
    return cluster.report().nodes().stream()
        .filter(node -> running.contains(node.node()) && !node.status().isUp())
        .map(NodeReport::node)
        .toList();
  }

  /**
   * Starts all nodes together, because each waits for a majority. Returns when all starts have
   * ended.
   */
  private List<Outcome> submitAll(List<Command> commands) {
    List<CompletableFuture<Outcome>> asked = new ArrayList<>();
    for (Command each : commands) {
      asked.add(
          cluster
              .submit(each, Actor.SCRIPT)
              .outcome()
              .toCompletableFuture()
              .copy()
              .completeOnTimeout(
                  new Outcome.Info(Explanation.NO_ANSWER.of()), LIMIT_MS, TimeUnit.MILLISECONDS));
    }
    return asked.stream().map(CompletableFuture::join).toList();
  }

  private ClusterCheckpoint createMetadata(
      String name, ClusterReport before, List<NodeId> running) {
    ClusterConfig config = cluster.config();
    String takenAt = clock.instant().truncatedTo(ChronoUnit.MILLIS).toString();
    return new ClusterCheckpoint(
        ClusterCheckpoint.VERSION,
        CheckpointStore.id(takenAt),
        name,
        takenAt,
        config.size(),
        running.stream().sorted().toList(),
        before.nodes().stream().mapToLong(NodeReport::term).max().orElse(0),
        before.nodes().stream().mapToLong(NodeReport::commitIndex).max().orElse(0),
        config.electionTimeoutMs(),
        config.heartbeatMs(),
        config.flushOnCommit(),
        config.segmentKb(),
        config.tolerance(),
        before.workload(),
        java.util.Map.of());
  }
}
