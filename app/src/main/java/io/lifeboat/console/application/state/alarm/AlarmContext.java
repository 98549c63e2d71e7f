package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of the console's state on which the conditions of alarms depend.
 *
 * @param isLed whether a node leads the highest term and reaches a majority
 * @param leader that node, or null, also while all nodes are stopped on purpose
 * @param available members that run and can work together
 * @param margin how many more may fail; negative when the quorum is lost
 * @param unservedSinceMicros when client requests stopped being acknowledged, or null
 * @param down members whose processes have ended
 * @param cut the links that are cut, including the client's
 * @param broken properties that are known to be violated; they stay in the list
 * @param damage the known damage
 * @param degradation the known degradation
 * @param fullDisks disks without space for a node's log
 * @param slowDisks running nodes that report slow writes
 * @param isOutOfSpace whether the engine refuses writes for lack of space
 * @param storeAlarms the other conditions that it reports
 * @param silent those of {@code down} that may run, but do not answer
 * @param failing null while clients get their answers
 * @param symptomsOnly whether alarms that name a cause are left out
 */
public record AlarmContext(
    Phase phase,
    int electionTimeoutMs,
    int heartbeatMs,
    boolean isLed,
    @Nullable NodeId leader,
    int members,
    int available,
    int margin,
    @Nullable Long unservedSinceMicros,
    List<Replica> replicas,
    Set<NodeId> down,
    Set<Link> cut,
    List<ViolatedProperty> broken,
    DamageConditions damage,
    DegradationConditions degradation,
    Set<AlarmSubject.Disk> fullDisks,
    Set<NodeId> slowDisks,
    boolean isOutOfSpace,
    List<Fact.StoreAlarm> storeAlarms,
    Fact.Certificates certificates,
    Set<NodeId> silent,
    @Nullable FailingRequests failing,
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
    down = NodeSet.copyOf(down);
    cut = Set.copyOf(cut);
    broken = List.copyOf(broken);
    fullDisks = Set.copyOf(fullDisks);
  }
}
