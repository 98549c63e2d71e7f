package io.lifeboat.console.application.state.alarm;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of the console's state on which the conditions of alarms depend.
 *
 * @param cut the links that are cut, including the client's
 * @param broken properties that are known to be violated; they stay in the list
 * @param symptomsOnly whether alarms that name a cause are left out
 */
public record AlarmContext(
    Phase phase,
    Timing timing,
    Service service,
    Voters voters,
    List<Replica> replicas,
    Set<Link> cut,
    List<ViolatedProperty> broken,
    DamageConditions damage,
    DegradationConditions degradation,
    List<Condition> conditions,
    boolean symptomsOnly) {

  /** The phases of a run. */
  public enum Phase {
    /** There are no facts yet. */
    BLANK,
    /** No leader has been ready yet. */
    STARTING,
    RUNNING,
    /** The run has ended, so its conditions can no longer change. */
    OVER
  }

  /**
   * The protocol's timers and the distances between sites, which scale the delays and thresholds of
   * alarms.
   */
  public record Timing(int electionTimeoutMs, int heartbeatMs, SystemDescription system) {}

  /**
   * Who leads, and whether clients are served.
   *
   * @param isLed whether a node leads the highest term and reaches a majority
   * @param leader that node, or null, also while all nodes are stopped on purpose
   * @param unservedSinceMicros when client requests stopped being acknowledged, or null
   * @param failing null while clients get their answers
   */
  public record Service(
      boolean isLed,
      @Nullable NodeId leader,
      @Nullable Long unservedSinceMicros,
      @Nullable FailingRequests failing) {}

  /**
   * The members that count for the quorum.
   *
   * @param available how many run and can work together
   * @param margin how many of them the quorum does not need; negative when it is lost
   * @param reserve the same without the slow ones; it only matters while one is down
   * @param down those whose processes have ended
   * @param silent those of {@code down} that may run, but do not answer
   */
  public record Voters(
      int count, int available, int margin, int reserve, Set<NodeId> down, Set<NodeId> silent) {
    public Voters {
      down = NodeSet.copyOf(down);
    }
  }

  /**
   * One node.
   *
   * @param runs whether it takes part in Raft: its process is neither stopped nor frozen
   */
  public record Replica(NodeId node, boolean runs, boolean staleLeader) {}

  /**
   * A violated property.
   *
   * @param name the stable name, such as "election-safety"
   * @param label the display name
   * @param evidence one sentence that describes the observation
   */
  public record ViolatedProperty(String name, Text label, @Nullable Text evidence) {}

  public AlarmContext {
    replicas = List.copyOf(replicas);
    cut = ImmutableSet.copyOf(cut);
    broken = List.copyOf(broken);
    conditions = List.copyOf(conditions);
  }
}
