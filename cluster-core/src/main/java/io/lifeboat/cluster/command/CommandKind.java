package io.lifeboat.cluster.command;

import static io.lifeboat.cluster.command.Description.Effect.PAUSES_NODE;
import static io.lifeboat.cluster.command.Description.Effect.STARTS_NODE;
import static io.lifeboat.cluster.command.Description.Effect.STOPS_NODE;
import static io.lifeboat.cluster.command.Description.Precondition.DOWN;
import static io.lifeboat.cluster.command.Description.Precondition.EXISTS;
import static io.lifeboat.cluster.command.Description.Precondition.FROZEN;
import static io.lifeboat.cluster.command.Description.Precondition.HAS_LEADER;
import static io.lifeboat.cluster.command.Description.Precondition.ISOLATED;
import static io.lifeboat.cluster.command.Description.Precondition.MEMBER;
import static io.lifeboat.cluster.command.Description.Precondition.RUNNING;
import static io.lifeboat.cluster.command.Description.Precondition.TLS;
import static io.lifeboat.cluster.command.Description.Precondition.UP;
import static io.lifeboat.cluster.command.Description.Targets.CLUSTER;
import static io.lifeboat.cluster.command.Description.Targets.NEW_NODE;
import static io.lifeboat.cluster.command.Description.Targets.NODE;
import static io.lifeboat.cluster.command.Description.Targets.NODES;
import static io.lifeboat.cluster.command.Description.on;
import static io.lifeboat.cluster.command.Parameter.UNLIMITED;
import static io.lifeboat.cluster.command.Parameter.whole;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.model.LeaseTimes;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The commands that are no faults. A constant's name is the name of its step, and the end of its
 * message keys.
 */
public enum CommandKind implements CommandType {
  // Processes
  STOP(on(NODES, OperatorCommand.StopNode.class).in(Family.PROCESSES).when(UP).effect(STOPS_NODE)),
  START(
      on(NODES, OperatorCommand.StartNode.class)
          .in(Family.PROCESSES)
          .when(DOWN)
          .effect(STARTS_NODE)),
  START_WITH_FLAGS(on(NODE, OperatorCommand.StartWithFlags.class).when(DOWN).effect(STARTS_NODE)),
  RESTART(
      on(NODES, OperatorCommand.RestartNode.class)
          .in(Family.PROCESSES)
          .takes(pause())
          .when(RUNNING)
          .effect(PAUSES_NODE)),
  ROLLING_RESTART(
      on(CLUSTER, OperatorCommand.RollingRestart.class).in(Family.PROCESSES).takes(pause())),
  UNFREEZE(
      on(NODES, NemesisCommand.UnfreezeNode.class)
          .in(Family.PROCESSES)
          .when(FROZEN)
          .effect(STARTS_NODE)),

  // Links
  REJOIN(on(NODES, NemesisCommand.RejoinNode.class).in(Family.LINKS).when(ISOLATED)),

  // Leadership
  TRANSFER_LEADERSHIP(
      on(NODE, OperatorCommand.TransferLeadership.class).in(Family.LEADERSHIP).when(EXISTS)),

  // Members
  ADD_NODE(on(NEW_NODE, OperatorCommand.AddNode.class).in(Family.MEMBERSHIP)),
  REMOVE_NODE(on(NODE, OperatorCommand.RemoveNode.class).in(Family.MEMBERSHIP)),
  REPLACE_NODE(on(NODE, OperatorCommand.ReplaceNode.class).in(Family.MEMBERSHIP)),
  RECOVER_QUORUM(on(NODE, OperatorCommand.RecoverQuorum.class).when(EXISTS)),
  FENCE_SITE(
      on(Description.Targets.SITE, OperatorCommand.FenceSite.class)
          .effect(Description.Effect.STOPS_SITE)),

  // Load and clients
  WORKLOAD(on(CLUSTER, OperatorCommand.SetWorkload.class)),
  CLIENT_WRITE(on(CLUSTER, OperatorCommand.ClientWrite.class)),
  CLIENT_READ(on(CLUSTER, OperatorCommand.ClientRead.class)),
  LOCAL_READ(on(NODE, OperatorCommand.LocalRead.class).when(RUNNING)),
  FIND_KEYS(on(CLUSTER, OperatorCommand.FindKeys.class)),
  DELETE_OLD_LOAD(on(CLUSTER, OperatorCommand.DeleteOldLoad.class).when(HAS_LEADER)),

