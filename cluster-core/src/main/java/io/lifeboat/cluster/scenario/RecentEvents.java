package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.Role;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The latest events that steps can wait for. They are kept because an event can follow its cause
 * faster than the runner turns to the next step. Not thread-safe.
 */
final class RecentEvents {
  private static final int KEPT = 1_024;

  private final ClusterPicture picture;
  private final Deque<Event> events = new ArrayDeque<>();
  private final Set<CommandId> restores = new HashSet<>();
  private final Compactions compactions = new Compactions();
  private long configurationTerm;
  private long configurationIndex;
  private boolean isRecovering;
  private volatile long survivorStarted;

  /**
   * An event.
   *
   * @param sequence that of its fact
   * @param node null for a restore without a leader
   */
  record Event(long sequence, EventKind kind, @Nullable NodeId node, @Nullable NodeId peer) {}

  RecentEvents(ClusterPicture picture) {
    this.picture = picture;
  }

  void accept(FactRecord record) {
    compactions
        .accept(record.fact())
        .ifPresent(node -> add(record, EventKind.LOG_COMPACTED, node, null));
    switch (record.fact()) {
      case Fact.RoleChanged changed when changed.role() == Role.CANDIDATE ->
          add(record, EventKind.ELECTION_STARTED, changed.node(), null);
      case Fact.MessageAnswered vote when vote.message() == MessageKind.VOTE && vote.granted() ->
          add(record, EventKind.VOTE_GRANTED, vote.to(), vote.from());
      case Fact.LeaderElected won -> add(record, EventKind.LEADER_ELECTED, won.node(), null);
      case Fact.LeaderReady ready -> add(record, EventKind.LEADER_READY, ready.node(), null);
      case Fact.SteppedDown down -> add(record, EventKind.LEADER_STEPPED_DOWN, down.node(), null);
      case Fact.ConfigurationChanged changed when isNew(changed) -> {
        configurationTerm = changed.term();
        configurationIndex = changed.index();
        add(record, EventKind.CONFIGURATION_APPENDED, changed.node(), null);
      }
      case Fact.MessageSent sent when sent.message() == MessageKind.INSTALL ->
          add(record, EventKind.SNAPSHOT_SENT, sent.from(), sent.to());
      case Fact.QuorumRecovered _ -> isRecovering = true;
      case Fact.HistoryRestarted _ -> {
        configurationTerm = 0;
        configurationIndex = 0;
      }
      case Fact.NodeStarted started -> {
        add(record, EventKind.NODE_STARTED, started.node(), null);
        if (isRecovering) {
          survivorStarted = record.sequence();
        }
        isRecovering = false;
      }
      case Fact.DamageFound found -> add(record, EventKind.DAMAGE_FOUND, found.node(), null);
      case Fact.RepairChanged repair when repair.phase() == RepairPhase.STARTED ->
          add(record, EventKind.REPAIR_STARTED, repair.node(), null);
      case Fact.CommandRequested request
          when request.command() instanceof OperatorCommand.RestoreBackup ->
          restores.add(request.id());
      case Fact.CommandCompleted done -> restores.remove(done.id());
      case Fact.BackupChecked checked when checked.damage() == null -> {
        CommandId cause = record.cause();
        if (cause != null && restores.remove(cause)) {
          add(record, EventKind.RESTORE_STARTED, picture.leader(), null);
        }
      }
      default -> {
        // No step waits for other facts.
      }
    }
  }

  /**
   * The number of the fact that the survivor of the last recovery has started, or 0. Thread-safe.
   */
  long survivorStarted() {
    return survivorStarted;
  }

  /** A later leader may put its configuration at or below the index of one that was truncated. */
  private boolean isNew(Fact.ConfigurationChanged changed) {
    return changed.index() > configurationIndex
        || (changed.term() > configurationTerm && changed.index() > 0 && isLeader(changed));
  }

  private boolean isLeader(Fact.ConfigurationChanged changed) {
    return changed.node().equals(picture.leader());
  }

  private void add(
      FactRecord record, EventKind kind, @Nullable NodeId node, @Nullable NodeId peer) {
    if (events.size() == KEPT) {
      events.removeFirst();
    }
    events.addLast(new Event(record.sequence(), kind, node, peer));
  }

  /** The first event after the fact with this number that fits the trigger, or null. */
  @Nullable Event findFirst(Trigger trigger, long afterSequence) {
    Event first = null;
    for (Event event : events.reversed()) {
      if (event.sequence <= afterSequence) {
        break;
      }
      NodeId wanted = trigger.node();
      if (event.kind == trigger.event() && (wanted == null || wanted.equals(event.node))) {
        first = event;
      }
    }
    return first;
  }
}
