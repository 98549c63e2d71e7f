package io.lifeboat.console.application.state.alarm;

import static io.lifeboat.console.application.state.alarm.AlarmDisplay.DEGRADATION;
import static io.lifeboat.console.application.state.alarm.AlarmDisplay.DETECTION;
import static io.lifeboat.console.application.state.alarm.AlarmDisplay.LINKS;
import static io.lifeboat.console.application.state.alarm.AlarmDisplay.LOGS;
import static io.lifeboat.console.application.state.alarm.AlarmDisplay.NODE;
import static io.lifeboat.console.application.state.alarm.AlarmDisplay.OVERVIEW;
import static io.lifeboat.console.application.state.alarm.AlarmDisplay.SECURITY;
import static io.lifeboat.console.application.state.alarm.AlarmDisplay.TIMELINE;
import static io.lifeboat.console.application.state.alarm.AlarmPriority.CRITICAL;
import static io.lifeboat.console.application.state.alarm.AlarmPriority.HIGH;
import static io.lifeboat.console.application.state.alarm.AlarmPriority.LOW;
import static io.lifeboat.console.application.state.alarm.AlarmPriority.MEDIUM;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.ABOUT_CLIENTS;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.ABOUT_WORKERS;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.ALERT;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.DAMAGE;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.DETAILED_TITLE;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.DISRUPTS;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.PER_NODE;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.REFUSES_WRITES;
import static io.lifeboat.console.application.state.alarm.AlarmTrait.SYMPTOM;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.Set;

/**
 * The catalogue of alarms. Each constant names its priority, the most helpful display, its delays
 * and its traits. Its texts are found by name: title, condition, cause, consequence and guidance. A
 * condition must hold for the <em>on-delay</em> before the alarm is raised, and be gone for the
 * <em>off-delay</em> before it counts as cleared.
 *
 * <p>Delays that depend on Raft's election timeout are given in multiples of it. The engine lets a
 * follower wait between one and two election timeouts, at random, before it asks for votes, so even
 * a healthy election leaves the cluster without a leader for more than one timeout (measured: 535
 * to 670 ms at 500 ms). An election should not raise an alarm, so the delay is two timeouts.
 */
