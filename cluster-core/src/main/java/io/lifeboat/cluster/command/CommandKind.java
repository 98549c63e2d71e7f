package io.lifeboat.cluster.command;

import static io.lifeboat.cluster.command.Description.Effect.CUTS_LINKS;
import static io.lifeboat.cluster.command.Description.Effect.ISOLATES_NODE;
import static io.lifeboat.cluster.command.Description.Effect.PAUSES_NODE;
import static io.lifeboat.cluster.command.Description.Effect.STARTS_NODE;
import static io.lifeboat.cluster.command.Description.Effect.STOPS_NODE;
import static io.lifeboat.cluster.command.Description.Precondition.ALIVE;
import static io.lifeboat.cluster.command.Description.Precondition.DOWN;
import static io.lifeboat.cluster.command.Description.Precondition.EMBEDDED;
import static io.lifeboat.cluster.command.Description.Precondition.EXISTS;
import static io.lifeboat.cluster.command.Description.Precondition.FROZEN;
import static io.lifeboat.cluster.command.Description.Precondition.HAS_LEADER;
import static io.lifeboat.cluster.command.Description.Precondition.INTACT_MAJORITY;
import static io.lifeboat.cluster.command.Description.Precondition.ISOLATED;
import static io.lifeboat.cluster.command.Description.Precondition.MEMBER;
import static io.lifeboat.cluster.command.Description.Precondition.RUNNING;
import static io.lifeboat.cluster.command.Description.Precondition.TLS;
import static io.lifeboat.cluster.command.Description.Precondition.UP;
import static io.lifeboat.cluster.command.Description.Targets.CLUSTER;
import static io.lifeboat.cluster.command.Description.Targets.GROUPS;
import static io.lifeboat.cluster.command.Description.Targets.LINKS;
import static io.lifeboat.cluster.command.Description.Targets.MESSAGE;
import static io.lifeboat.cluster.command.Description.Targets.NEW_NODE;
import static io.lifeboat.cluster.command.Description.Targets.NODE;
import static io.lifeboat.cluster.command.Description.Targets.NODES;
import static io.lifeboat.cluster.command.Description.on;
import static io.lifeboat.cluster.command.Parameter.UNLIMITED;
import static io.lifeboat.cluster.command.Parameter.decimal;
import static io.lifeboat.cluster.command.Parameter.whole;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.NemesisCommand.LoadBurst;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.NemesisCommand.SlowDisk;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes every command once. The cluster's check of ranges, the scenario parser, the hunt, the
 * form, the palette, the preview and the export to a drill all read this table. A constant's name
 * is the name of its step, and the end of its message keys. The form lists them in this order.
 */
public enum CommandKind {
  // Processes
  KILL(
      on(NODES, NemesisCommand.KillNode.class).in(Family.PROCESSES).when(ALIVE).effect(STOPS_NODE)),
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
  FREEZE(
      on(NODES, NemesisCommand.FreezeNode.class)
          .in(Family.PROCESSES)
          .when(RUNNING)
          .effect(STOPS_NODE)),
  UNFREEZE(
      on(NODES, NemesisCommand.UnfreezeNode.class)
          .in(Family.PROCESSES)
          .when(FROZEN)
          .effect(STARTS_NODE)),
  SLOW_DISK(
      on(NODES, SlowDisk.class)
          .in(Family.PROCESSES)
          .takes(whole("delayMs", 1, SlowDisk.LONGEST_DELAY_MS, SlowDisk.USUAL_DELAY_MS))
          .when(RUNNING)),

  // Links
  ISOLATE(
      on(NODES, NemesisCommand.IsolateNode.class)
          .in(Family.LINKS)
          .when(EXISTS)
          .effect(ISOLATES_NODE)),
  REJOIN(on(NODES, NemesisCommand.RejoinNode.class).in(Family.LINKS).when(ISOLATED)),
  PARTITION(on(GROUPS, NemesisCommand.PartitionNodes.class).in(Family.LINKS).effect(CUTS_LINKS)),
  BRIDGE(on(NODE, NemesisCommand.BridgeNodes.class).in(Family.LINKS).effect(CUTS_LINKS)),
  MAJORITIES_RING(
      on(CLUSTER, NemesisCommand.MajoritiesRing.class).in(Family.LINKS).effect(CUTS_LINKS)),
  DISTURB_LINKS(
      on(LINKS, NemesisCommand.DisturbLinks.class)
          .in(Family.LINKS)
          .takes(
              whole("delayMs", 0, LinkEffect.MAX_DELAY_MS, 50).ifOmitted(0),
              whole("jitterMs", 0, LinkEffect.MAX_DELAY_MS, 20).ifOmitted(0),
              decimal("lossPercent", 0, 100, 5).ifOmitted(0),
              decimal("duplicatePercent", 0, 100, 0),
              decimal("reorderPercent", 0, 100, 0),
              whole("reorderMs", 1, LinkEffect.MAX_DELAY_MS, 100).ifOmitted(50),
              whole("bytesPerSecond", 0, Integer.MAX_VALUE, 0))
          .effect(CUTS_LINKS)),
  HOLD_MESSAGES(on(LINKS, NemesisCommand.HoldMessages.class).in(Family.LINKS).effect(CUTS_LINKS)),
  CATCH_MESSAGE(on(MESSAGE, NemesisCommand.CatchMessage.class).in(Family.LINKS)),
  ACT_ON_MESSAGE(on(CLUSTER, NemesisCommand.ActOnMessage.class)),

