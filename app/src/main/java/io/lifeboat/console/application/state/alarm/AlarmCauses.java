package io.lifeboat.console.application.state.alarm;

import static io.lifeboat.console.application.state.alarm.AlarmKind.BREAKER_OPEN;
import static io.lifeboat.console.application.state.alarm.AlarmKind.DEGRADED;
import static io.lifeboat.console.application.state.alarm.AlarmKind.DISK_FULL;
import static io.lifeboat.console.application.state.alarm.AlarmKind.EMERGENCY;
import static io.lifeboat.console.application.state.alarm.AlarmKind.LEADER_FLAPPING;
import static io.lifeboat.console.application.state.alarm.AlarmKind.LINK_DEGRADED;
import static io.lifeboat.console.application.state.alarm.AlarmKind.NODE_DOWN;
import static io.lifeboat.console.application.state.alarm.AlarmKind.NO_LEADER;
import static io.lifeboat.console.application.state.alarm.AlarmKind.QUARANTINED;
import static io.lifeboat.console.application.state.alarm.AlarmKind.QUORUM_LOST;
import static io.lifeboat.console.application.state.alarm.AlarmKind.QUORUM_MARGIN_ZERO;
import static io.lifeboat.console.application.state.alarm.AlarmKind.REPLICA_NOT_APPLYING;
import static io.lifeboat.console.application.state.alarm.AlarmKind.SERVICE_UNAVAILABLE;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.NodeId;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Defines which alarms can cause others, as listed in the manual. The relation has no cycles.
 *
 * @param severalMissing whether members are missing for more than one reason
 */
record AlarmCauses(boolean severalMissing) {
  private static final Set<AlarmKind> AFTER_REFUSAL =
      ImmutableSet.of(
          AlarmKind.CERTIFICATE_EXPIRING,
          LINK_DEGRADED,
          AlarmKind.REPLICA_LAGGING,
          AlarmKind.STALE_LEADER,
          QUORUM_MARGIN_ZERO);

  private static final Set<AlarmKind> AFTER_SLOW_DISK =
      ImmutableSet.of(
          LINK_DEGRADED,
          AlarmKind.REPLICA_LAGGING,
          REPLICA_NOT_APPLYING,
          AlarmKind.STALE_LEADER,
          LEADER_FLAPPING);

  private static final Set<AlarmKind> OVERLOAD =
      ImmutableSet.of(
          EMERGENCY, BREAKER_OPEN, AlarmKind.REQUESTS_FAILING, DEGRADED, AlarmKind.SHED_RATE);

  /** A failure raises its client-facing alarms within this time. */
  private static final long AT_ONCE_MICROS = 15_000_000;

  /** A consequence may be detected this much before its cause, which may have a longer delay. */
  private static final long EARLIER_MICROS = 5_000_000;

  /** Links that one fault cuts are detected as degraded within this time. */
  private static final long TOGETHER_MICROS = 2_000_000;

  /** The service-wide conditions that can cause each other, causes first. */
  private static final Map<AlarmKind, Set<AlarmKind>> SERVICE = serviceAlarmCauses();

  private static Map<AlarmKind, Set<AlarmKind>> serviceAlarmCauses() {
    Map<AlarmKind, Set<AlarmKind>> causes = new EnumMap<>(AlarmKind.class);
    Set<AlarmKind> before = EnumSet.of(QUORUM_LOST, LEADER_FLAPPING);
    for (AlarmKind kind :
        new AlarmKind[] {
          NO_LEADER,
          SERVICE_UNAVAILABLE,
          EMERGENCY,
          BREAKER_OPEN,
          AlarmKind.REQUESTS_FAILING,
          DEGRADED,
          AlarmKind.SHED_RATE,
          AlarmKind.FORCE_EXPIRING
        }) {
      causes.put(kind, Collections.unmodifiableSet(EnumSet.copyOf(before)));
      before.add(kind);
    }
    return causes;
  }

  /**
   * The period during which an alarm is raised. It ends at {@link Long#MAX_VALUE} while the alarm
   * holds.
   */
  record Span(AlarmKey key, long raisedMicros, long clearedMicros) {}

  /** Whether such an alarm explains missing members. */
  static boolean canExplainMissingMembers(AlarmKey alarm) {
    return alarm.kind() == NODE_DOWN || alarm.kind() == QUARANTINED || isPartition(alarm);
  }

  /** Whether the first alarm is a cause of the second. */
  boolean isCause(Span cause, Span effect) {
    if (hasAbsorbed(cause, effect)) {
      return true;
    }
    return !cause.key().equals(effect.key())
        && (cause.raisedMicros() <= effect.raisedMicros() + EARLIER_MICROS
            || canFollowLate(cause, effect))
        && cause.clearedMicros() >= effect.raisedMicros() - EARLIER_MICROS
        && canCause(cause, effect);
  }

