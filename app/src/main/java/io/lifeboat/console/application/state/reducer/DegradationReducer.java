package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DegradationState.Change;
import io.lifeboat.console.application.state.DegradationState.GatewaySample;
import io.lifeboat.console.application.state.DegradationState.GatewayState;
import io.lifeboat.console.application.state.DegradationState.HealthHistory;
import io.lifeboat.console.application.state.DegradationState.HealthSnapshot;
import io.lifeboat.console.application.state.DegradationState.LastPolicyFault;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.DegradationState.PolicyState;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.DegradationState.TraceEntry;
import io.lifeboat.console.application.state.TrafficSummary;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Updates the state of degradation. */
final class DegradationReducer {
  private static final long MICROS_PER_MS = 1_000;

  private DegradationReducer() {}

  static DegradationState withTolerance(DegradationState before, ToleranceLevel level, long at) {
    return with(
        before,
        draft -> {
          if (draft.tolerance != null && draft.tolerance != level) {
            draft.addFlip(at, true, null);
          }
          draft.tolerance = level;
          if (!level.degrades()) {
            draft.setBreaker(null);
          }
        });
  }

  static DegradationState onSwitchChanged(
      DegradationState before, Fact.DegradeSwitchChanged f, long at) {
    return with(
        before,
        draft -> {
          draft.refineEpoch(f.sinceMillis(), at);
          SwitchState was = draft.switches.get(f.name());
          boolean isOn = f.on() || f.position() == SwitchPosition.FORCED_ON;
          if (was != null && was.isTurnedOn() != isOn) {
            draft.addFlip(at, was.position() != f.position(), isOn ? f.name() : null);
          }
          draft.switches.put(
              f.name(),
              new SwitchState(
                  f.position(),
                  f.computedOn(),
                  f.on(),
                  f.local(),
                  f.by(),
                  f.reason(),
                  f.sinceMillis(),
                  f.untilMillis(),
                  draft.toRunMicros(f.untilMillis())));
        });
  }

  static DegradationState onServiceLevelChanged(
      DegradationState before, Fact.ServiceLevelChanged f, long at) {
    LevelState was = before.level();
    long since = was != null && was.level() == f.level() ? was.sinceMicros() : at;
    return with(
        before,
        draft -> {
          if (was != null && was.chosen() != f.chosen()) {
            draft.addFlip(at, true, null);
          }
          draft.level =
              new LevelState(
                  f.level(),
                  f.cause(),
                  f.chosen(),
                  f.local(),
                  f.by(),
                  f.reason(),
                  f.untilMillis(),
                  draft.toRunMicros(f.untilMillis()),
                  since);
        });
  }

  static DegradationState onHandlingChanged(
      DegradationState before, Fact.TreatmentsChanged f, long sequence, long at) {
    TraceEntry entry =
        new TraceEntry(
            sequence, at, changes(before, f.classes()), before.trace().isEmpty(), f.basis());
    return with(
        before,
        draft -> {
          draft.treatments = f.classes();
          draft.trace = draft.trace.plus(entry);
        });
  }

  private static List<Change> changes(DegradationState before, List<ClassTreatment> classes) {
    List<Change> changes = new ArrayList<>();
    for (ClassTreatment cell : classes) {
      Optional<ClassTreatment> was = before.treatment(cell.kind(), cell.priority());
      Treatment from = was.map(ClassTreatment::treatment).orElse(null);
      if (from != cell.treatment()) {
        TreatmentCause causeBefore = was.orElse(cell).cause();
        changes.add(
            new Change(
                cell.kind(), cell.priority(), from, cell.treatment(), causeBefore, cell.cause()));
      }
    }
    return changes;
  }

  static DegradationState withHealth(DegradationState before, Fact.HealthMeasured f, long at) {
    return with(
        before,
        draft ->
            draft.health =
                new HealthHistory(
                    draft.health.recent().plus(new HealthSnapshot(at, f.health())),
                    Objects.requireNonNullElse(f.reasons(), Map.of())));
  }