public enum AlarmKind {
  SAFETY_BROKEN(CRITICAL, LOGS, 0, 0, 0, SYMPTOM),
  QUORUM_LOST(CRITICAL, OVERVIEW, 500, 0, 1_000, SYMPTOM),
  NO_LEADER(CRITICAL, TIMELINE, 0, 2, 1_000, SYMPTOM),
  SERVICE_UNAVAILABLE(CRITICAL, DEGRADATION, 0, 2, 1_000, ABOUT_CLIENTS),
  REPLICA_DIFFERS(CRITICAL, DETECTION, 0, 0, 0, PER_NODE, DAMAGE),
  CANNOT_TELL(CRITICAL, DETECTION, 0, 0, 0, DAMAGE),
  STORE_CORRUPT(CRITICAL, DETECTION, 0, 0, 1_000, DETAILED_TITLE, REFUSES_WRITES),
  STALE_WRITES(CRITICAL, OVERVIEW, 0, 0, 0, ABOUT_WORKERS),
  EMERGENCY(CRITICAL, DEGRADATION, 5_000, 0, 1_000, SYMPTOM),
  INSUFFICIENT_MEMBERS(CRITICAL, OVERVIEW, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  MEMBER_WITHOUT_LEADER(CRITICAL, LINKS, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  GRPC_REQUESTS_SLOW(CRITICAL, DEGRADATION, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  QUOTA_LOW_SPACE(CRITICAL, DETECTION, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  REQUESTS_FAILING(HIGH, DEGRADATION, 2_500, 3, 2_000, DETAILED_TITLE, ABOUT_CLIENTS),
  QUORUM_MARGIN_ZERO(HIGH, OVERVIEW, 1_000, 0, 1_000, SYMPTOM),
  STALE_LEADER(HIGH, NODE, 1_000, 0, 500, PER_NODE),
  REPLICA_NOT_APPLYING(HIGH, LOGS, 4_000, 0, 1_000, PER_NODE),
  DISK_FULL(HIGH, LOGS, 0, 0, 1_000, DISRUPTS),
  STORE_FULL(HIGH, DETECTION, 0, 0, 2_000, REFUSES_WRITES),
  NO_SPACE(HIGH, LOGS, 0, 0, 1_000, REFUSES_WRITES),
  NO_CREDENTIALS(HIGH, OVERVIEW, 0, 0, 1_000, REFUSES_WRITES),
  STORE_ALARM(HIGH, OVERVIEW, 0, 0, 1_000, DETAILED_TITLE),
  SLOW_DISK(HIGH, LOGS, 0, 0, 1_000, PER_NODE, DISRUPTS),
  CERTIFICATE_REFUSED(HIGH, SECURITY, 0, 0, 1_000, DETAILED_TITLE, DISRUPTS),

  CORRUPTION_FOUND(HIGH, DETECTION, 0, 0, 0, PER_NODE, DETAILED_TITLE, DAMAGE),
  QUARANTINED(HIGH, DETECTION, 0, 0, 0, PER_NODE, DETAILED_TITLE, DAMAGE),
  NO_ACTIVE_WORKER(HIGH, OVERVIEW, 1_000, 0, 1_000, ABOUT_WORKERS),
  TOKENS_SET_BACK(HIGH, OVERVIEW, 0, 0, 0, ABOUT_WORKERS),
  LEADER_FLAPPING(MEDIUM, TIMELINE, 0, 0, 0, SYMPTOM),
  REPLICA_LAGGING(MEDIUM, LOGS, 2_000, 0, 1_000, PER_NODE, SYMPTOM),
  STORE_NEARLY_FULL(MEDIUM, DETECTION, 0, 0, 1_000),
  CERTIFICATE_EXPIRING(MEDIUM, SECURITY, 0, 0, 1_000),

  SHED_RATE(MEDIUM, DEGRADATION, 0, 0, 2_000, ABOUT_CLIENTS),
  BREAKER_OPEN(MEDIUM, DEGRADATION, 0, 0, 2_000, SYMPTOM),
  POLICY_FAULTED(MEDIUM, DEGRADATION, 0, 0, 1_000),
  REPAIR_FAILED(MEDIUM, DETECTION, 0, 0, 0, PER_NODE, SYMPTOM),
  MEMBERS_DOWN(MEDIUM, OVERVIEW, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  HIGH_LEADER_CHANGES(MEDIUM, TIMELINE, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  FAILED_GRPC_REQUESTS(MEDIUM, DEGRADATION, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  FAILED_PROPOSALS(MEDIUM, DEGRADATION, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  COMMUNICATION_SLOW(MEDIUM, LINKS, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  HIGH_FSYNC_DURATIONS(MEDIUM, NODE, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  HIGH_COMMIT_DURATIONS(MEDIUM, NODE, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  DATABASE_GROWTH(MEDIUM, DETECTION, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  HIGH_FRAGMENTATION(MEDIUM, DETECTION, 5_000, 0, 2_000, DETAILED_TITLE, ALERT),
  DEGRADED(LOW, DEGRADATION, 5_000, 0, 1_000, ABOUT_CLIENTS),
  NODE_DOWN(LOW, OVERVIEW, 1_000, 0, 0, PER_NODE, DETAILED_TITLE, DISRUPTS),
  FORCE_EXPIRING(LOW, DEGRADATION, 0, 0, 0, SYMPTOM),
  LINK_DEGRADED(LOW, LINKS, 1_000, 0, 2_000, DETAILED_TITLE),
  SCRUB_OVERDUE(LOW, DETECTION, 0, 0, 0, PER_NODE);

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

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable set
  private final Set<AlarmTrait> traits;

  /** The on-delay is {@code onDelayMs} plus this many election timeouts. */
  AlarmKind(
      AlarmPriority priority,
      AlarmDisplay display,
      long onDelayMs,
      int onDelayElectionTimeouts,
      long offDelayMs,
      AlarmTrait... traits) {
    this.priority = priority;
    this.display = display;
    this.onDelayMs = onDelayMs;
    this.onDelayElectionTimeouts = onDelayElectionTimeouts;
    this.offDelayMs = offDelayMs;
    this.traits = ImmutableSet.copyOf(traits);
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
    return has(DETAILED_TITLE);
  }

  /** Whether it says what clients get, and not why. */
  public boolean isAboutClients() {
    return has(ABOUT_CLIENTS);
  }

  public boolean isAboutWorkers() {
    return has(ABOUT_WORKERS);
  }

  /** Whether it leaves the cause of a fault open. A trainee on call gets these alarms. */
  public boolean isSymptom() {
    return has(SYMPTOM) || isAboutClients();
  }

  /** Whether the monitoring of an external engine has it. A trainee on call gets these too. */
  public boolean isAlert() {
    return has(ALERT);
  }

  boolean has(AlarmTrait trait) {
    return traits.contains(trait);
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
