package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The known degradation at one moment, for alarms.
 *
 * @param degraded whether the service level is below normal, except for an emergency that no
 *     operator chose
 * @param emergency whether the service is at the level <em>emergency</em> without an operator's
 *     choice
 * @param policyFaulted whether the policy returns no valid table
 * @param ends when operator overrides expire
 * @param refusedUntilMicros when the refusal rate stops counting as too high unless further facts
 *     arrive; null while it is normal
 * @param breakerOpen whether the circuit breaker refuses requests
 */
public record DegradationConditions(
    boolean degraded,
    boolean emergency,
    boolean policyFaulted,
    List<OverrideExpiry> ends,
    @Nullable Long refusedUntilMicros,
    boolean breakerOpen) {

  /** An override that expires within this time is reported. */
  static final long NEAR_MICROS = 30L * 1_000_000;

  /**
   * The expiry of an operator override.
   *
   * @param name the stable name, such as "read-only"
   * @param label the display name
   * @param atMicros when it expires, on the fact clock
   */
  public record OverrideExpiry(String name, Text label, long atMicros) {}

  public DegradationConditions {
    ends = List.copyOf(ends);
  }

  void addSignalsTo(SignalCollector signals) {
    // An emergency does not raise "degraded" as well, but must not clear it.
    signals.addClusterCondition(
        AlarmKind.DEGRADED, degraded || (emergency && signals.wasRaised(AlarmKind.DEGRADED)));
    signals.addClusterCondition(AlarmKind.EMERGENCY, emergency);
    signals.addClusterCondition(AlarmKind.POLICY_FAULTED, policyFaulted);
    signals.addClusterCondition(AlarmKind.BREAKER_OPEN, breakerOpen);
    if (refusedUntilMicros != null) {
      signals.addUntil(AlarmKey.cluster(AlarmKind.SHED_RATE), refusedUntilMicros);
    }
    for (OverrideExpiry end : ends) {
      AlarmSubject subject = new AlarmSubject.Property(end.name(), end.label());
      AlarmKey key = new AlarmKey(AlarmKind.FORCE_EXPIRING, subject);
      signals.addBetween(key, end.atMicros() - NEAR_MICROS, end.atMicros());
    }
  }
}
