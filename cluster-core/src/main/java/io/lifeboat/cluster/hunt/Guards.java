package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.ToleranceLevel;
import java.util.List;

/** The switches that are on by default. The promises hold only while they are. */
public final class Guards {
  private Guards() {}

  /** The guards that this algorithm has. */
  public static List<SwitchName> of(Algorithm algorithm) {
    return NotOffered.switchesOf(algorithm, ToleranceLevel.LOW).stream().sorted().toList();
  }

  static boolean includes(SwitchName name) {
    return ToleranceLevel.LOW.switches().contains(name);
  }

  /** The name in files and on the command line. */
  public static String externalName(SwitchName guard) {
    return Json.externalName(guard);
  }
}
