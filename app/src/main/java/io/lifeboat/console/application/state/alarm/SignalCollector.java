package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.alarm.AlarmContext.ViolatedProperty;
import io.lifeboat.console.application.text.Text;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the conditions that hold at one moment, for one fact. A condition that held before keeps
 * its start time.
 */
final class SignalCollector {
  private final Map<AlarmKey, Signal> before;
  private final int electionTimeoutMs;
  private final long settledMicros;
  private final Pauses pauses;
  private final long at;
  private final Map<AlarmKey, Signal> found = new HashMap<>();

  SignalCollector(
      Map<AlarmKey, Signal> before,
      int electionTimeoutMs,
      long settledMicros,
      Pauses pauses,
      long atMicros) {
    this.before = before;
    this.electionTimeoutMs = electionTimeoutMs;
    this.settledMicros = settledMicros;
    this.pauses = pauses;
    this.at = atMicros;
  }

  Map<AlarmKey, Signal> signals() {
    return found;
  }

  /** Adds a condition of the whole cluster, unless the cluster is still starting. */
  void addClusterCondition(AlarmKind kind, boolean holds) {
    if (holds) {
      AlarmKey key = AlarmKey.cluster(kind);
      put(key, Math.max(startMicros(key), settledMicros), Signal.NO_END, null);
    }
  }

  /** Whether a condition of the whole cluster has held for its on-delay until now. */
  boolean wasRaised(AlarmKind kind) {
    Signal last = before.get(AlarmKey.cluster(kind));
    return last != null && last.fromMicros() + last.onDelayMicros() <= at;
  }

  void addServiceUnavailable(@Nullable Long sinceMicros) {
    if (sinceMicros != null) {
      put(
          AlarmKey.cluster(AlarmKind.SERVICE_UNAVAILABLE),
          Math.max(sinceMicros, settledMicros),
          Signal.NO_END,
          null);
    }
  }

  /**
   * Adds a member that is down.
   *
   * @param margin how many more members may fail
   */
  void addNodeDown(NodeId node, int margin) {
    AlarmKey key = key(AlarmKind.NODE_DOWN, node);
    Text seen =
        margin < 0
            ? null
            : margin == 0
                ? Text.of(AlarmMsg.NODE_DOWN_NO_MARGIN, node)
                : AlarmKind.NODE_DOWN.title(key.subject());
    put(key, Math.max(startMicros(key), settledMicros), Signal.NO_END, seen);
  }

  void addNodeCondition(AlarmKind kind, NodeId node, boolean holds) {
    if (holds) {
      AlarmKey key = key(kind, node);
      put(key, startMicros(key), Signal.NO_END, null);
    }
  }

  /** Adds a condition with a known start, possibly in the future; null when it does not hold. */
  void addNodeCondition(AlarmKind kind, NodeId node, @Nullable Long fromMicros) {
    if (fromMicros != null) {
      put(key(kind, node), fromMicros, Signal.NO_END, null);
    }
  }

  /** The moment at which the machine has run for so long since this one, without its pauses. */
  long afterRunningFor(long fromMicros, long micros) {
    return fromMicros + micros + pauses.pausedMicrosSince(fromMicros);
  }

  /** Starts with the conditions that held before, except those of these kinds. */
  void keepAllExcept(Set<AlarmKind> kinds) {
    found.putAll(before);
    found.keySet().removeIf(key -> kinds.contains(key.kind()));
  }

  /**
   * Adds a condition with a known end, unless it is in the past or the cluster is still starting.
   */
  void addUntil(AlarmKey key, long untilMicros) {
    if (untilMicros > at) {
      put(key, Math.max(startMicros(key), settledMicros), untilMicros, null);
    }
  }

  /** Adds a condition with a known start and end, unless the end is in the past. */
  void addBetween(AlarmKey key, long fromMicros, long untilMicros) {
    if (untilMicros > at) {
      put(key, fromMicros, untilMicros, null);
    }
  }

  void addViolation(ViolatedProperty property) {
    AlarmSubject subject = new AlarmSubject.Property(property.name(), property.label());
    AlarmKey key = new AlarmKey(AlarmKind.SAFETY_BROKEN, subject);
    put(key, startMicros(key), Signal.NO_END, property.evidence());
  }

  void add(Condition condition) {
    AlarmKey key = condition.key();
    if (key.subject() instanceof AlarmSubject.Cluster) {
      addClusterCondition(key.kind(), true);
    } else {
      put(key, startMicros(key), Signal.NO_END, null);
    }
    if (condition.title() != null) {
      setTitle(key, condition.title());
    }
  }

  private static AlarmKey key(AlarmKind kind, NodeId node) {
    return new AlarmKey(kind, new AlarmSubject.Node(node));
  }

  /** Gives a condition that was added a more exact title than that of its kind. */
  void setTitle(AlarmKey key, Text title) {
    found.computeIfPresent(
        key,
        (_, was) ->
            new Signal(was.fromMicros(), was.untilMicros(), was.onDelayMicros(), null, title));
  }

  private void put(AlarmKey key, long from, long until, @Nullable Text evidence) {
    long delay = key.kind().onDelayMicros(electionTimeoutMs) + pauses.pausedMicrosSince(from);
    // An unchanged signal stays the same object, which later comparisons see at once.
    Signal last = before.get(key);
    boolean same =
        last != null
            && last.fromMicros() == from
            && last.untilMicros() == until
            && last.onDelayMicros() == delay
            && Objects.equals(last.evidence(), evidence)
            && last.title() == null;
    found.put(key, same ? last : new Signal(from, until, delay, evidence));
  }

  private long startMicros(AlarmKey key) {
    Signal last = before.get(key);
    return last == null || last.untilMicros() <= at ? at : Math.min(last.fromMicros(), at);
  }
}
