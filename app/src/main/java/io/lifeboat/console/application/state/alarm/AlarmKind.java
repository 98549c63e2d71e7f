package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;

/**
 * The catalogue of alarms. Each constant names its priority, the most helpful display, its delays
 * and its texts: title, condition, cause, consequence and guidance. A condition must hold for the
 * <em>on-delay</em> before the alarm is raised, and be gone for the <em>off-delay</em> before it
 * counts as cleared.
 *
 * <p>Delays that depend on Raft's election timeout are given in multiples of it. The engine lets a
 * follower wait between one and two election timeouts, at random, before it asks for votes, so even
 * a healthy election leaves the cluster without a leader for more than one timeout (measured: 535
 * to 670 ms at 500 ms). An election should not raise an alarm, so the delay is two timeouts.
 */
public enum AlarmKind {
  SAFETY_BROKEN(AlarmPriority.CRITICAL, AlarmDisplay.LOGS, 0, 0, 0),
  QUORUM_LOST(AlarmPriority.CRITICAL, AlarmDisplay.OVERVIEW, 500, 0, 1_000),
  NO_LEADER(AlarmPriority.CRITICAL, AlarmDisplay.TIMELINE, 0, 2, 1_000),
  SERVICE_UNAVAILABLE(AlarmPriority.CRITICAL, AlarmDisplay.LOAD, 0, 2, 1_000),
  REPLICA_DIFFERS(AlarmPriority.CRITICAL, AlarmDisplay.DETECTION, 0, 0, 0),
  CANNOT_TELL(AlarmPriority.CRITICAL, AlarmDisplay.DETECTION, 0, 0, 0),
  STORE_CORRUPT(AlarmPriority.CRITICAL, AlarmDisplay.DETECTION, 0, 0, 1_000),
  EMERGENCY(AlarmPriority.CRITICAL, AlarmDisplay.DEGRADATION, 5_000, 0, 1_000),
  REQUESTS_FAILING(AlarmPriority.HIGH, AlarmDisplay.DEGRADATION, 2_500, 3, 2_000),
  QUORUM_MARGIN_ZERO(AlarmPriority.HIGH, AlarmDisplay.OVERVIEW, 1_000, 0, 1_000),
  STALE_LEADER(AlarmPriority.HIGH, AlarmDisplay.NODE, 1_000, 0, 500),
  REPLICA_NOT_APPLYING(AlarmPriority.HIGH, AlarmDisplay.LOGS, 4_000, 0, 1_000),
  DISK_FULL(AlarmPriority.HIGH, AlarmDisplay.LOGS, 0, 0, 1_000),
  STORE_FULL(AlarmPriority.HIGH, AlarmDisplay.DETECTION, 0, 0, 2_000),
  NO_SPACE(AlarmPriority.HIGH, AlarmDisplay.LOGS, 0, 0, 1_000),
  NO_CREDENTIALS(AlarmPriority.HIGH, AlarmDisplay.OVERVIEW, 0, 0, 1_000),
  STORE_ALARM(AlarmPriority.HIGH, AlarmDisplay.OVERVIEW, 0, 0, 1_000),
  SLOW_DISK(AlarmPriority.HIGH, AlarmDisplay.LOGS, 0, 0, 1_000),
  CERTIFICATE_REFUSED(AlarmPriority.HIGH, AlarmDisplay.SECURITY, 0, 0, 1_000),

  CORRUPTION_FOUND(AlarmPriority.HIGH, AlarmDisplay.DETECTION, 0, 0, 0),
  QUARANTINED(AlarmPriority.HIGH, AlarmDisplay.DETECTION, 0, 0, 0),
  LEADER_FLAPPING(AlarmPriority.MEDIUM, AlarmDisplay.TIMELINE, 0, 0, 0),
  REPLICA_LAGGING(AlarmPriority.MEDIUM, AlarmDisplay.LOGS, 2_000, 0, 1_000),
  STORE_NEARLY_FULL(AlarmPriority.MEDIUM, AlarmDisplay.DETECTION, 0, 0, 1_000),
  CERTIFICATE_EXPIRING(AlarmPriority.MEDIUM, AlarmDisplay.SECURITY, 0, 0, 1_000),

  SHED_RATE(AlarmPriority.MEDIUM, AlarmDisplay.DEGRADATION, 0, 0, 2_000),
  BREAKER_OPEN(AlarmPriority.MEDIUM, AlarmDisplay.DEGRADATION, 0, 0, 2_000),
  POLICY_FAULTED(AlarmPriority.MEDIUM, AlarmDisplay.DEGRADATION, 0, 0, 1_000),
  REPAIR_FAILED(AlarmPriority.MEDIUM, AlarmDisplay.DETECTION, 0, 0, 0),
  DEGRADED(AlarmPriority.LOW, AlarmDisplay.DEGRADATION, 5_000, 0, 1_000),
  NODE_DOWN(AlarmPriority.LOW, AlarmDisplay.OVERVIEW, 1_000, 0, 0),
  FORCE_EXPIRING(AlarmPriority.LOW, AlarmDisplay.DEGRADATION, 0, 0, 0),
  LINK_DEGRADED(AlarmPriority.LOW, AlarmDisplay.LINKS, 1_000, 0, 2_000),
  SCRUB_OVERDUE(AlarmPriority.LOW, AlarmDisplay.DETECTION, 0, 0, 0);

