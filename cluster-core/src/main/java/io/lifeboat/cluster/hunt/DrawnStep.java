package io.lifeboat.cluster.hunt;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A step as it is written in a scenario file.
 *
 * @param id unique in its plan. A revert step names its fault by this id, because the numbers of
 *     steps change when a plan shrinks
 * @param fields texts, numbers, truth values and lists of them, in the order of the file
 */
record DrawnStep(int id, long atMs, String word, Map<String, Object> fields) {
  static final String DURATION = "durationMs";
  static final String REVERTED = "step";

  public DrawnStep {
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
  }

  DrawnStep at(long ms) {
    return new DrawnStep(id, ms, word, fields);
  }

  /** When its fault ends by itself; its own time if it has no duration. */
  long endMs() {
    Object lasts = fields.getOrDefault(DURATION, fields.get("pauseMs"));
    return atMs + (lasts instanceof Number ms ? ms.longValue() : 0);
  }
}
