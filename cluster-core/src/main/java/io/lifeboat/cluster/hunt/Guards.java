package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.ToleranceLevel;
import java.util.List;

/** The switches that the promises depend on. They are on by default. */
public final class Guards {
  private Guards() {}

  /** The guards that this engine has. */
  public static List<SwitchName> of(EngineKind engine) {
    return NotOffered.switchesOf(engine, ToleranceLevel.LOW).stream()
        .filter(Guards::includes)
        .sorted()
        .toList();
  }

  static boolean includes(SwitchName name) {
    return name != SwitchName.PRE_VOTE && ToleranceLevel.LOW.switches().contains(name);
  }

  /** The name in files and on the command line. */
  public static String externalName(SwitchName guard) {
    return Json.externalName(guard);
  }
}
