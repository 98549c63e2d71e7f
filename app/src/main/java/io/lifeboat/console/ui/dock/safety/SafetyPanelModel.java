package io.lifeboat.console.ui.dock.safety;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.recording.linearizability.ConflictDiagramModel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.SafetyState.Property;
import io.lifeboat.console.application.state.SafetyState.PropertyResult;
import io.lifeboat.console.application.state.SafetyState.Verdict;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.i18n.SafetyPanelMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The content of the safety panel: all properties of the algorithm, and linearizability.
 *
 * @param originMicros the origin of relative times, or null
 * @param conflict operations without a legal order, or null
 */
record SafetyPanelModel(
    List<PropertyResult> judgements,
    Set<SwitchName> switchesOn,
    boolean hasGuards,
    @Nullable Long originMicros,
    @Nullable ConflictDiagramModel conflict) {

  static SafetyPanelModel of(ConsoleState state) {
    List<PropertyResult> all = new ArrayList<>();
    for (Property property : Property.values()) {
      if (!property.appliesTo(state.run().algorithm())) {
        continue;
      }
      all.add(
          state.safety().judgements().stream()
              .filter(result -> result.property() == property)
              .findFirst()
              .orElseGet(() -> unknownResult(property)));
    }
    return new SafetyPanelModel(
        List.copyOf(all),
        state.switchesOn(),
        state.run().engine() == EngineKind.ATOMIX,
        Clock.lastFaultMicros(state),
        ConflictDiagramModel.of(state));
  }

  private static PropertyResult unknownResult(Property property) {
    return new PropertyResult(
        property, Verdict.NOT_KNOWN, Text.of(SafetyPanelMsg.NOTHING_COMPARED), List.of(), null);
  }

  boolean has(Property property) {
    return judgements.stream().anyMatch(result -> result.property() == property);
  }

  private long count(Verdict verdict) {
    return judgements.stream().filter(result -> result.verdict() == verdict).count();
  }

  /** A one-sentence summary. */
  Text summary() {
    long broken = count(Verdict.BROKEN);
    long holds = count(Verdict.HOLDS);
    if (broken > 0) {
      return Text.of(SafetyPanelMsg.SUMMARY_BROKEN, broken);
    }
    if (holds == 0) {
      return Text.of(SafetyPanelMsg.SUMMARY_NOT_KNOWN);
    }
    return holds == judgements.size()
        ? Text.of(SafetyPanelMsg.SUMMARY_HOLDS)
        : Text.of(SafetyPanelMsg.SUMMARY_PARTLY, holds, count(Verdict.NOT_KNOWN));
  }
}
