package io.lifeboat.cluster.history;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageCounts;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.model.SegmentSummary;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TermRun;
import org.jspecify.annotations.Nullable;

/**
 * Reads the most frequent facts directly from the bytes that {@link FactJson} writes. If a single
 * byte differs, {@link FactJson} reads the line, so both accept the same lines with the same
 * meaning.
 */
final class WrittenFacts extends WrittenLine {
  private static final Literal NODE_LEVELS = quoted("node-levels");
  private static final Literal LEADER_HEARD = quoted("leader-heard");
  private static final Names<Role> ROLES = new Names<>(Role.values());
  private static final Names<MessageKind> MESSAGES = new Names<>(MessageKind.values());
  private static final Names<ClientAction> ACTIONS = new Names<>(ClientAction.values());
  private static final Names<OperationEnding> ENDINGS = new Names<>(OperationEnding.values());
  private static final Names<MemberType> MEMBER_TYPES = new Names<>(MemberType.values());
  private static final Names<FaultKind> FAULTS = new Names<>(FaultKind.values());
  private static final Names<FaultPhase> PHASES = new Names<>(FaultPhase.values());
  private static final Names<ScanOccasion> OCCASIONS = new Names<>(ScanOccasion.values());
  private static final Names<ScanVerdict> VERDICTS = new Names<>(ScanVerdict.values());
  private static final Names<SwitchName> SWITCHES = new Names<>(SwitchName.values());
  private static final Names<DegradeSwitch> DEGRADE_SWITCHES = new Names<>(DegradeSwitch.values());
  private static final Names<SwitchPosition> POSITIONS = new Names<>(SwitchPosition.values());

  private WrittenFacts(byte[] bytes, int from, int end) {
    super(bytes, from, end);
  }

  /** The fact in these bytes; null when it is of another kind or written differently. */
  static @Nullable FactRecord read(byte[] bytes, int from, int length) {
    return new WrittenFacts(bytes, from, from + length).record();
  }

  private @Nullable FactRecord record() {
    open();
    long sequence = number(Field.SEQUENCE);
    long micros = number(Field.AT_MICROS);
    String observer = observer(Field.OBSERVER);
    String cause = optionalText(Field.CAUSE);
    expect(Field.FACT);
    open();
    expect(Field.KIND);
    Fact fact = fact();
    expect('}');
    expect('}');
    return fact == null || !isWhole()
        ? null
        : new FactRecord(
            sequence, micros, observer, cause == null ? null : new CommandId(cause), fact);
  }

  /** Half of all facts are of the first two kinds, so their names are not copied. */
  private @Nullable Fact fact() {
    if (starts(NODE_LEVELS)) {
      return new Fact.NodeLevels(
          node(Field.NODE),
          number(Field.TERM),
          optionalNode(Field.LEADER),
          number(Field.COMMIT_INDEX),
          number(Field.APPLIED_INDEX),
          number(Field.LAST_LOG_INDEX));
    }
    if (starts(LEADER_HEARD)) {
      return new Fact.LeaderHeard(
          node(Field.NODE), node(Field.LEADER), number(Field.TERM), number(Field.HEARD_AT_MICROS));
    }
    return periodic(text());
  }

  private @Nullable Fact periodic(String kind) {
    return switch (kind) {
      case "replication" ->
          new Fact.Replication(
              node(Field.LEADER), number(Field.TERM), objects(Field.MEMBERS, this::progress));
      case "replica-digest" ->
          new Fact.ReplicaDigest(node(Field.NODE), number(Field.INDEX), text(Field.DIGEST));
      case "client-tally" ->
          new Fact.ClientTally(
              number(Field.ACKNOWLEDGED),
              number(Field.REFUSED),
              number(Field.FAILED),
              number(Field.NOT_KNOWN));
      case "client-operations" -> clientOperations();
      case "traffic" -> new Fact.Traffic(number(Field.PERIOD_MS), objects(Field.LINKS, this::link));
      case "suspicions" -> new Fact.Suspicions(objects(Field.LINKS, this::suspicion));
      case "log-block" ->
          new Fact.LogBlock(
              node(Field.NODE),
              number(Field.FROM_INDEX),
              number(Field.TO_INDEX),
              number(Field.TERM),
              text(Field.DIGEST));
      case "log-shape" ->
          new Fact.LogShape(
              node(Field.NODE),
              number(Field.FIRST_INDEX),
              number(Field.LAST_INDEX),
              number(Field.SNAPSHOT_INDEX),
              objects(Field.RUNS, this::run));
      case "operation-history" ->
          new Fact.OperationHistory(
              number(Field.NUMBER),
              objects(Field.OPERATIONS, this::operation),
              number(Field.COMPLETE_UNTIL_MICROS),
              number(Field.NOT_FOLLOWED));
      case "operations-judged" ->
          new Fact.OperationsJudged(
              truth(Field.LINEARIZABLE),
              number(Field.OPERATIONS),
              number(Field.KEYS),
              number(Field.NOT_FOLLOWED),
              null,
              null,
              number(Field.UNTIL_MICROS));
      case "replicas-agree" ->
          new Fact.ReplicasAgree(number(Field.INDEX), text(Field.DIGEST), nodes(Field.NODES));
      case "node-scrubbed" -> nodeScrubbed();
      default -> change(kind);
    };
  }

