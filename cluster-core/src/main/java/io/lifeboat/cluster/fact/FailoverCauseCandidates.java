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
record FailoverCauseCandidates(List<Suspect> list) {
  private static final int KEPT = 64;
  private static final String CERTIFICATES = "certificates";

  static final FailoverCauseCandidates NONE = new FailoverCauseCandidates(List.of());

  /**
   * A possible cause.
   *
   * @param key id of the command or fault
   * @param target the leader concerned, or null for any leader
   * @param once whether it can cause only one loss
   * @param endedMicros when its effect ended, or null while it lasts
   */
  private record Suspect(
      String key,
      FailoverCause cause,
      @Nullable NodeId target,
      boolean once,
      @Nullable Long endedMicros) {

    boolean fits(NodeId leader, long at, long settleMicros) {
      return (target == null || target.equals(leader))
          && (endedMicros == null || at - endedMicros <= settleMicros);
    }

    Suspect ended(long at) {
      return new Suspect(key, cause, target, once, endedMicros == null ? at : endedMicros);
    }
  }

  /** The candidates after another fact; the same object when the fact does not matter. */
  FailoverCauseCandidates next(FactRecord record) {
    return switch (record.fact()) {
      case Fact.CommandRequested f -> requested(f.id().value(), f.command());
      case Fact.CommandCompleted f ->
          f.outcome() instanceof Outcome.Fail
              ? cleared(f.id().value())
              : ended(f.id().value(), record.atMicros());
      case Fact.FaultChanged f when f.fault() == FaultKind.SPLIT_VOTE ->
          changed(f, FailoverCause.SPLIT_VOTE, record.atMicros());
      case Fact.FaultChanged f when f.fault() == FaultKind.FLAP_LEADER ->
          changed(f, FailoverCause.FLAP, record.atMicros());
      case Fact.FaultChanged f -> changed(f, FailoverCause.OTHER_FAULT, record.atMicros());
      case Fact.Certificates f ->
          f.refused().isEmpty()
              ? ended(CERTIFICATES, record.atMicros())
              : cleared(CERTIFICATES).begun(CERTIFICATES, FailoverCause.CERTIFICATE, null, false);
      case Fact.DamageFound f -> begun(logOf(f.node()), FailoverCause.DAMAGE, f.node(), true);
      case Fact.RepairChanged f when f.repair() == RepairKind.REBUILD ->
          f.phase() == RepairPhase.STARTED
              ? cleared(rebuildOf(f.node()))
                  .begun(rebuildOf(f.node()), FailoverCause.REMOVE, f.node(), true)
              : ended(rebuildOf(f.node()), record.atMicros());
      // A node is restarted without a command when its full disk has space again.
      case Fact.DiskSpace f ->
          f.freeBytes() < f.neededBytes()
              ? cleared(diskOf(f.node()))
              : begun(diskOf(f.node()), FailoverCause.RESTART, f.node(), false);
      case Fact.RecordWithheld f -> begun(logOf(f.node()), FailoverCause.DAMAGE, f.node(), true);
      case Fact.NodeStarting f -> cleared(diskOf(f.node())).cleared(logOf(f.node()));
      default -> this;
    };
  }

  private static String logOf(NodeId node) {
    return "log of " + node;
  }

  private static String rebuildOf(NodeId node) {
    return "rebuild of " + node;
  }

  private static String diskOf(NodeId node) {
    return "disk of " + node;
  }

  private FailoverCauseCandidates requested(String key, Command command) {
    return switch (command) {
      case RestartNode(NodeId node, long _) -> begun(key, FailoverCause.RESTART, node, true);
      case RollingRestart _ -> begun(key, FailoverCause.RESTART, null, false);
      case RemoveNode(NodeId node) -> begun(key, FailoverCause.REMOVE, node, true);
      case ReplaceNode(NodeId node, NodeId _) -> begun(key, FailoverCause.REMOVE, node, true);
      case StepDown(NodeId node) -> begun(key, FailoverCause.STEP_DOWN, node, true);
      case StopNode(NodeId node) -> begun(key, FailoverCause.STOP, node, true);
      case TransferLeadership _ -> begun(key, FailoverCause.TRANSFER, null, true);
      case ForceElection _ -> begun(key, FailoverCause.FORCED_ELECTION, null, true);
      default -> this;
    };
  }

  private FailoverCauseCandidates changed(Fact.FaultChanged f, FailoverCause cause, long at) {
    return switch (f.phase()) {
      case INJECTING, RUNNING, VERIFIED, REVERTING -> begun(f.id(), cause, null, false);
      case COMPLETED -> ended(f.id(), at);
      case FAILED -> cleared(f.id());
    };
  }

  private FailoverCauseCandidates begun(
      String key, FailoverCause cause, @Nullable NodeId target, boolean once) {
    if (of(key) != null) {
      return this;
    }
    List<Suspect> next = new ArrayList<>(list);
    next.add(new Suspect(key, cause, target, once, null));
    if (next.size() > KEPT) {
      next.remove(
          next.stream().filter(one -> one.endedMicros != null).findFirst().orElse(next.getFirst()));
    }
    return new FailoverCauseCandidates(List.copyOf(next));
  }

  private FailoverCauseCandidates ended(String key, long at) {
    return of(key) == null
        ? this
        : new FailoverCauseCandidates(
            list.stream().map(one -> one.key.equals(key) ? one.ended(at) : one).toList());
  }

  /** Removes a command that had no effect. */
  private FailoverCauseCandidates cleared(String key) {
    return of(key) == null
        ? this
        : new FailoverCauseCandidates(list.stream().filter(one -> !one.key.equals(key)).toList());
  }

  /** The candidates after one of them caused a loss. */
  FailoverCauseCandidates spent(FailoverCause cause) {
    List<Suspect> left = new ArrayList<>(list);
    return left.removeIf(one -> one.once && one.cause == cause)
        ? new FailoverCauseCandidates(List.copyOf(left))
        : this;
  }

  /** The latest candidate that fits. A fault with no known way to a loss comes last. */
  @Nullable FailoverCause of(NodeId leader, long at, long settleMicros) {
    FailoverCause other = null;
    for (Suspect suspect : list.reversed()) {
      if (suspect.fits(leader, at, settleMicros)) {
        if (suspect.cause != FailoverCause.OTHER_FAULT) {
          return suspect.cause;
        }
        other = suspect.cause;
      }
    }
    return other;
  }

  /** The cause that this command stands for when it stops a process, or null. */
  @Nullable FailoverCause of(String key) {
    for (Suspect suspect : list) {
      if (suspect.key.equals(key)) {
        return suspect.cause;
      }
    }
    return null;
  }
}
