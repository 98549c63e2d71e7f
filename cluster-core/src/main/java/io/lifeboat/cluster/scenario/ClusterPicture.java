package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.CommittedLog;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes run, lead or are isolated, according to the facts. Roles in scenario files are
 * resolved with it.
 */
public final class ClusterPicture {
  private final TreeMap<NodeId, NodeStatus> nodes = new TreeMap<>();
  private final Map<String, List<NodeId>> isolations = new HashMap<>();
  private final Map<NodeId, Long> lastIndices = new HashMap<>();
  private final Map<NodeId, Fact.LogShape> logs = new HashMap<>();
  private final InFlightCommands commands = new InFlightCommands();
  private CommittedLog committed = CommittedLog.NONE;
  private @Nullable NodeId elected;
  private long term;
  private boolean ready;

  public void accept(FactRecord record) {
    commands.accept(record);
    committed = committed.next(record.fact());
    switch (record.fact()) {
      case Fact.ClusterStarting starting ->
          starting.nodes().forEach(node -> nodes.put(node, NodeStatus.NEW));
      case Fact.NodeStarting starting -> {
        nodes.put(starting.node(), NodeStatus.STARTING);
        // A leader that was killed does not step down, and comes back as a follower.
        ready = ready && !starting.node().equals(elected);
      }
      case Fact.NodeStarted started -> nodes.put(started.node(), NodeStatus.RUNNING);
      case Fact.NodeStartRefused refused -> nodes.put(refused.node(), NodeStatus.STOPPED);
      case Fact.NodeStopped stopped -> nodes.put(stopped.node(), NodeStatus.STOPPED);
      case Fact.NodeKilled killed -> nodes.put(killed.node(), NodeStatus.KILLED);
      case Fact.NodeQuarantined held -> nodes.put(held.node(), NodeStatus.QUARANTINED);
      case Fact.NodeRemoved removed -> {
        nodes.remove(removed.node());
        forgetLog(removed.node());
      }
      case Fact.NodeLevels levels -> lastIndices.put(levels.node(), levels.lastLogIndex());
      case Fact.LogShape log -> logs.put(log.node(), log);
      case Fact.FaultChanged wipe
          when wipe.fault() == FaultKind.WIPED_DISK && wipe.phase().isActive() ->
          wipe.targets().forEach(this::forgetLog);
      case Fact.NodeFrozen frozen -> nodes.put(frozen.node(), NodeStatus.FROZEN);
      case Fact.NodeUnfrozen unfrozen -> nodes.put(unfrozen.node(), NodeStatus.RUNNING);
      case Fact.NodeAnswering f ->
          nodes.put(f.node(), f.answers() ? NodeStatus.RUNNING : NodeStatus.FROZEN);
      case Fact.LeaderElected won -> recordLeader(won.node(), won.term(), false);
      case Fact.LeaderReady leads -> recordLeader(leads.node(), leads.term(), true);
      case Fact.HistoryRestarted _ -> {
        elected = null;
        term = 0;
      }
      case Fact.SteppedDown down -> {
        if (down.node().equals(elected) && down.term() == term) {
          elected = null;
        }
      }
      case Fact.FaultChanged fault -> {
        if (fault.fault() == FaultKind.ISOLATE && fault.phase().isActive()) {
          isolations.put(fault.id(), fault.targets());
        } else {
          isolations.remove(fault.id());
        }
      }
      default -> {
        // Other facts do not change the role of a node.
      }
    }
  }

  private void forgetLog(NodeId node) {
    lastIndices.remove(node);
    logs.remove(node);
  }

  private void recordLeader(NodeId node, long inTerm, boolean isReady) {
    if (inTerm > term || (inTerm == term && node.equals(elected))) {
      ready = isReady || (inTerm == term && ready);
      elected = node;
      term = inTerm;
    }
  }

  /** A command was submitted. Its facts may come a moment later. */
  public void submitted(CommandId id, Command command) {
    commands.onSubmitted(id, command);
  }

  InFlightCommands commands() {
    return commands;
  }

  /** The running and ready leader of the highest term, or null. */
  public @Nullable NodeId leader() {
    return ready && elected != null && nodes.get(elected) == NodeStatus.RUNNING ? elected : null;
  }

  public List<NodeId> with(NodeStatus status) {
    return nodes.keySet().stream().filter(node -> nodes.get(node) == status).toList();
  }

  /** The members that are not quarantined, the one that would lose least first. */
  List<NodeId> survivors() {
    return nodes.keySet().stream()
        .filter(node -> nodes.get(node) != NodeStatus.QUARANTINED)
        .sorted(
            Comparator.<NodeId>comparingLong(this::validIndex)
                .thenComparing(node -> nodes.get(node) == NodeStatus.RUNNING)
                .reversed())
        .toList();
  }

  private long validIndex(NodeId node) {
    Fact.LogShape log = logs.get(node);
    long last = lastIndices.getOrDefault(node, 0L);
    return log == null ? last : committed.validIndex(log.runs(), log.snapshotIndex(), last);
  }

  List<NodeId> isolated() {
    return isolations.values().stream().flatMap(List::stream).distinct().sorted().toList();
  }

  public List<NodeId> members() {
    return List.copyOf(nodes.keySet());
  }
}
