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
public record DegradationKnown(
    boolean degraded,
    boolean emergency,
    boolean policyFaulted,
    List<End> ends,
    @Nullable Long refusedUntilMicros,
    boolean breakerOpen) {

  /** No degradation is known. */
  public static final DegradationKnown NONE =
      new DegradationKnown(false, false, false, List.of(), null, false);

  /** An override that expires within this time is reported. */
  static final long NEAR_MICROS = 30L * 1_000_000;

  /**
   * The expiry of an operator override.
   *
   * @param name the stable name, such as "read-only"
   * @param label the display name
   * @param atMicros when it expires, on the fact clock
   */
  public record End(String name, Text label, long atMicros) {}

  public DegradationKnown {
    ends = List.copyOf(ends);
  }

  void enter(SignalBook found) {
    found.cluster(AlarmKind.DEGRADED, degraded);
    found.cluster(AlarmKind.EMERGENCY, emergency);
    found.cluster(AlarmKind.POLICY_FAULTED, policyFaulted);
    found.cluster(AlarmKind.BREAKER_OPEN, breakerOpen);
    if (refusedUntilMicros != null) {
      found.until(AlarmKey.cluster(AlarmKind.SHED_RATE), refusedUntilMicros);
    }
    for (End end : ends) {
      AlarmSubject subject = new AlarmSubject.Property(end.name(), end.label());
      AlarmKey key = new AlarmKey(AlarmKind.FORCE_EXPIRING, subject);
      found.between(key, end.atMicros() - NEAR_MICROS, end.atMicros());
    }
  }
}
