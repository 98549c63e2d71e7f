package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TimelineMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;

/** Describes faults and their phases. */
public final class FaultFormatter {
  private static final KeysByName<FaultPhase> PHASES =
      KeysByName.of(FaultPhase.class, UiMsg.class, "phase-*");

  private FaultFormatter() {}

  /** The name of a phase. */
  public static Text phase(FaultPhase phase) {
    return PHASES.text(phase);
  }

  /** "Fault f3, kill of n1: Verified. So far 12 s." */
  public static String describeAt(FaultSpan fault, long micros, long nowMicros, I18n i18n) {
    Text what =
        Text.of(
            TimelineMsg.MOMENT_FAULT,
            fault.id(),
            FaultKindNames.noun(fault.kind(), fault.targets()),
            phase(phaseAt(fault, micros)));
    Long to = fault.toMicros();
    return to == null
        ? DurationFormatter.appendElapsed(what, nowMicros - fault.fromMicros(), i18n)
        : DurationFormatter.appendDuration(what, to - fault.fromMicros(), i18n);
  }

  private static FaultPhase phaseAt(FaultSpan fault, long micros) {
    FaultPhase phase = fault.phases().getFirst().phase();
    for (FaultSpan.PhaseChange change : fault.phases()) {
      if (change.atMicros() <= micros) {
        phase = change.phase();
      }
    }
    return phase;
  }
}
