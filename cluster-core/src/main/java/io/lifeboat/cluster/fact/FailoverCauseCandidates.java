package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.ForceElection;
import io.lifeboat.cluster.command.NemesisCommand.StepDown;
import io.lifeboat.cluster.command.OperatorCommand.RemoveNode;
import io.lifeboat.cluster.command.OperatorCommand.ReplaceNode;
import io.lifeboat.cluster.command.OperatorCommand.RestartNode;
import io.lifeboat.cluster.command.OperatorCommand.RollingRestart;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.OperatorCommand.TransferLeadership;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commands and faults that may make a leader step down a little later, although no fact proves the
 * connection. The latest one that fits a loss counts as its cause. Immutable.
 */
record FailoverCauseCandidates(List<Candidate> list) {
  private static final int KEPT = 64;
  private static final String CERTIFICATES = "certificates";
  private static final String HANDOVER = "handover";

  static final FailoverCauseCandidates NONE = new FailoverCauseCandidates(List.of());

  /**
   * A possible cause.
   *
   * @param key id of the command or fault
   * @param target the leader concerned, or null for any leader
   * @param once whether it can cause only one loss
   * @param endedMicros when its effect ended, or null while it lasts
   */
  private record Candidate(
      String key,
      FailoverCause cause,
      @Nullable NodeId target,
      boolean once,
      @Nullable Long endedMicros) {

    boolean matches(NodeId leader, long at, long settleMicros) {
      return (target == null || target.equals(leader))
          && (endedMicros == null || at - endedMicros <= settleMicros);
    }

    Candidate withEndTime(long at) {
      return new Candidate(key, cause, target, once, endedMicros == null ? at : endedMicros);
    }
  }

  /** The candidates after another fact; the same object when the fact does not matter. */
  FailoverCauseCandidates next(FactRecord record) {
    return switch (record.fact()) {
      case Fact.CommandRequested f -> onCommandRequested(f.id().value(), f.command());
      case Fact.CommandCompleted f ->
          f.outcome() instanceof Outcome.Fail
              ? without(f.id().value())
              : withEnded(f.id().value(), record.atMicros());
      case Fact.FaultChanged f when f.fault() == FaultKind.SPLIT_VOTE ->
          onFaultChanged(f, FailoverCause.SPLIT_VOTE, record.atMicros());
      case Fact.FaultChanged f when f.fault() == FaultKind.FLAP_LEADER ->
          onFaultChanged(f, FailoverCause.FLAP, record.atMicros());
      case Fact.FaultChanged f -> onFaultChanged(f, FailoverCause.OTHER_FAULT, record.atMicros());
      case Fact.Certificates f ->
          f.refused().isEmpty()
              ? withEnded(CERTIFICATES, record.atMicros())
              : without(CERTIFICATES)
                  .withStarted(CERTIFICATES, FailoverCause.CERTIFICATE, null, false);
      case Fact.DamageFound f ->
          withStarted(logKey(f.node()), FailoverCause.DAMAGE, f.node(), true);
      case Fact.RepairChanged f when f.repair() == RepairKind.REBUILD ->
          f.phase() == RepairPhase.STARTED
              ? without(rebuildKey(f.node()))
                  .withStarted(rebuildKey(f.node()), FailoverCause.REMOVE, f.node(), true)
              : withEnded(rebuildKey(f.node()), record.atMicros());
      // A node is restarted without a command when its full disk has space again.
      case Fact.DiskSpace f ->
          f.freeBytes() < f.neededBytes()
              ? without(diskKey(f.node()))
              : withStarted(diskKey(f.node()), FailoverCause.RESTART, f.node(), false);
      case Fact.RecordWithheld f ->
          withStarted(logKey(f.node()), FailoverCause.DAMAGE, f.node(), true);
      case Fact.ReplicasDiffer f -> withOutvoted(f.suspects());
      case Fact.NodeStarting f -> without(diskKey(f.node())).without(logKey(f.node()));
      default -> this;
    };
  }

  private FailoverCauseCandidates withOutvoted(List<NodeId> suspects) {
    FailoverCauseCandidates next = this;
    for (NodeId node : suspects) {
      next = next.withStarted(logKey(node), FailoverCause.DAMAGE, node, true);
    }
    return next;
  }

