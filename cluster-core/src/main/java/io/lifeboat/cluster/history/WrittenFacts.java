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
import io.lifeboat.cluster.model.NodeId;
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
  private static final Role[] ROLES = Role.values();
  private static final MessageKind[] MESSAGES = MessageKind.values();
  private static final ClientAction[] ACTIONS = ClientAction.values();
  private static final OperationEnding[] ENDINGS = OperationEnding.values();
  private static final MemberType[] MEMBER_TYPES = MemberType.values();
  private static final FaultKind[] FAULTS = FaultKind.values();
  private static final FaultPhase[] PHASES = FaultPhase.values();
  private static final ScanOccasion[] OCCASIONS = ScanOccasion.values();
  private static final ScanVerdict[] VERDICTS = ScanVerdict.values();
  private static final SwitchName[] SWITCHES = SwitchName.values();
  private static final DegradeSwitch[] DEGRADE_SWITCHES = DegradeSwitch.values();
  private static final SwitchPosition[] POSITIONS = SwitchPosition.values();

  private WrittenFacts(byte[] bytes, int from, int end) {
    super(bytes, from, end);
  }

  /** The fact in these bytes; null when it is of another kind or written differently. */
  static @Nullable FactRecord read(byte[] bytes, int from, int length) {
    return new WrittenFacts(bytes, from, from + length).record();
  }

  private @Nullable FactRecord record() {
    long sequence = number("{\"sequence\":");
    long micros = number(",\"atMicros\":");
    String observer = observer(",\"observer\":\"");
    String cause = optionalText(",\"cause\":\"");
    expect(",\"fact\":{\"kind\":\"");
    Fact fact = fact();
    expect("}}");
    return fact == null || !isWhole()
        ? null
        : new FactRecord(
            sequence, micros, observer, cause == null ? null : new CommandId(cause), fact);
  }

  /** Half of all facts are of the first two kinds, so their names are not copied. */
  private @Nullable Fact fact() {
    if (starts("node-levels\"")) {
      return new Fact.NodeLevels(
          node(",\"node\":\""),
          number(",\"term\":"),
          optionalNode(",\"leader\":\""),
          number(",\"commitIndex\":"),
          number(",\"appliedIndex\":"),
          number(",\"lastLogIndex\":"));
    }
    if (starts("leader-heard\"")) {
      return new Fact.LeaderHeard(
          node(",\"node\":\""),
          node(",\"leader\":\""),
          number(",\"term\":"),
          number(",\"heardAtMicros\":"));
    }
    return periodic(text(""));
  }

  private @Nullable Fact periodic(String kind) {
    return switch (kind) {
      case "replication" ->
          new Fact.Replication(
              node(",\"leader\":\""), number(",\"term\":"), list(",\"members\":[", this::progress));
      case "replica-digest" ->
          new Fact.ReplicaDigest(
              node(",\"node\":\""), number(",\"index\":"), text(",\"digest\":\""));
      case "client-tally" ->
          new Fact.ClientTally(
              number(",\"acknowledged\":"),
              number(",\"refused\":"),
              number(",\"failed\":"),
              number(",\"notKnown\":"));
      case "client-operations" -> clientOperations();
      case "traffic" ->
          new Fact.Traffic(number(",\"periodMs\":"), list(",\"links\":[", this::link));
      case "suspicions" -> new Fact.Suspicions(list(",\"links\":[", this::suspicion));
      case "log-block" ->
          new Fact.LogBlock(
              node(",\"node\":\""),
              number(",\"fromIndex\":"),
              number(",\"toIndex\":"),
              number(",\"term\":"),
              text(",\"digest\":\""));
      case "log-shape" ->
          new Fact.LogShape(
              node(",\"node\":\""),
              number(",\"firstIndex\":"),
              number(",\"lastIndex\":"),
              number(",\"snapshotIndex\":"),
              list(",\"runs\":[", this::run));
      case "operation-history" ->
          new Fact.OperationHistory(
              number(",\"number\":"),
              list(",\"operations\":[", this::operation),
              number(",\"completeUntilMicros\":"),
              number(",\"notFollowed\":"));
      case "operations-judged" ->
          new Fact.OperationsJudged(
              truth(",\"linearizable\":"),
              number(",\"operations\":"),
              number(",\"keys\":"),
              number(",\"notFollowed\":"),
              null,
              null,
              number(",\"untilMicros\":"));
      case "replicas-agree" ->
          new Fact.ReplicasAgree(
              number(",\"index\":"),
              text(",\"digest\":\""),
              list(",\"nodes\":[", () -> node("\"")));
      case "node-scrubbed" -> nodeScrubbed();
      default -> change(kind);
    };
  }

  private @Nullable Fact change(String kind) {
    return switch (kind) {
      case "message-sent" ->
          new Fact.MessageSent(
              node(",\"from\":\""),
              node(",\"to\":\""),
              constant(",\"message\":\"", MESSAGES),
              number(",\"term\":"));
      case "message-answered" ->
          new Fact.MessageAnswered(
              node(",\"from\":\""),
              node(",\"to\":\""),
              constant(",\"message\":\"", MESSAGES),
              number(",\"term\":"),
              truth(",\"granted\":"));
      case "role-changed" ->
          new Fact.RoleChanged(
              node(",\"node\":\""), constant(",\"role\":\"", ROLES), number(",\"term\":"));
      case "term-advanced" -> new Fact.TermAdvanced(node(",\"node\":\""), number(",\"term\":"));
      case "leader-elected" -> new Fact.LeaderElected(node(",\"node\":\""), number(",\"term\":"));
      case "leader-ready" ->
          new Fact.LeaderReady(node(",\"node\":\""), number(",\"term\":"), number(",\"index\":"));
      case "stepped-down" -> new Fact.SteppedDown(node(",\"node\":\""), number(",\"term\":"));
      case "first-write-acknowledged" ->
          new Fact.FirstWriteAcknowledged(node(",\"leader\":\""), number(",\"term\":"));
      case "service-unavailable" -> new Fact.ServiceUnavailable(number(",\"sinceMicros\":"));
      case "service-available" -> new Fact.ServiceAvailable(number(",\"unavailableMs\":"));
      case "configuration-changed" ->
          new Fact.ConfigurationChanged(
              node(",\"node\":\""),
              number(",\"index\":"),
              number(",\"term\":"),
              list(",\"members\":[", this::member));
      case "fault-changed" ->
          new Fact.FaultChanged(
              text(",\"id\":\""),
              constant(",\"fault\":\"", FAULTS),
              list(",\"targets\":[", () -> node("\"")),
              constant(",\"phase\":\"", PHASES),
              optionalNumber(",\"remainingMs\":"),
              optionalText(",\"evidence\":\""));
      case "switch-changed" ->
          new Fact.SwitchChanged(constant(",\"name\":\"", SWITCHES), truth(",\"on\":"));
      case "degrade-switch-changed" -> degradeSwitchChanged();
      default -> null;
    };
  }

  private Fact nodeScrubbed() {
    return new Fact.NodeScrubbed(
        node(",\"node\":\""),
        constant(",\"occasion\":\"", OCCASIONS),
        constant(",\"verdict\":\"", VERDICTS),
        number(",\"findings\":"),
        number(",\"records\":"),
        number(",\"bytes\":"),
        number(",\"firstIndex\":"),
        number(",\"lastIndex\":"),
        number(",\"snapshotIndex\":"),
        number(",\"micros\":"),
        list(",\"segments\":[", this::segment));
  }

  /** Only a switch that no operator has set. */
  private Fact degradeSwitchChanged() {
    return new Fact.DegradeSwitchChanged(
        constant(",\"name\":\"", DEGRADE_SWITCHES),
        constant(",\"position\":\"", POSITIONS),
        truth(",\"computedOn\":"),
        truth(",\"on\":"),
        truth(",\"local\":"),
        null,
        null,
        null,
        null);
  }

  private SegmentSummary segment() {
    SegmentSummary segment =
        new SegmentSummary(
            text("{\"file\":\""),
            number(",\"firstIndex\":"),
            number(",\"lastIndex\":"),
            number(",\"records\":"),
            number(",\"bytes\":"),
            number(",\"damaged\":"));
    expect('}');
    return segment;
  }

  private Member member() {
    Member member = new Member(node("{\"node\":\""), constant(",\"type\":\"", MEMBER_TYPES));
    expect('}');
    return member;
  }

  private TermRun run() {
    TermRun run = new TermRun(number("{\"fromIndex\":"), number(",\"term\":"));
    expect('}');
    return run;
  }

  private ClientOperation operation() {
    ClientOperation operation =
        new ClientOperation(
            text("{\"client\":\""),
            text(",\"key\":\""),
            constant(",\"action\":\"", ACTIONS),
            optionalText(",\"argument\":\""),
            optionalText(",\"expected\":\""),
            optionalText(",\"result\":\""),
            constant(",\"ending\":\"", ENDINGS),
            number(",\"calledMicros\":"),
            optionalNumber(",\"endedMicros\":"),
            optionalNumber(",\"revision\":"),
            optionalNode(",\"answeredBy\":\""));
    expect('}');
    return operation;
  }

  private Fact clientOperations() {
    return new Fact.ClientOperations(
        number(",\"periodMs\":"),
        number(",\"acknowledgedReads\":"),
        number(",\"acknowledgedWrites\":"),
        number(",\"refused\":"),
        number(",\"failed\":"),
        number(",\"notKnown\":"),
        small(",\"inFlight\":"),
        number(",\"p50Micros\":"),
        number(",\"p99Micros\":"),
        number(",\"maxMicros\":"));
  }

  private ReplicationProgress progress() {
    ReplicationProgress progress =
        new ReplicationProgress(
            node("{\"node\":\""),
            number(",\"nextIndex\":"),
            number(",\"matchIndex\":"),
            small(",\"failures\":"));
    expect('}');
    return progress;
  }

  private LinkSuspicion suspicion() {
    LinkSuspicion suspicion =
        new LinkSuspicion(
            node("{\"by\":\""), node(",\"of\":\""), number(",\"silentMs\":"), decimal(",\"phi\":"));
    expect('}');
    return suspicion;
  }

  private MessageCounts sent() {
    MessageCounts sent = MessageCounts.NONE;
    if (starts('}')) {
      return sent;
    }
    do {
      MessageKind kind = constant("\"", MESSAGES);
      refuseIf(sent.containsKey(kind));
      sent = sent.with(kind, number(":"));
    } while (starts(','));
    expect('}');
    return sent;
  }

  private LinkTraffic link() {
    NodeId from = node("{\"from\":\"");
    NodeId to = node(",\"to\":\"");
    expect(",\"sent\":{");
    MessageCounts sent = sent();
    long lost = number(",\"lost\":");
    Long rtt = optionalNumber(",\"rttMicros\":");
    Long most = optionalNumber(",\"rttMaxMicros\":");
    expect('}');
    return new LinkTraffic(from, to, sent, lost, rtt, most);
  }
}
