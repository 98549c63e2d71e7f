package io.lifeboat.console.application.training.instructor;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A checkpoint: the files of every node when all were stopped, and the configuration of the
 * cluster. It contains damage on disk, but no active faults.
 *
 * @param version the version of this description, {@value #VERSION}
 * @param id the name of its folder
 * @param name the name that the instructor chose
 * @param takenAt the time, such as "2026-11-23T17:02:00Z"
 * @param size the configured number of nodes
 * @param running the nodes that ran when it was saved
 * @param term the highest term that a node had reported
 * @param commitIndex the highest commit index that a node had reported
 * @param files each file with its path below the data directory, with slashes on every system
 */
public record ClusterCheckpoint(
    int version,
    String id,
    String name,
    String takenAt,
    int size,
    List<NodeId> running,
    long term,
    long commitIndex,
    int electionTimeoutMs,
    int heartbeatMs,
    boolean flushOnCommit,
    int segmentKb,
    ToleranceLevel tolerance,
    WorkloadSettings workload,
    Map<String, CopiedFile> files) {
  /** The only version so far. */
  public static final int VERSION = 1;

  /** The default of earlier versions. With it, restarts would get slower for hours. */
  private static final int FORMER_SEGMENT_KB = 32 * 1024;

  public ClusterCheckpoint {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(name, "name");
    Instant.parse(Objects.requireNonNull(takenAt, "takenAt"));
    Objects.requireNonNull(tolerance, "tolerance");
    Objects.requireNonNull(workload, "workload");
    running = List.copyOf(running);
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
  }

  /**
   * A copied file.
   *
   * @param sha256 the hash of its content, in hexadecimal
   */
  public record CopiedFile(long bytes, String sha256) {}

  /** The configuration of a cluster with these files and the same load. */
  public ClusterConfig config(long seed) {
    return ClusterConfig.defaults(seed)
        .withSize(size)
        .withTimeouts(electionTimeoutMs, heartbeatMs)
        .withFlushOnCommit(flushOnCommit)
        .withSegmentKb(
            segmentKb == FORMER_SEGMENT_KB ? ClusterConfig.DEFAULT_SEGMENT_KB : segmentKb)
        .withTolerance(tolerance)
        .withEngine(Engine.thatWrote(files.keySet()).kind())
        .withWorkload(workload);
  }

  /** The nodes of the current cluster that did not run when it was saved. */
  public List<NodeId> stoppedNodes(List<NodeId> nodes) {
    List<NodeId> stopped = new ArrayList<>(nodes);
    stopped.removeAll(running);
    return stopped;
  }
}
