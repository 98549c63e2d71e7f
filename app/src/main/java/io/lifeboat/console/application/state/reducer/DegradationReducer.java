package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.DegradationView;
import io.lifeboat.console.application.state.DegradationView.Change;
import io.lifeboat.console.application.state.DegradationView.GatewaySample;
import io.lifeboat.console.application.state.DegradationView.GatewayView;
import io.lifeboat.console.application.state.DegradationView.HealthSnapshot;
import io.lifeboat.console.application.state.DegradationView.HealthView;
import io.lifeboat.console.application.state.DegradationView.LevelView;
import io.lifeboat.console.application.state.DegradationView.PolicyFaultView;
import io.lifeboat.console.application.state.DegradationView.PolicyView;
import io.lifeboat.console.application.state.DegradationView.SwitchView;
import io.lifeboat.console.application.state.DegradationView.TraceEntry;
import io.lifeboat.console.application.state.TrafficSummary;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Updates the state of degradation. */
final class DegradationReducer {
  private static final long MICROS_PER_MS = 1_000;

  private DegradationReducer() {}

  static DegradationView withTolerance(DegradationView before, ToleranceLevel level, long at) {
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

  static DegradationView onSwitchChanged(
      DegradationView before, Fact.DegradeSwitchChanged f, long at) {
    return with(
        before,
        draft -> {
          draft.refineEpoch(f.sinceMillis(), at);
          SwitchView was = draft.switches.get(f.name());
          boolean isOn = f.on() || f.position() == SwitchPosition.FORCED_ON;
          if (was != null && was.isTurnedOn() != isOn) {
            draft.addFlip(at, was.position() != f.position(), isOn ? f.name() : null);
          }
          draft.switches.put(
              f.name(),
              new SwitchView(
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

  static DegradationView onServiceLevelChanged(
      DegradationView before, Fact.ServiceLevelChanged f, long at) {
    LevelView was = before.level();
    long since = was != null && was.level() == f.level() ? was.sinceMicros() : at;
    return with(
        before,
        draft -> {
          if (was != null && was.chosen() != f.chosen()) {
            draft.addFlip(at, true, null);
          }
          draft.level =
              new LevelView(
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

  static DegradationView onHandlingChanged(
      DegradationView before, Fact.TreatmentsChanged f, long sequence, long at) {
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

  private static List<Change> changes(DegradationView before, List<ClassTreatment> classes) {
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

  static DegradationView withHealth(DegradationView before, Health health, long at) {
    return with(
        before,
        draft ->
            draft.health =
                new HealthView(draft.health.recent().plus(new HealthSnapshot(at, health))));
  }

  static DegradationView withBreaker(DegradationView before, BreakerView breaker) {
    return with(before, draft -> draft.setBreaker(breaker));
  }

  static DegradationView onGatewayFigures(DegradationView before, Fact.GatewayFigures f, long at) {
    return with(
        before,
        draft ->
            draft.gateway =
                new GatewayView(
                    f.hasLimits() ? f.breaker() : null,
                    draft.gateway.recent().plus(new GatewaySample(at, f)),
                    draft.gateway.flips()));
  }

  static DegradationView onPolicyActivated(
      DegradationView before, Fact.PolicyActivated f, long at) {
    return with(
        before,
        draft -> {
          draft.refineEpoch(f.sinceMillis(), at);
          if (draft.policy.source() != null) {
            draft.addFlip(at, true, null);
          }
          draft.policy = new PolicyView(f.policy(), f.by(), f.sinceMillis(), null);
        });
  }

  static DegradationView onPolicyFaulted(DegradationView before, Fact.PolicyFaulted f, long at) {
    return withPolicyFault(before, new PolicyFaultView(f.fault(), at));
  }

  static DegradationView onPolicyRecovered(DegradationView before) {
    return withPolicyFault(before, null);
  }

  private static DegradationView withPolicyFault(
      DegradationView before, @Nullable PolicyFaultView trouble) {
    PolicyView was = before.policy();
    PolicyView now = new PolicyView(was.source(), was.by(), was.sinceMillis(), trouble);
    return with(before, draft -> draft.policy = now);
  }

  private static DegradationView with(DegradationView before, Consumer<Draft> change) {
    Draft draft = new Draft(before);
    change.accept(draft);
    return draft.view();
  }

  /** A mutable copy of the state. */
  private static final class Draft {
    private @Nullable ToleranceLevel tolerance;
    private @Nullable LevelView level;
    private final Map<DegradeSwitch, SwitchView> switches = new EnumMap<>(DegradeSwitch.class);
    private List<ClassTreatment> treatments;
    private HealthView health;
    private GatewayView gateway;
    private PolicyView policy;
    private Chronicle<TraceEntry> trace;
    private @Nullable Long epochMicros;

    Draft(DegradationView view) {
      tolerance = view.tolerance();
      level = view.level();
      switches.putAll(view.switches());
      treatments = view.treatments();
      health = view.health();
      gateway = view.gateway();
      policy = view.policy();
      trace = view.trace();
      epochMicros = view.epochMicros();
    }

    void setBreaker(@Nullable BreakerView breaker) {
      gateway = new GatewayView(breaker, gateway.recent(), gateway.flips());
    }

    void addFlip(long at, boolean byOperator, @Nullable DegradeSwitch turnedOn) {
      TrafficSummary before = byOperator ? TrafficSummary.of(gateway, at).orElse(null) : null;
      DegradationView.Flip flip = new DegradationView.Flip(at, byOperator, turnedOn, before);
      gateway = new GatewayView(gateway.breaker(), gateway.recent(), gateway.flips().plus(flip));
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

    DegradationView view() {
      return new DegradationView(
          tolerance, level, switches, treatments, health, gateway, policy, trace, epochMicros);
    }
  }
}