  // Leadership
  TRANSFER_LEADERSHIP(
      on(NODE, OperatorCommand.TransferLeadership.class).in(Family.LEADERSHIP).when(EXISTS)),
  STEP_DOWN(on(NODE, NemesisCommand.StepDown.class).in(Family.LEADERSHIP).when(RUNNING)),
  FORCE_ELECTION(on(NODE, NemesisCommand.ForceElection.class).in(Family.LEADERSHIP).when(EXISTS)),
  SPLIT_VOTE(on(CLUSTER, NemesisCommand.SplitVote.class).in(Family.LEADERSHIP)),
  FLAP_LEADER(
      on(CLUSTER, NemesisCommand.FlapLeader.class)
          .in(Family.LEADERSHIP)
          .takes(whole("periodMs", 200, UNLIMITED, 5_000).ifOmitted(1_000))),

  // Members
  ADD_NODE(on(NEW_NODE, OperatorCommand.AddNode.class).in(Family.MEMBERSHIP)),
  REMOVE_NODE(on(NODE, OperatorCommand.RemoveNode.class).in(Family.MEMBERSHIP)),
  REPLACE_NODE(on(NODE, OperatorCommand.ReplaceNode.class).in(Family.MEMBERSHIP)),
  RECOVER_QUORUM(on(NODE, OperatorCommand.RecoverQuorum.class).when(EXISTS)),
  KILL_NEW_MEMBER(on(CLUSTER, NemesisCommand.KillNewMember.class)),

  // Load and clients
  OVERLOAD(
      on(CLUSTER, Overload.class)
          .in(Family.LOAD)
          .takes(
              decimal(
                  "factor", Overload.MIN_FACTOR, Overload.MAX_FACTOR, Overload.DEFAULT_FACTOR))),
  LOAD_BURST(
      on(CLUSTER, LoadBurst.class)
          .in(Family.LOAD)
          .takes(whole("operationsPerSecond", 1, LoadBurst.MAX_RATE, 1_000).required())),
  SLOW_CLIENT(
      on(CLUSTER, NemesisCommand.SlowClient.class)
          .in(Family.LOAD)
          .takes(
              whole("delayMs", 0, LinkEffect.MAX_DELAY_MS, 200).required(),
              whole("jitterMs", 0, LinkEffect.MAX_DELAY_MS, 50).ifOmitted(0))),
  HOT_KEY(
      on(CLUSTER, NemesisCommand.HotKey.class)
          .in(Family.LOAD)
          .takes(whole("percent", 1, 100, 80).required())),
  WORKLOAD(on(CLUSTER, OperatorCommand.SetWorkload.class)),
  CLIENT_WRITE(on(CLUSTER, OperatorCommand.ClientWrite.class)),
  CLIENT_READ(on(CLUSTER, OperatorCommand.ClientRead.class)),
  LOCAL_READ(on(NODE, OperatorCommand.LocalRead.class).when(RUNNING)),
  FIND_KEYS(on(CLUSTER, OperatorCommand.FindKeys.class)),
  DELETE_OLD_LOAD(on(CLUSTER, OperatorCommand.DeleteOldLoad.class).when(HAS_LEADER)),

  // Damage
  DAMAGE_FILES(
      on(NODE, NemesisCommand.DamageFiles.class)
          .in(Family.DATA)
          .takes(whole("index", 0, UNLIMITED, 0), whole("bits", 0, 64, 1))
          .when(MEMBER, INTACT_MAJORITY)),
  WIPE_DISK(
      on(NODE, NemesisCommand.WipeDisk.class)
          .in(Family.DATA)
          .when(MEMBER, INTACT_MAJORITY)
          .effect(STOPS_NODE)),
  CHANGE_STATE(
      on(NODE, NemesisCommand.ChangeState.class)
          .in(Family.DATA)
          .when(RUNNING, INTACT_MAJORITY, EMBEDDED)),
  APPLY_WRONGLY(
      on(NODE, NemesisCommand.ApplyWrongly.class)
          .in(Family.DATA)
          .when(RUNNING, INTACT_MAJORITY, EMBEDDED)),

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

