package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.ReplicationProgress;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.TermRun;
import java.util.EnumMap;
import java.util.Map;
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
    expect(",\"fact\":{\"kind\":\"");
    if (differs()) {
      return null;
    }
    Fact fact = fact();
    expect("}}");
    return fact == null || !isWhole()
        ? null
        : new FactRecord(sequence, micros, observer, null, fact);
  }

  private @Nullable Fact fact() {
    if (starts("node-levels\"")) {
      return nodeLevels();
    } else if (starts("leader-heard\"")) {
      return new Fact.LeaderHeard(
          node(",\"node\":\""),
          node(",\"leader\":\""),
          number(",\"term\":"),
          number(",\"heardAtMicros\":"));
    } else if (starts("replication\"")) {
      return new Fact.Replication(
          node(",\"leader\":\""), number(",\"term\":"), list(",\"members\":[", this::progress));
    } else if (starts("replica-digest\"")) {
      return new Fact.ReplicaDigest(
          node(",\"node\":\""), number(",\"index\":"), digest(",\"digest\":\""));
    } else if (starts("client-tally\"")) {
      return new Fact.ClientTally(
          number(",\"acknowledged\":"),
          number(",\"refused\":"),
          number(",\"failed\":"),
          number(",\"notKnown\":"));
    } else if (starts("client-operations\"")) {
      return clientOperations();
    } else if (starts("traffic\"")) {
      return new Fact.Traffic(number(",\"periodMs\":"), list(",\"links\":[", this::link));
    } else if (starts("suspicions\"")) {
      return new Fact.Suspicions(list(",\"links\":[", this::suspicion));
    }
    return lessFrequent();
  }

  private @Nullable Fact lessFrequent() {
    if (starts("message-sent\"")) {
      return new Fact.MessageSent(
          node(",\"from\":\""),
          node(",\"to\":\""),
          constant(",\"message\":\"", MESSAGES),
          number(",\"term\":"));
    } else if (starts("message-answered\"")) {
      return new Fact.MessageAnswered(
          node(",\"from\":\""),
          node(",\"to\":\""),
          constant(",\"message\":\"", MESSAGES),
          number(",\"term\":"),
          truth(",\"granted\":"));
    } else if (starts("log-block\"")) {
      return new Fact.LogBlock(
          node(",\"node\":\""),
          number(",\"fromIndex\":"),
          number(",\"toIndex\":"),
          number(",\"term\":"),
          digest(",\"digest\":\""));
    } else if (starts("log-shape\"")) {
      return new Fact.LogShape(
          node(",\"node\":\""),
          number(",\"firstIndex\":"),
          number(",\"lastIndex\":"),
          number(",\"snapshotIndex\":"),
          list(",\"runs\":[", this::run));
    } else if (starts("operation-history\"")) {
      return new Fact.OperationHistory(
          number(",\"number\":"),
          list(",\"operations\":[", this::operation),
          number(",\"completeUntilMicros\":"),
          number(",\"notFollowed\":"));
    } else if (starts("role-changed\"")) {
      return new Fact.RoleChanged(
          node(",\"node\":\""), constant(",\"role\":\"", ROLES), number(",\"term\":"));
    } else if (starts("term-advanced\"")) {
      return new Fact.TermAdvanced(node(",\"node\":\""), number(",\"term\":"));
    }
    return ofFailover();
  }

  private @Nullable Fact ofFailover() {
    if (starts("leader-elected\"")) {
      return new Fact.LeaderElected(node(",\"node\":\""), number(",\"term\":"));
    } else if (starts("leader-ready\"")) {
      return new Fact.LeaderReady(
          node(",\"node\":\""), number(",\"term\":"), number(",\"index\":"));
    } else if (starts("stepped-down\"")) {
      return new Fact.SteppedDown(node(",\"node\":\""), number(",\"term\":"));
    } else if (starts("first-write-acknowledged\"")) {
      return new Fact.FirstWriteAcknowledged(node(",\"leader\":\""), number(",\"term\":"));
    } else if (starts("service-unavailable\"")) {
      return new Fact.ServiceUnavailable(number(",\"sinceMicros\":"));
    } else if (starts("service-available\"")) {
      return new Fact.ServiceAvailable(number(",\"unavailableMs\":"));
    }
    return null;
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
            next(",\"answeredBy\":\"") ? node(",\"answeredBy\":\"") : null);
    expect('}');
    return operation;
  }

  private Fact nodeLevels() {
    NodeId node = node(",\"node\":\"");
    long term = number(",\"term\":");
    NodeId leader = next(",\"leader\":\"") ? node(",\"leader\":\"") : null;
    return new Fact.NodeLevels(
        node,
        term,
        leader,
        number(",\"commitIndex\":"),
        number(",\"appliedIndex\":"),
        number(",\"lastLogIndex\":"));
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

  private LinkTraffic link() {
    NodeId from = node("{\"from\":\"");
    NodeId to = node(",\"to\":\"");
    expect(",\"sent\":{");
    Map<MessageKind, Long> sent = new EnumMap<>(MessageKind.class);
    while (!differs() && !starts('}')) {
      if (!sent.isEmpty()) {
        expect(',');
      }
      MessageKind kind = constant("\"", MESSAGES);
      refuseIf(sent.put(kind, number(":")) != null);
    }
    long lost = number(",\"lost\":");
    Long rtt = optionalNumber(",\"rttMicros\":");
    Long most = optionalNumber(",\"rttMaxMicros\":");
    expect('}');
    return new LinkTraffic(from, to, sent, lost, rtt, most);
  }
}
