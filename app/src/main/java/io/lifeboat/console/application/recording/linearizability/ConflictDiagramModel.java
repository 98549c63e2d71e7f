package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.console.application.recording.linearizability.ClientHistory.FaultBand;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A run's conflict with the faults at that time, ready to be drawn. */
public record ConflictDiagramModel(HistoryConflict conflict, List<FaultBand> faults) {
  public ConflictDiagramModel {
    faults = List.copyOf(faults);
  }

  /** The conflict in a state, or null. */
  public static @Nullable ConflictDiagramModel of(ConsoleState state) {
    HistoryConflict conflict = state.safety().conflict();
    return conflict == null
        ? null
        : new ConflictDiagramModel(conflict, ClientHistory.faults(state.timeline()));
  }

  /** The layout in the language of these messages. */
  public ConflictLayout layout(Messages messages) {
    return ConflictLayout.of(conflict, faults, new ConflictFormatter(true), messages);
  }
}