  static DegradationState withBreaker(DegradationState before, BreakerView breaker) {
    return with(before, draft -> draft.setBreaker(breaker));
  }

  static DegradationState onGatewayFigures(
      DegradationState before, Fact.GatewayFigures f, long at) {
    return with(
        before,
        draft ->
            draft.gateway =
                new GatewayState(
                    f.hasLimits() ? f.breaker() : null,
                    draft.gateway.recent().plus(new GatewaySample(at, f)),
                    draft.gateway.flips()));
  }

  static DegradationState onPolicyActivated(
      DegradationState before, Fact.PolicyActivated f, long at) {
    return with(
        before,
        draft -> {
          draft.refineEpoch(f.sinceMillis(), at);
          if (draft.policy.source() != null) {
            draft.addFlip(at, true, null);
          }
          PolicyState was = draft.policy;
          PolicySource previous = f.policy().equals(was.source()) ? was.previous() : was.source();
          draft.policy = new PolicyState(f.policy(), f.by(), f.sinceMillis(), null, previous);
        });
  }

  static DegradationState onPolicyFaulted(DegradationState before, Fact.PolicyFaulted f, long at) {
    return withPolicyFault(before, new LastPolicyFault(f.fault(), at));
  }

  static DegradationState onPolicyRecovered(DegradationState before) {
    return withPolicyFault(before, null);
  }

  private static DegradationState withPolicyFault(
      DegradationState before, @Nullable LastPolicyFault trouble) {
    PolicyState was = before.policy();
    PolicyState now =
        new PolicyState(was.source(), was.by(), was.sinceMillis(), trouble, was.previous());
    return with(before, draft -> draft.policy = now);
  }

  private static DegradationState with(DegradationState before, Consumer<Draft> change) {
    Draft draft = new Draft(before);
    change.accept(draft);
    return draft.view();
  }

  /** A mutable copy of the state. */
  private static final class Draft {
    private @Nullable ToleranceLevel tolerance;
    private @Nullable LevelState level;
    private final Map<DegradeSwitch, SwitchState> switches = new EnumMap<>(DegradeSwitch.class);
    private List<ClassTreatment> treatments;
    private HealthHistory health;
    private GatewayState gateway;
    private PolicyState policy;
    private Chronicle<TraceEntry> trace;
    private @Nullable Long epochMicros;

    Draft(DegradationState degradation) {
      tolerance = degradation.tolerance();
      level = degradation.level();
      switches.putAll(degradation.switches());
      treatments = degradation.treatments();
      health = degradation.health();
      gateway = degradation.gateway();
      policy = degradation.policy();
      trace = degradation.trace();
      epochMicros = degradation.epochMicros();
    }

    void setBreaker(@Nullable BreakerView breaker) {
      gateway = new GatewayState(breaker, gateway.recent(), gateway.flips());
    }

    void addFlip(long at, boolean byOperator, @Nullable DegradeSwitch turnedOn) {
      TrafficSummary before = byOperator ? TrafficSummary.of(gateway, at).orElse(null) : null;
      DegradationState.Flip flip = new DegradationState.Flip(at, byOperator, turnedOn, before);
      gateway = new GatewayState(gateway.breaker(), gateway.recent(), gateway.flips().plus(flip));
    }

    /**
     * Refines the estimate of when the run's clock started. A wall-clock time minus the run time
     * gives a lower bound, and the highest such bound is the most precise.
     */
    void refineEpoch(@Nullable Long millis, long at) {
      if (millis != null) {
        long epoch = millis * MICROS_PER_MS - at;
        epochMicros = epochMicros == null ? epoch : Math.max(epochMicros, epoch);
      }
    }

    @Nullable Long toRunMicros(@Nullable Long millis) {
      Long epoch = epochMicros;
      return millis == null || epoch == null ? null : (Long) (millis * MICROS_PER_MS - epoch);
    }

    DegradationState view() {
      return new DegradationState(
          tolerance, level, switches, treatments, health, gateway, policy, trace, epochMicros);
    }
  }
}