  private static final long MICROS_PER_MS = 1_000;
  private static final KeysByName<AlarmKind> TITLES =
      KeysByName.of(AlarmKind.class, AlarmMsg.class, "*");
  private static final KeysByName<AlarmKind> CONDITIONS =
      KeysByName.of(AlarmKind.class, AlarmMsg.class, "*-condition");
  private static final KeysByName<AlarmKind> CAUSES =
      KeysByName.of(AlarmKind.class, AlarmMsg.class, "*-cause");
  private static final KeysByName<AlarmKind> CONSEQUENCES =
      KeysByName.of(AlarmKind.class, AlarmMsg.class, "*-consequence");
  private static final KeysByName<AlarmKind> GUIDANCE =
      KeysByName.of(AlarmKind.class, AlarmMsg.class, "*-guidance");

  private final AlarmPriority priority;
  private final AlarmDisplay display;
  private final long onDelayMs;
  private final int onDelayElectionTimeouts;
  private final long offDelayMs;

  /** The on-delay is {@code onDelayMs} plus this many election timeouts. */
  AlarmKind(
      AlarmPriority priority,
      AlarmDisplay display,
      long onDelayMs,
      int onDelayElectionTimeouts,
      long offDelayMs) {
    this.priority = priority;
    this.display = display;
    this.onDelayMs = onDelayMs;
    this.onDelayElectionTimeouts = onDelayElectionTimeouts;
    this.offDelayMs = offDelayMs;
  }

  public static AlarmKind of(StoreAlarmKind kind) {
    return switch (kind) {
      case CORRUPT -> STORE_CORRUPT;
      case NO_CREDENTIALS -> NO_CREDENTIALS;
      case OTHER -> STORE_ALARM;
    };
  }

  /** The stable name, such as "no-leader". */
  public String id() {
    return EnumNames.kebabCase(this);
  }

  public AlarmPriority priority() {
    return priority;
  }

  /** The most helpful display for this alarm. */
  public AlarmDisplay display() {
    return display;
  }

  /** How long the condition must hold before the alarm is raised. */
  public long onDelayMs(int electionTimeoutMs) {
    return onDelayMs + (long) onDelayElectionTimeouts * electionTimeoutMs;
  }

  long onDelayMicros(int electionTimeoutMs) {
    return onDelayMs(electionTimeoutMs) * MICROS_PER_MS;
  }

  /** How long the condition must be absent before the alarm counts as cleared. */
  long offDelayMicros() {
    return offDelayMs * MICROS_PER_MS;
  }

  /** One sentence that names the problem and the affected nodes. */
  public Text title(AlarmSubject subject) {
    return switch (subject) {
      case AlarmSubject.Cluster _ when this == LINK_DEGRADED ->
          Text.of(AlarmMsg.LINK_DEGRADED_EVERYWHERE);
      case AlarmSubject.Cluster _ -> TITLES.text(this);
      case AlarmSubject.Node(var node) when this == LINK_DEGRADED ->
          Text.of(AlarmMsg.LINK_DEGRADED_ALL, node);
      case AlarmSubject.Node(var node) -> TITLES.text(this, node);
      case AlarmSubject.Disk(var node, var disk) -> TITLES.text(this, node, disk);
      case AlarmSubject.Group(var nodes) -> Text.of(AlarmMsg.LINK_DEGRADED_BETWEEN, nodes);
      case AlarmSubject.Link(var a, var b) -> TITLES.text(this, a, b);
      case AlarmSubject.Property(_, var label) -> TITLES.text(this, label);
    };
  }

  /** Whether the details of such an alarm are a more exact title. */
  public boolean hasDetailsInTitle() {
    return this == NODE_DOWN
        || this == REQUESTS_FAILING
        || this == LINK_DEGRADED
        || this == CERTIFICATE_REFUSED
        || this == STORE_CORRUPT
        || this == STORE_ALARM
        || this == QUARANTINED
        || this == CORRUPTION_FOUND;
  }

  /** Whether it says what clients get, and not why. */
  public boolean isAboutClients() {
    return this == SERVICE_UNAVAILABLE
        || this == REQUESTS_FAILING
        || this == SHED_RATE
        || this == DEGRADED;
  }

  /** Whether it leaves the cause of a fault open. A trainee on call gets only these alarms. */
  public boolean isSymptom() {
    return switch (this) {
      case SAFETY_BROKEN,
          QUORUM_LOST,
          NO_LEADER,
          EMERGENCY,
          QUORUM_MARGIN_ZERO,
          LEADER_FLAPPING,
          REPLICA_LAGGING,
          BREAKER_OPEN,
          REPAIR_FAILED,
          FORCE_EXPIRING ->
          true;
      default -> isAboutClients();
    };
  }

  /** The condition for the alarm. */
  public Text condition() {
    return CONDITIONS.text(this);
  }

  /** The usual cause. */
  public Text cause() {
    return CAUSES.text(this);
  }

  /** What happens if the operator does not respond. */
  public Text consequence() {
    return CONSEQUENCES.text(this);
  }

  /** The recommended response. */
  public Text guidance() {
    return GUIDANCE.text(this);
  }
}
