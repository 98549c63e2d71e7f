package io.lifeboat.console.application.state;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The service level, switches and policy, and the operators behind them. Values that were not
 * reported yet are missing, because they are not known.
 *
 * @param tolerance the tolerance level, or null while it is not known
 * @param level the service level, or null while it is not known
 * @param switches the switches that were reported
 * @param treatments how each class of requests is handled; empty while it is not known
 * @param trace the latest changes of request handling, oldest first, at most {@value #TRACE}
 * @param epochMicros the start of the fact clock, in microseconds since 1970, as precisely as it is
 *     known; null while it is not
 */
public record DegradationState(
    @Nullable ToleranceLevel tolerance,
    @Nullable LevelState level,
    Map<DegradeSwitch, SwitchState> switches,
    List<ClassTreatment> treatments,
    HealthHistory health,
    GatewayState gateway,
    PolicyState policy,
    Chronicle<TraceEntry> trace,
    @Nullable Long epochMicros) {
  private static final int TRACE = 100;
  private static final int HEALTHS = 600;
  private static final int FIGURES = 260;
  private static final int FLIPS = 40;

  /** The state before the first report. */
  public static final DegradationState NONE =
      new DegradationState(
          null,
          null,
          Map.of(),
          List.of(),
          new HealthHistory(Chronicle.ofCapacity(HEALTHS), Map.of()),
          new GatewayState(null, Chronicle.ofCapacity(FIGURES), Chronicle.ofCapacity(FLIPS)),
          new PolicyState(null, null, null, null, null),
          Chronicle.ofCapacity(TRACE),
          null);

  public DegradationState {
    switches = ImmutableMap.copyOf(switches);
    treatments = List.copyOf(treatments);
  }

  /**
   * The service level.
   *
   * @param cause the most important cause of the reduction; null when nothing is reduced
   * @param chosen the level an operator chose, or null while the policy decides
   * @param local whether only this gateway knows the choice so far
   * @param untilMillis when the choice expires, in milliseconds since 1970; null for never
   * @param untilMicros the same time on the fact clock, if it is known
   * @param sinceMicros when this level started, on the fact clock
   */
  public record LevelState(
      ServiceLevel level,
      @Nullable TreatmentCause cause,
      @Nullable ServiceLevel chosen,
      boolean local,
      @Nullable String by,
      @Nullable String reason,
      @Nullable Long untilMillis,
      @Nullable Long untilMicros,
      long sinceMicros) {}

  /**
   * A degrade switch.
   *
   * @param computedOn whether the policy wants it on
   * @param on whether it is on
   * @param local whether only this gateway knows the position so far
   * @param sinceMillis when it was set, in milliseconds since 1970
   * @param untilMillis when the policy decides again, in milliseconds since 1970; null for never
   * @param untilMicros the same time on the fact clock, if it is known
   */
  public record SwitchState(
      SwitchPosition position,
      boolean computedOn,
      boolean on,
      boolean local,
      @Nullable String by,
      @Nullable String reason,
      @Nullable Long sinceMillis,
      @Nullable Long untilMillis,
      @Nullable Long untilMicros) {

    public boolean isForced() {
      return position != SwitchPosition.AUTO;
    }

    /** Whether it is on, or was forced on and has no request to act on. */
    public boolean isTurnedOn() {
      return on || position == SwitchPosition.FORCED_ON;
    }
  }

  /** One measurement for policies. */
  public record HealthSnapshot(long atMicros, Health health) {}

  /**
   * What the policy was given, and what it reacts to.
   *
   * @param recent the latest measurements, oldest first, at most {@value #HEALTHS}, which is five
   *     minutes
   * @param reasons for each switch that the policy wants on now, inputs without which it would be
   *     off
   */
  public record HealthHistory(
      Chronicle<HealthSnapshot> recent, Map<DegradeSwitch, List<HealthInput>> reasons) {

    public @Nullable Health latest() {
      return recent.isEmpty() ? null : recent.getLast().health();
    }
  }

  /** The gateway's figures of one period. */
  public record GatewaySample(long atMicros, Fact.GatewayFigures figures) {
    public long fromMicros() {
      return atMicros - figures.periodMs() * 1_000;
    }
  }

  /**
   * A change of a switch, the policy, the chosen level or the tolerance level.
   *
   * @param turnedOn the switch, if one was turned on
   * @param before the traffic until then, if an operator made the change
   */
  public record Flip(
      long atMicros,
      boolean isByOperator,
      @Nullable DegradeSwitch turnedOn,
      @Nullable TrafficSummary before) {}

  /**
   * The gateway's own reports.
   *
   * @param breaker the last state of the circuit breaker, or null
   * @param recent the latest figures, oldest first, at most {@value #FIGURES}, which is a minute
   */
  public record GatewayState(
      @Nullable BreakerView breaker, Chronicle<GatewaySample> recent, Chronicle<Flip> flips) {
    /** The periods that ended after this time, oldest first. */
    public List<GatewaySample> since(long micros) {
      int first = recent.size();
      while (first > 0 && recent.get(first - 1).atMicros() > micros) {
        first--;
      }
      return recent.subList(first, recent.size());
    }

    public Optional<Flip> lastOperatorFlip() {
      return flips.last(1, 0, Flip::isByOperator).stream().findFirst();
    }

    public Optional<GatewaySample> latest() {
      return recent.isEmpty() ? Optional.empty() : Optional.of(recent.getLast());
    }

    public boolean isBreakerOpen() {
      return breaker != null && breaker.state() != BreakerState.CLOSED;
    }
  }

  /** A current fault of the policy. */
  public record LastPolicyFault(PolicyFault fault, long atMicros) {}

  /**
   * The active policy.
   *
   * @param source null while it is not known
   * @param by who activated it; null for the one a run starts with
   * @param sinceMillis when it was activated, in milliseconds since 1970
   * @param trouble null while it works
   * @param previous the policy that it replaced, or null
   */
  public record PolicyState(
      @Nullable PolicySource source,
      @Nullable String by,
      @Nullable Long sinceMillis,
      @Nullable LastPolicyFault trouble,
      @Nullable PolicySource previous) {}

  /**
   * A change in the handling of a class of requests.
   *
   * @param from null in the first table
   */
  public record Change(
      RequestKind kind,
      RequestPriority priority,
      @Nullable Treatment from,
      Treatment to,
      TreatmentCause causeBefore,
      TreatmentCause cause) {}

  /**
   * One decision.
   *
   * @param sequence the sequence number of its fact
   * @param basis why the policy changed its answer; null if it did not, and in older recordings
   */
  public record TraceEntry(
      long sequence,
      long atMicros,
      List<Change> changes,
      boolean isFirst,
      @Nullable DecisionBasis basis) {

    public TraceEntry {
      changes = List.copyOf(changes);
    }
  }

  /** The state of a switch; empty when it was not reported. */
  public Optional<SwitchState> switchOf(DegradeSwitch degradeSwitch) {
    return Optional.ofNullable(switches.get(degradeSwitch));
  }

  /** Whether this switch is known to be on. */
  public boolean isOn(DegradeSwitch degradeSwitch) {
    return switchOf(degradeSwitch).filter(SwitchState::on).isPresent();
  }

  /** Whether the service is known to be reduced. */
  public boolean isDegraded() {
    for (SwitchState each : switches.values()) {
      if (each.on()) {
        return true;
      }
    }
    return level != null && level.level() != ServiceLevel.NORMAL;
  }

  /** The tolerance level, if it is below Medium. */
  public Optional<ToleranceLevel> lowTolerance() {
    return Optional.ofNullable(tolerance).filter(each -> !each.degrades());
  }

  /** Requests are served in full until something else is reported. */
  public Treatment treatmentOf(RequestClass request) {
    return treatment(request.kind(), request.priority())
        .map(ClassTreatment::treatment)
        .orElse(Treatment.FULL);
  }

  /** How a class of requests is handled, if it is known. */
  public Optional<ClassTreatment> treatment(RequestKind kind, RequestPriority priority) {
    return treatments.stream()
        .filter(cell -> cell.kind() == kind && cell.priority() == priority)
        .findFirst();
  }
}
