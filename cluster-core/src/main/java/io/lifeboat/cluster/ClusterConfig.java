package io.lifeboat.cluster;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.Strategy;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a cluster.
 *
 * @param size 1 to 9 nodes
 * @param electionTimeoutMs Raft's election timeout (§5.2); the engine waits for a random time
 *     between one and two of them
 * @param heartbeatMs the leader's heartbeat interval; less than half the election timeout
 * @param dataDirectory the directory for the nodes' files, or null for a temporary directory that
 *     is removed at the end
 * @param flushOnCommit true when an acknowledged write must be on disk, false when it may be in the
 *     operating system's memory
 * @param segmentKb size of a log segment in KiB, 64 to 65,536; only whole segments can be compacted
 * @param seed for all random choices; in real time, not for the engine's own timers
 * @param tolerance the tolerance level at the start; it does not change the number of nodes
 * @param strategies the strategies that are enabled; those of the tolerance level unless set
 *     differently
 * @param policy the degradation policy until another one is activated; null for the built-in one
 */
public record ClusterConfig(
    int size,
    int electionTimeoutMs,
    int heartbeatMs,
    @Nullable Path dataDirectory,
    boolean flushOnCommit,
    int segmentKb,
    long seed,
    WorkloadSettings workload,
    ToleranceLevel tolerance,
    Set<Strategy> strategies,
    @Nullable PolicySource policy,
    EngineKind engine,
    Hosting hosting,
    Access access,
    TimeMode time,
    SystemDescription system) {

  public static final int DEFAULT_SIZE = 5;
  public static final int DEFAULT_ELECTION_TIMEOUT_MS = 500;
  public static final int DEFAULT_HEARTBEAT_MS = 100;
  public static final int DEFAULT_SEGMENT_KB = 256;

  // The values that users may choose, in options and in files.
  public static final int MAX_SIZE = NodeId.MAX_NUMBER;
  public static final int MIN_ELECTION_TIMEOUT_MS = 100;
  public static final int MAX_ELECTION_TIMEOUT_MS = 60_000;
  public static final int MIN_HEARTBEAT_MS = 10;
  public static final int MIN_SEGMENT_KB = 64;
  public static final int MAX_SEGMENT_KB = 65_536;

  /** Gives the heartbeat interval when only the election timeout is chosen. */
  public static final int HEARTBEATS_PER_TIMEOUT = 5;

  public ClusterConfig {
    strategies = ImmutableSet.copyOf(strategies);
    require(size >= 1 && size <= MAX_SIZE, "nodes must be from 1 to 9, not " + size);
    require(
        system.sites().isEmpty() || system.size() == size,
        "the system has " + system.size() + " nodes, not " + size);
    require(
        electionTimeoutMs >= MIN_ELECTION_TIMEOUT_MS
            && electionTimeoutMs <= MAX_ELECTION_TIMEOUT_MS,
        "electionTimeoutMs must be from 100 to 60000, not " + electionTimeoutMs);
    require(
        heartbeatMs >= MIN_HEARTBEAT_MS && heartbeatMs * 2 <= electionTimeoutMs,
        "heartbeatMs must be from 10 to half the election timeout, not " + heartbeatMs);
    require(
        segmentKb >= MIN_SEGMENT_KB && segmentKb <= MAX_SEGMENT_KB,
        "segmentKb must be from 64 to 65536, not " + segmentKb);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  public static ClusterConfig defaults(long seed) {
    return new ClusterConfig(
        DEFAULT_SIZE,
        DEFAULT_ELECTION_TIMEOUT_MS,
        DEFAULT_HEARTBEAT_MS,
        null,
        false,
        DEFAULT_SEGMENT_KB,
        seed,
        WorkloadSettings.DEFAULT,
        ToleranceLevel.LOW,
        ToleranceLevel.LOW.strategies(),
        null,
        EngineKind.ATOMIX,
        Hosting.THREADS,
        Access.FULL,
        TimeMode.REAL,
        SystemDescription.NONE);
  }

  public ClusterConfig withSize(int nodes) {
    return with(draft -> draft.size = nodes);
  }

  public ClusterConfig withTimeouts(int electionMs, int heartbeat) {
    return with(draft -> {
      draft.electionTimeoutMs = electionMs;
      draft.heartbeatMs = heartbeat;
    });
  }

  public ClusterConfig withDataDirectory(@Nullable Path directory) {
    return with(draft -> draft.dataDirectory = directory);
  }

  public ClusterConfig withFlushOnCommit(boolean flush) {
    return with(draft -> draft.flushOnCommit = flush);
  }

  public ClusterConfig withSegmentKb(int kb) {
    return with(draft -> draft.segmentKb = kb);
  }

  public ClusterConfig withWorkload(WorkloadSettings settings) {
    return with(draft -> draft.workload = settings);
  }

  /** Returns a copy with the strategies of the level. The number of nodes stays as it is. */
  public ClusterConfig withTolerance(ToleranceLevel level) {
    return with(draft -> {
      draft.tolerance = level;
      draft.strategies = level.strategies();
    });
  }

  /** Returns a copy that overrides the strategies of the tolerance level. */
  public ClusterConfig withStrategies(Set<Strategy> armed) {
    return with(draft -> draft.strategies = armed);
  }

  public ClusterConfig withPolicy(@Nullable PolicySource source) {
    return with(draft -> draft.policy = source);
  }

  public ClusterConfig withAlgorithm(Algorithm other) {
    return withEngine(EngineKind.of(other));
  }

  public Algorithm algorithm() {
    return engine.algorithm();
  }

  public ClusterConfig withEngine(EngineKind other) {
    return with(draft -> draft.engine = other);
  }

  public ClusterConfig withHosting(Hosting other) {
    return with(draft -> draft.hosting = other);
  }

  public ClusterConfig withAccess(Access other) {
    return with(draft -> draft.access = other);
  }

  public ClusterConfig withTime(TimeMode other) {
    return with(draft -> draft.time = other);
  }

  /** Returns a copy with this system and, if it has sites, their number of nodes. */
  public ClusterConfig withSystem(SystemDescription other) {
    return with(draft -> {
      draft.system = other;
      draft.size = other.sites().isEmpty() ? size : other.size();
    });
  }

  /** The election timeout for a system that chooses none. */
  public static int electionTimeoutMsFor(SystemDescription system) {
    return Math.max(
        DEFAULT_ELECTION_TIMEOUT_MS,
        SystemDescription.ROUND_TRIPS_PER_TIMEOUT * system.longestRoundTripMs());
  }

  /** The heartbeat interval that goes with {@link #electionTimeoutMsFor}. */
  public static int heartbeatMsFor(SystemDescription system) {
    return Math.max(DEFAULT_HEARTBEAT_MS, system.longestRoundTripMs());
  }

  private ClusterConfig with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return draft.toConfig();
  }

  /** A mutable copy of the fields, used to build a modified configuration. */
  private static final class Draft {
    private int size;
    private int electionTimeoutMs;
    private int heartbeatMs;
    private @Nullable Path dataDirectory;
    private boolean flushOnCommit;
    private int segmentKb;
    private final long seed;
    private WorkloadSettings workload;
    private ToleranceLevel tolerance;
    private Set<Strategy> strategies;
    private @Nullable PolicySource policy;
    private EngineKind engine;
    private Hosting hosting;
    private Access access;
    private TimeMode time;
    private SystemDescription system;

    Draft(ClusterConfig of) {
      size = of.size;
      electionTimeoutMs = of.electionTimeoutMs;
      heartbeatMs = of.heartbeatMs;
      dataDirectory = of.dataDirectory;
      flushOnCommit = of.flushOnCommit;
      segmentKb = of.segmentKb;
      seed = of.seed;
      workload = of.workload;
      tolerance = of.tolerance;
      strategies = of.strategies;
      policy = of.policy;
      engine = of.engine;
      hosting = of.hosting;
      access = of.access;
      time = of.time;
      system = of.system;
    }

    ClusterConfig toConfig() {
      return new ClusterConfig(
          size,
          electionTimeoutMs,
          heartbeatMs,
          dataDirectory,
          flushOnCommit,
          segmentKb,
          seed,
          workload,
          tolerance,
          strategies,
          policy,
          engine,
          hosting,
          access,
          time,
          system);
    }
  }

  /** n1, n2, … in order. */
  public List<NodeId> nodes() {
    return IntStream.rangeClosed(1, size).mapToObj(NodeId::of).toList();
  }
}