  private @Nullable Fact change(String kind) {
    return switch (kind) {
      case "message-sent" ->
          new Fact.MessageSent(
              node(Field.FROM),
              node(Field.TO),
              constant(Field.MESSAGE, MESSAGES),
              number(Field.TERM));
      case "message-answered" ->
          new Fact.MessageAnswered(
              node(Field.FROM),
              node(Field.TO),
              constant(Field.MESSAGE, MESSAGES),
              number(Field.TERM),
              truth(Field.GRANTED));
      case "role-changed" ->
          new Fact.RoleChanged(node(Field.NODE), constant(Field.ROLE, ROLES), number(Field.TERM));
      case "term-advanced" -> new Fact.TermAdvanced(node(Field.NODE), number(Field.TERM));
      case "leader-elected" -> new Fact.LeaderElected(node(Field.NODE), number(Field.TERM));
      case "leader-ready" ->
          new Fact.LeaderReady(node(Field.NODE), number(Field.TERM), number(Field.INDEX));
      case "stepped-down" -> new Fact.SteppedDown(node(Field.NODE), number(Field.TERM));
      case "first-write-acknowledged" ->
          new Fact.FirstWriteAcknowledged(node(Field.LEADER), number(Field.TERM));
      case "service-unavailable" -> new Fact.ServiceUnavailable(number(Field.SINCE_MICROS));
      case "service-available" -> new Fact.ServiceAvailable(number(Field.UNAVAILABLE_MS));
      case "configuration-changed" ->
          new Fact.ConfigurationChanged(
              node(Field.NODE),
              number(Field.INDEX),
              number(Field.TERM),
              objects(Field.MEMBERS, this::member));
      case "fault-changed" ->
          new Fact.FaultChanged(
              text(Field.ID),
              constant(Field.FAULT, FAULTS),
              nodes(Field.TARGETS),
              constant(Field.PHASE, PHASES),
              optionalNumber(Field.REMAINING_MS),
              optionalText(Field.EVIDENCE));
      case "switch-changed" ->
          new Fact.SwitchChanged(constant(Field.NAME, SWITCHES), truth(Field.ON));
      case "degrade-switch-changed" -> degradeSwitchChanged();
      default -> null;
    };
  }

  private Fact nodeScrubbed() {
    return new Fact.NodeScrubbed(
        node(Field.NODE),
        constant(Field.OCCASION, OCCASIONS),
        constant(Field.VERDICT, VERDICTS),
        number(Field.FINDINGS),
        number(Field.RECORDS),
        number(Field.BYTES),
        number(Field.FIRST_INDEX),
        number(Field.LAST_INDEX),
        number(Field.SNAPSHOT_INDEX),
        number(Field.MICROS),
        objects(Field.SEGMENTS, this::segment));
  }

  /** Only a switch that no operator has set. */
  private Fact degradeSwitchChanged() {
    return new Fact.DegradeSwitchChanged(
        constant(Field.NAME, DEGRADE_SWITCHES),
        constant(Field.POSITION, POSITIONS),
        truth(Field.COMPUTED_ON),
        truth(Field.ON),
        truth(Field.LOCAL),
        null,
        null,
        null,
        null);
  }

  private SegmentSummary segment() {
    return new SegmentSummary(
        text(Field.FILE),
        number(Field.FIRST_INDEX),
        number(Field.LAST_INDEX),
        number(Field.RECORDS),
        number(Field.BYTES),
        number(Field.DAMAGED));
  }

  private Member member() {
    return new Member(node(Field.NODE), constant(Field.TYPE, MEMBER_TYPES));
  }

  private TermRun run() {
    return new TermRun(number(Field.FROM_INDEX), number(Field.TERM));
  }

  private ClientOperation operation() {
    return new ClientOperation(
        text(Field.CLIENT),
        text(Field.KEY),
        constant(Field.ACTION, ACTIONS),
        optionalText(Field.ARGUMENT),
        optionalText(Field.EXPECTED),
        optionalText(Field.RESULT),
        constant(Field.ENDING, ENDINGS),
        number(Field.CALLED_MICROS),
        optionalNumber(Field.ENDED_MICROS),
        optionalNumber(Field.REVISION),
        optionalNode(Field.ANSWERED_BY));
  }

  private Fact clientOperations() {
    return new Fact.ClientOperations(
        number(Field.PERIOD_MS),
        number(Field.ACKNOWLEDGED_READS),
        number(Field.ACKNOWLEDGED_WRITES),
        number(Field.REFUSED),
        number(Field.FAILED),
        number(Field.NOT_KNOWN),
        small(Field.IN_FLIGHT),
        number(Field.P50_MICROS),
        number(Field.P99_MICROS),
        number(Field.MAX_MICROS));
  }

  private ReplicationProgress progress() {
    return new ReplicationProgress(
        node(Field.NODE),
        number(Field.NEXT_INDEX),
        number(Field.MATCH_INDEX),
        small(Field.FAILURES));
  }

  private LinkSuspicion suspicion() {
    return new LinkSuspicion(
        node(Field.BY), node(Field.OF), number(Field.SILENT_MS), decimal(Field.PHI));
  }

  private LinkTraffic link() {
    return new LinkTraffic(
        node(Field.FROM),
        node(Field.TO),
        counts(Field.SENT),
        number(Field.LOST),
        optionalNumber(Field.RTT_MICROS),
        optionalNumber(Field.RTT_MAX_MICROS));
  }

  private MessageCounts counts(Field field) {
    expect(field);
    expect('{');
    MessageCounts counts = MessageCounts.NONE;
    for (boolean isFirst = true; continuesBefore('}', isFirst); isFirst = false) {
      MessageKind kind = constant(MESSAGES);
      expect(':');
      refuseIf(counts.containsKey(kind));
      counts = counts.with(kind, number());
    }
    return counts;
  }
}
