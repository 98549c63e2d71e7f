package io.lifeboat.cluster.history;

import java.util.Locale;

/** The fields that {@link WrittenFacts} reads. {@code AT_MICROS} is written "atMicros". */
@SuppressWarnings("ImmutableEnumChecker") // A literal never changes its array.
enum Field {
  ACKNOWLEDGED,
  ACKNOWLEDGED_READS,
  ACKNOWLEDGED_WRITES,
  ACTION,
  ANSWERED_BY,
  APPLIED_INDEX,
  ARGUMENT,
  AT_MICROS,
  BY,
  BYTES,
  CALLED_MICROS,
  CAUSE,
  CLIENT,
  COMMIT_INDEX,
  COMPLETE_UNTIL_MICROS,
  COMPUTED_ON,
  DAMAGED,
  DIGEST,
  ENDED_MICROS,
  ENDING,
  EVIDENCE,
  EXPECTED,
  FACT,
  FAILED,
  FAILURES,
  FAULT,
  FILE,
  FINDINGS,
  FIRST_INDEX,
  FROM,
  FROM_INDEX,
  GRANTED,
  HEARD_AT_MICROS,
  ID,
  INDEX,
  IN_FLIGHT,
  KEY,
  KEYS,
  KIND,
  LAST_INDEX,
  LAST_LOG_INDEX,
  LEADER,
  LINEARIZABLE,
  LINKS,
  LOCAL,
  LOST,
  MATCH_INDEX,
  MAX_MICROS,
  MEMBERS,
  MESSAGE,
  MICROS,
  NAME,
  NEXT_INDEX,
  NODE,
  NODES,
  NOT_FOLLOWED,
  NOT_KNOWN,
  NUMBER,
  OBSERVER,
  OCCASION,
  OF,
  ON,
  OPERATIONS,
  P50_MICROS,
  P99_MICROS,
  PERIOD_MS,
  PHASE,
  PHI,
  POSITION,
  RECORDS,
  REFUSED,
  REMAINING_MS,
  RESULT,
  REVISION,
  ROLE,
  RTT_MAX_MICROS,
  RTT_MICROS,
  RUNS,
  SEGMENTS,
  SENT,
  SEQUENCE,
  SILENT_MS,
  SINCE_MICROS,
  SNAPSHOT_INDEX,
  TARGETS,
  TERM,
  TO,
  TO_INDEX,
  TYPE,
  UNAVAILABLE_MS,
  UNTIL_MICROS,
  VERDICT;

  /** The text before the value, if this is the first field of an object. */
  final Literal first = new Literal("{\"" + written() + "\":");

  /** The text before the value, if other fields precede this one. */
  final Literal later = new Literal(",\"" + written() + "\":");

  private String written() {
    StringBuilder written = new StringBuilder();
    for (String word : name().split("_", -1)) {
      int kept = written.isEmpty() ? 0 : 1;
      written.append(word, 0, kept).append(word.substring(kept).toLowerCase(Locale.ROOT));
    }
    return written.toString();
  }
}