  /**
   * Whether an alarm cleared because things got worse: a link became part of a partition, or the
   * quorum without a margin was lost.
   */
  private static boolean hasAbsorbed(Span worse, Span effect) {
    boolean includes =
        isPartition(worse.key())
            ? effect.key().subject() instanceof AlarmSubject.Link && hasCommonSubject(worse, effect)
            : worse.key().kind() == QUORUM_LOST && effect.key().kind() == QUORUM_MARGIN_ZERO;
    return includes && Math.abs(effect.clearedMicros() - worse.raisedMicros()) <= TOGETHER_MICROS;
  }

  /**
   * Whether an alarm may be raised long after the one that it groups: nodes fail one by one, a
   * store fills slowly, and under overload the service level may fall long after the first requests
   * were refused.
   */
  private static boolean canFollowLate(Span cause, Span effect) {
    AlarmKind kind = effect.key().kind();
    return cause.raisedMicros() <= effect.clearedMicros()
        && (kind == NODE_DOWN
            || kind == AlarmKind.STORE_NEARLY_FULL
            || (OVERLOAD.contains(kind) && OVERLOAD.contains(cause.key().kind())));
  }

  private boolean canCause(Span cause, Span effect) {
    AlarmKind kind = cause.key().kind();
    if (kind == AlarmKind.CERTIFICATE_REFUSED && AFTER_REFUSAL.contains(effect.key().kind())) {
      return true;
    }
    if (kind == AlarmKind.SLOW_DISK && AFTER_SLOW_DISK.contains(effect.key().kind())) {
      return hasCommonSubject(effect, cause);
    }
    if (effect.key().kind() == AlarmKind.REQUESTS_FAILING
        && (kind == LINK_DEGRADED || kind.has(AlarmTrait.DAMAGE))) {
      return effect.raisedMicros() <= cause.raisedMicros() + AT_ONCE_MICROS;
    }
    return switch (effect.key().kind()) {
      case NO_LEADER,
          SERVICE_UNAVAILABLE,
          EMERGENCY,
          BREAKER_OPEN,
          REQUESTS_FAILING,
          DEGRADED,
          SHED_RATE,
          FORCE_EXPIRING ->
          SERVICE.getOrDefault(effect.key().kind(), Set.of()).contains(kind)
              || isRecentDisruption(cause, effect)
              || (kind.has(AlarmTrait.REFUSES_WRITES) && OVERLOAD.contains(effect.key().kind()))
              || (kind.has(AlarmTrait.DAMAGE)
                  && (effect.key().kind() == DEGRADED
                      || effect.key().kind() == AlarmKind.SHED_RATE));
      case QUORUM_MARGIN_ZERO -> !severalMissing && canExplainMissingMembers(cause.key());
      case NODE_DOWN -> kind == QUORUM_LOST || (severalMissing && kind == QUORUM_MARGIN_ZERO);
      case STALE_LEADER -> isPartition(cause.key()) && hasCommonSubject(cause, effect);
      case REPLICA_LAGGING ->
          hasCommonSubject(cause, effect)
              && (kind == LINK_DEGRADED || kind == REPLICA_NOT_APPLYING || kind == DISK_FULL);
      case REPLICA_NOT_APPLYING -> kind == DISK_FULL && hasCommonSubject(cause, effect);
      case CORRUPTION_FOUND -> kind == QUARANTINED && hasCommonSubject(cause, effect);

      case STORE_NEARLY_FULL -> kind == AlarmKind.STORE_FULL;
      case LINK_DEGRADED -> kind == QUORUM_LOST || isCutTogether(cause, effect);
      default -> false;
    };
  }

  /** Whether a failure that clients notice happened just before. */
  private static boolean isRecentDisruption(Span cause, Span effect) {
    AlarmKey key = cause.key();
    return (key.kind().has(AlarmTrait.DISRUPTS) || isPartition(key))
        && effect.raisedMicros() <= cause.raisedMicros() + AT_ONCE_MICROS;
  }

  /** Whether nodes are cut off from others, rather than a single link being degraded. */
  private static boolean isPartition(AlarmKey alarm) {
    return alarm.kind() == LINK_DEGRADED && !(alarm.subject() instanceof AlarmSubject.Link);
  }

  private static boolean hasCommonSubject(Span cause, Span effect) {
    Set<NodeId> nodes = cause.key().subject().nodes();
    return nodes.isEmpty() || !Collections.disjoint(nodes, effect.key().subject().nodes());
  }

  /** Of several links that were cut together, the first by name represents all. */
  private static boolean isCutTogether(Span cause, Span effect) {
    return cause.key().kind() == LINK_DEGRADED
        && cause.key().subject() instanceof AlarmSubject.Link
        && effect.key().subject() instanceof AlarmSubject.Link
        && Math.abs(cause.raisedMicros() - effect.raisedMicros()) <= TOGETHER_MICROS
        && cause.key().id().compareTo(effect.key().id()) < 0;
  }
}