  // A node's environment: one for each Hazard, with its name
  LOSE_HOST(hazard()),
  EXHAUST_MEMORY(hazard().when(RUNNING, EMBEDDED).effect(STOPS_NODE)),
  FILL_DISK(hazard().when(RUNNING, EMBEDDED).effect(STOPS_NODE)),
  SKEW_CLOCK(hazard().takes(seconds(Hazard.SKEW_CLOCK)).when(RUNNING)),
  EXPIRE_CERTIFICATE(
      hazard().takes(seconds(Hazard.EXPIRE_CERTIFICATE)).when(TLS, RUNNING).effect(ISOLATES_NODE)),
  REPLACE_KEY(hazard().when(TLS, RUNNING).effect(ISOLATES_NODE)),
  STRANGER(hazard().when(RUNNING)),
  REFUSE_CONNECTIONS(hazard().when(RUNNING)),
  SMALL_QUOTA(hazard().when(RUNNING).effect(PAUSES_NODE)),
  CORRUPT_STORE(hazard().when(RUNNING)),

  // Only with an external engine
  STARVE_HOST(
      on(NODE, NemesisCommand.StarveHost.class)
          .takes(whole("pauseMs", 10, 10_000, 300))
          .when(RUNNING)),
  TEAR_STORE(
      on(NODE, NemesisCommand.TearStore.class).when(MEMBER, INTACT_MAJORITY).effect(STOPS_NODE)),
  DELETE_WAL(on(NODE, NemesisCommand.DeleteWal.class).when(RUNNING, INTACT_MAJORITY)),
  GROW_STORE(
      on(CLUSTER, NemesisCommand.GrowStore.class)
          .takes(whole("megabytes", 0, 1_000, 0), whole("bytesPerSecond", 0, 2_000_000, 256_000))),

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

  /** Stands for all entries of the logbook, which change nothing in the cluster. */
  LOGBOOK(on(CLUSTER, LogbookCommand.class));

  private static final Map<Class<?>, CommandKind> BY_RECORD =
      Stream.of(values())
          .filter(kind -> !kind.isHazard())
          .collect(Collectors.toUnmodifiableMap(kind -> kind.description.type(), kind -> kind));

  @SuppressWarnings("ImmutableEnumChecker") // a record of unmodifiable lists
  private final Description description;

  CommandKind(Description description) {
    this.description = description;
  }

  private static Description hazard() {
    return on(NODE, NemesisCommand.CauseHazard.class);
  }

  private static Parameter seconds(Hazard hazard) {
    return whole("seconds", hazard.leastSeconds(), Hazard.MOST_SECONDS, hazard.usualSeconds());
  }

  private static Parameter pause() {
    return whole("pauseMs", 0, UNLIMITED, 1_000).ifOmitted(0);
  }

  private static Parameter expiry() {
    return whole(Arguments.DURATION, 1, Duration.ofDays(1).toMillis(), 60_000);
  }

  public static CommandKind of(Command command) {
    return switch (command) {
      case NemesisCommand.CauseHazard cause -> of(cause.hazard());
      case LogbookCommand _ -> LOGBOOK;
      default ->
          Objects.requireNonNull(
              BY_RECORD.get(command.getClass()), () -> command + " has no CommandKind");
    };
  }

  public static CommandKind of(Hazard hazard) {
    return valueOf(hazard.name());
  }

  /** The first parameter whose value in this command is outside its range. */
  public static Optional<Parameter> findOutOfRange(Command command) {
    return of(command).description.parameters().stream()
        .filter(
            parameter ->
                Arguments.of(command).values().get(parameter.name()) instanceof Number value
                    && !parameter.accepts(value.doubleValue()))
        .findFirst();
  }

  public Description description() {
    return description;
  }

  /** Its name in files, such as "slow-disk". */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Command create(Arguments arguments) {
    return arguments
        .with("hazard", isHazard() ? Hazard.valueOf(name()) : null)
        .toRecord(description.type());
  }

  /** The command for this node, with the usual value of each parameter. */
  public Command createUsual(NodeId node, long durationMs) {
    return create(usualArguments(durationMs).with(Arguments.NODE, node));
  }

  /** The command for the cluster, with the usual value of each parameter. */
  public Command createUsual(long durationMs) {
    return create(usualArguments(durationMs));
  }

  private Arguments usualArguments(long durationMs) {
    Arguments arguments = Arguments.NONE.with(Arguments.DURATION, durationMs);
    for (Parameter parameter : description.parameters()) {
      arguments = arguments.with(parameter.name(), parameter.usual());
    }
    return arguments;
  }

  private boolean isHazard() {
    return description.type() == NemesisCommand.CauseHazard.class;
  }
}