  // Workers
  START_WORKERS(
      on(CLUSTER, OperatorCommand.StartWorkers.class)
          .in(Family.WORKERS)
          .takes(lease(), renewDeadline(), retry())),
  SET_LEASE(
      on(CLUSTER, OperatorCommand.SetLease.class)
          .in(Family.WORKERS)
          .takes(lease().required(), renewDeadline().required(), retry())),
  START_WORKER(on(Description.Targets.WORKER, OperatorCommand.StartWorker.class)),
  RAISE_TOKEN(on(CLUSTER, OperatorCommand.RaiseToken.class)),
  CONFIRM_PROGRAM(on(CLUSTER, OperatorCommand.ConfirmProgram.class)),
  REMOVE_WORKERS(on(CLUSTER, OperatorCommand.RemoveWorkers.class).in(Family.WORKERS)),

  // Logs, repairs and backups
  COMPACT(on(NODE, OperatorCommand.CompactLog.class).when(RUNNING)),
  INSPECT_LOG(on(NODE, OperatorCommand.InspectLog.class).when(MEMBER)),
  INSPECT_RECORDS(
      on(NODE, OperatorCommand.InspectRecords.class)
          .takes(whole("fromIndex", 1, UNLIMITED, 1), whole("count", 1, 50, 1))
          .when(MEMBER)),
  SCRUB(on(NODE, OperatorCommand.ScrubNode.class).when(MEMBER)),
  COMPARE(on(CLUSTER, OperatorCommand.CompareReplicas.class).when(HAS_LEADER)),
  REBUILD(on(NODE, OperatorCommand.RebuildNode.class).when(MEMBER).effect(PAUSES_NODE)),
  REPAIR_RECORDS(on(NODE, OperatorCommand.RepairRecords.class).when(MEMBER)),
  BACK_UP(on(CLUSTER, OperatorCommand.BackUp.class).when(HAS_LEADER)),
  VERIFY_BACKUP(on(CLUSTER, OperatorCommand.VerifyBackup.class)),
  RESTORE(on(CLUSTER, OperatorCommand.RestoreBackup.class).when(HAS_LEADER)),

  // Healing
  RENEW_CERTIFICATES(on(CLUSTER, OperatorCommand.RenewCertificates.class).when(TLS)),
  REVERT(on(CLUSTER, NemesisCommand.RevertFault.class)),
  HEAL_ALL(on(CLUSTER, NemesisCommand.HealAll.class)),
  REARM(on(CLUSTER, NemesisCommand.RearmFaults.class)),

  // Switches
  SWITCH(on(CLUSTER, SwitchCommand.SetSwitch.class)),
  FORCE_SWITCH(on(CLUSTER, SwitchCommand.ForceSwitch.class).takes(expiry())),
  CHOOSE_LEVEL(on(CLUSTER, SwitchCommand.ChooseLevel.class).takes(expiry())),
  SET_TOLERANCE(on(CLUSTER, SwitchCommand.SetTolerance.class)),
  ACTIVATE_POLICY(on(CLUSTER, SwitchCommand.ActivatePolicy.class)),

  // The clock
  PAUSE_CLOCK(on(CLUSTER, ClockCommand.Pause.class)),
  RESUME_CLOCK(on(CLUSTER, ClockCommand.Resume.class)),
  STEP_CLOCK(on(CLUSTER, ClockCommand.Step.class)),
  SET_SPEED(
      on(CLUSTER, ClockCommand.SetSpeed.class).takes(whole("percent", 1, 100, 25).required())),

  /** Stands for all entries of the logbook, which change nothing in the cluster. */
  LOGBOOK(on(CLUSTER, LogbookCommand.class));

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

  @SuppressWarnings("ImmutableEnumChecker") // a record of unmodifiable lists
  private final Description description;

  CommandKind(Description description) {
    this.description = description;
  }

  private static Parameter pause() {
    return whole("pauseMs", 0, UNLIMITED, 1_000).ifOmitted(0);
  }

  private static Parameter lease() {
    return whole("leaseMs", 300, LeaseTimes.MAX_MS, LeaseTimes.DEFAULT.leaseMs());
  }

  private static Parameter renewDeadline() {
    return whole("renewDeadlineMs", 200, LeaseTimes.MAX_MS, LeaseTimes.DEFAULT.renewDeadlineMs());
  }

  private static Parameter retry() {
    return whole("retryMs", 100, LeaseTimes.MAX_MS, LeaseTimes.DEFAULT.retryMs());
  }

  private static Parameter expiry() {
    return whole(Arguments.DURATION, 1, Duration.ofDays(1).toMillis(), 60_000);
  }

  /** The first parameter whose value in this command is outside its range. */
  public static Optional<Parameter> findOutOfRange(Command command) {
    return CommandType.of(command).description().parameters().stream()
        .filter(parameter ->
            Arguments.of(command).values().get(parameter.name()) instanceof Number value
                && !parameter.accepts(value.doubleValue()))
        .findFirst();
  }

  @Override
  public Description description() {
    return description;
  }

  @Override
  public String word() {
    return word;
  }
}
