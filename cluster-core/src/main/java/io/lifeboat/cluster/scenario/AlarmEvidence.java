package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.text.English.list;

import java.util.Collection;

/** Describes what happened to alarms. */
final class AlarmEvidence {
  private AlarmEvidence() {}

  /** "The alarms no-leader and node-down were raised." */
  static String of(Collection<String> alarms, String predicate) {
    return (alarms.size() == 1 ? "The alarm " : "The alarms ")
        + list(alarms, "was", "were")
        + " "
        + predicate
        + ".";
  }
}
