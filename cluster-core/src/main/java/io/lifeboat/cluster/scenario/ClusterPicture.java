package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.CommittedLog;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes run, lead or are isolated, according to the facts. Roles in scenario files are
 * resolved with it.
 */
public final class ClusterPicture {
  private final Map<String, List<NodeId>> isolations = new HashMap<>();
  private final Map<NodeId, Long> lastIndices = new HashMap<>();
  private final Map<NodeId, Fact.LogShape> logs = new HashMap<>();
  private final SequencedSet<NodeId> candidates = new LinkedHashSet<>();
  private final InFlightCommands commands = new InFlightCommands();
  private CommittedLog committed = CommittedLog.NONE;
  private ClusterState state = ClusterState.BLANK;

  public void accept(FactRecord record) {
    commands.accept(record);
    state = state.next(record.fact(), record.atMicros());
    committed = committed.next(record.fact());
    switch (record.fact()) {
      case Fact.RoleChanged f when f.role() == Role.CANDIDATE -> candidates.addFirst(f.node());
      case Fact.RoleChanged f -> candidates.remove(f.node());
      case Fact.NodeStarting f -> candidates.remove(f.node());
      case Fact.NodeRemoved removed -> forgetLog(removed.node());
      case Fact.NodeLevels levels -> lastIndices.put(levels.node(), levels.lastLogIndex());
      case Fact.LogShape log -> logs.put(log.node(), log);
      case Fact.FaultChanged wipe
          when wipe.fault() == FaultKind.WIPED_DISK && wipe.phase().isActive() ->
          wipe.targets().forEach(this::forgetLog);
      case Fact.FaultChanged fault -> {
        if (fault.fault() == FaultKind.ISOLATE && fault.phase().isActive()) {
          isolations.put(fault.id(), fault.targets());
        } else {
          isolations.remove(fault.id());
        }
      }
      default -> {
        // Other facts change neither logs nor isolations.
      }
    }
  }

  private void forgetLog(NodeId node) {
    lastIndices.remove(node);
    logs.remove(node);
  }

  /** A command was submitted. Its facts may come a moment later. */
  public void submitted(CommandId id, Command command) {
    commands.onSubmitted(id, command);
  }

  ClusterState state() {
    return state;
  }

  InFlightCommands commands() {
    return commands;
  }

  /** The running and ready leader of the highest term, or null. */
  public @Nullable NodeId leader() {
    NodeId elected = state.claimant();
    return elected != null
            && state.isReady(elected)
            && state.effectiveStatus(elected) == NodeStatus.RUNNING
        ? elected
        : null;
  }

  public List<NodeId> with(NodeStatus status) {
    return state.presentNodes().stream()
        .filter(node -> state.effectiveStatus(node) == status)
        .toList();
  }

  /** The members that are not quarantined, the one that would lose least first. */
  List<NodeId> survivors() {
    return state.presentNodes().stream()
        .filter(node -> state.effectiveStatus(node) != NodeStatus.QUARANTINED)
        .sorted(
            Comparator.<NodeId>comparingLong(this::validIndex)
                .thenComparing(node -> state.effectiveStatus(node) == NodeStatus.RUNNING)
                .reversed())
        .toList();
  }

  private long validIndex(NodeId node) {
    Fact.LogShape log = logs.get(node);
    long last = lastIndices.getOrDefault(node, 0L);
    return log == null ? last : committed.validIndex(log.runs(), log.snapshotIndex(), last);
  }

  /** The latest first. */
  List<NodeId> candidates() {
    return List.copyOf(candidates);
  }

  List<NodeId> isolated() {
    return isolations.values().stream().flatMap(List::stream).distinct().sorted().toList();
  }

  public List<NodeId> members() {
    return List.copyOf(state.presentNodes());
  }
}
