package io.lifeboat.console.application.training.incident;

import io.lifeboat.console.application.files.BuiltInFile;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.util.List;

/** The built-in incidents. */
public final class BuiltInIncidents {
  /** Their names, from the easiest to the hardest. */
  public static final List<String> NAMES =
      List.of(
          "forty-three-seconds",
          "dead-connection",
          "empty-disk",
          "half-dead-switch",
          "fourth-member",
          "replica-that-differs",
          "throttled-disks",
          "expired-certificate",
          "endless-snapshots",
          "majority-on-one-host");

  private BuiltInIncidents() {}

  public static Incident load(String name) {
    return BuiltInFile.read(
        "incidents",
        name + BuiltInDrills.SUFFIX,
        (file, in) -> IncidentParser.parse(file, DrillParser.read(file, in)).orElseThrow());
  }

  /** All of them, read once. */
  public static List<Incident> all() {
    return Holder.ALL;
  }

  private static final class Holder {
    static final List<Incident> ALL = NAMES.stream().map(BuiltInIncidents::load).toList();
  }
}
