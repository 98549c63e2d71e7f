package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.command.LogbookCommand.BeginDrill;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.FaultsState;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** What a drill hides from its trainee, besides the faults. */
public enum Concealment {
  NOTHING,
  /** Whether replicas differ, until the trainee compares them. */
  COMPARISONS,
  /** Comparisons, the title, and all alarms and headlines that name a cause. */
  CAUSE;

  private static final Logger log = LoggerFactory.getLogger(Concealment.class);

  /**
   * The start of a drill as its trainee learns of it; empty if the drill conceals nothing. A
   * planned change conceals comparisons too.
   */
  public static Optional<BeginDrill> announce(BeginDrill start) {
    Drill drill;
    try {
      drill = DrillParser.parse(start.drill(), start.definition());
    } catch (BadScenarioException e) {
      log.debug("A drill of an unknown form conceals nothing", e);
      return Optional.empty();
    }
    if (drill.conceals() == NOTHING && !drill.isPlannedChange()) {
      return Optional.empty();
    }
    ObjectNode known = JsonMappers.ONE_LINE.createObjectNode();
    known.set("title", drill.titleWhilePlayed().toJson());
    String kind = drill.isPlannedChange() ? FaultsState.PLANNED_CHANGE : "drill";
    return Optional.of(
        new BeginDrill(
            drill.isOnCall() ? FaultsState.ON_CALL : kind, start.seed(), known.toString(), null));
  }
}