  private static String logKey(NodeId node) {
    return "log of " + node;
  }

  private static String rebuildKey(NodeId node) {
    return "rebuild of " + node;
  }

  private static String diskKey(NodeId node) {
    return "disk of " + node;
  }

  private FailoverCauseCandidates onCommandRequested(String key, Command command) {
    return switch (command) {
      case RestartNode(NodeId node, long _) -> withStarted(key, FailoverCause.RESTART, node, true);
      case RollingRestart _ -> withStarted(key, FailoverCause.RESTART, null, false);
      case RemoveNode(NodeId node) -> withStarted(key, FailoverCause.REMOVE, node, true);
      case ReplaceNode c -> withStarted(key, FailoverCause.REMOVE, c.node(), true);
      case StepDown(NodeId node) -> withStarted(key, FailoverCause.STEP_DOWN, node, true);
      case StopNode(NodeId node) -> withStarted(key, FailoverCause.STOP, node, true);
      case TransferLeadership _ -> withStarted(key, FailoverCause.TRANSFER, null, true);
      case ForceElection _ -> withStarted(key, FailoverCause.FORCED_ELECTION, null, true);
      default -> this;
    };
  }

  private FailoverCauseCandidates onFaultChanged(
      Fact.FaultChanged f, FailoverCause cause, long at) {
    return switch (f.phase()) {
      case INJECTING, RUNNING, VERIFIED, REVERTING -> withStarted(f.id(), cause, null, false);
      case COMPLETED -> withEnded(f.id(), at);
      case FAILED -> without(f.id());
    };
  }

  private FailoverCauseCandidates withStarted(
      String key, FailoverCause cause, @Nullable NodeId target, boolean once) {
    if (findCause(key) != null) {
      return this;
    }
    List<Candidate> next = new ArrayList<>(list);
    next.add(new Candidate(key, cause, target, once, null));
    if (next.size() > KEPT) {
      next.remove(
          next.stream().filter(one -> one.endedMicros != null).findFirst().orElse(next.getFirst()));
    }
    return new FailoverCauseCandidates(List.copyOf(next));
  }

  /**
   * Adds a handover that only the leader's message shows, as one made with an engine's own tool. It
   * counts as the oldest candidate, because the command that led to it is the better cause.
   */
  FailoverCauseCandidates withHandover(NodeId leader, long at) {
    List<Candidate> next = new ArrayList<>(without(HANDOVER).list);
    next.addFirst(new Candidate(HANDOVER, FailoverCause.TRANSFER, leader, true, at));
    return new FailoverCauseCandidates(List.copyOf(next));
  }

  private FailoverCauseCandidates withEnded(String key, long at) {
    return findCause(key) == null
        ? this
        : new FailoverCauseCandidates(
            list.stream().map(one -> one.key.equals(key) ? one.withEndTime(at) : one).toList());
  }

  /** Removes a command that had no effect. */
  private FailoverCauseCandidates without(String key) {
    return findCause(key) == null
        ? this
        : new FailoverCauseCandidates(list.stream().filter(one -> !one.key.equals(key)).toList());
  }

  /** The candidates after one of them caused a loss. */
  FailoverCauseCandidates consume(FailoverCause cause) {
    List<Candidate> left = new ArrayList<>(list);
    return left.removeIf(one -> one.once && one.cause == cause)
        ? new FailoverCauseCandidates(List.copyOf(left))
        : this;
  }

  /** The latest candidate that fits. A fault with no known way to a loss comes last. */
  @Nullable FailoverCause findCause(NodeId leader, long at, long settleMicros) {
    FailoverCause other = null;
    for (Candidate suspect : list.reversed()) {
      if (suspect.matches(leader, at, settleMicros)) {
        if (suspect.cause != FailoverCause.OTHER_FAULT) {
          return suspect.cause;
        }
        other = suspect.cause;
      }
    }
    return other;
  }

  /** The cause that this command stands for when it stops a process, or null. */
  @Nullable FailoverCause findCause(String key) {
    for (Candidate suspect : list) {
      if (suspect.key.equals(key)) {
        return suspect.cause;
      }
    }
    return null;
  }
}
