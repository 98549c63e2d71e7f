package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryTape;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches the bytes of a recording for the commands that decide how much of it a score must
 * evaluate. An escaped character could hide a word, so a line with one counts as every command.
 */
final class DrillTraces {
  private static final Logger log = LoggerFactory.getLogger(DrillTraces.class);

  private static final byte[] FACT_KIND =
      "\"fact\":{\"kind\":\"".getBytes(StandardCharsets.US_ASCII);
  private static final int FACT_KIND_BRACE = "\"fact\":".length();

  private boolean mayHoldDrill;
  private long lastAlarmActionLine;

  private DrillTraces() {}

  /** Searches up to the first line that cannot be read. */
  static DrillTraces in(HistoryTape tape) throws IOException {
    DrillTraces traces = new DrillTraces();
    try {
      tape.readThrough(traces::search);
    } catch (HistoryDamagedException e) {
      log.debug("The damage is reported when the facts are read", e);
    }
    return traces;
  }

  private void search(byte[] bytes, int from, int to, long number) {
    if (isOtherFact(bytes, from, to)) {
      return;
    }
    String line = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    boolean escaped = line.indexOf('\\') >= 0 && line.contains("\\u");
    mayHoldDrill = mayHoldDrill || escaped || line.contains("begin-drill");
    if (escaped || line.contains("act-on-alarm")) {
      lastAlarmActionLine = number;
    }
  }

  /** Whether the start of a line already shows that its kind is not "command-requested". */
  private static boolean isOtherFact(byte[] bytes, int from, int to) {
    int brace = from + 1;
    while (brace < to && bytes[brace] != '{') {
      brace++;
    }
    int start = brace - FACT_KIND_BRACE;
    int kind = start + FACT_KIND.length;
    return start > from
        && kind < to
        && Arrays.equals(bytes, start, kind, FACT_KIND, 0, FACT_KIND.length)
        && bytes[kind] != 'c'
        && bytes[kind] != '\\';
  }

  boolean mayHoldDrill() {
    return mayHoldDrill;
  }

  /** Whether this line or a later one may acknowledge an alarm. */
  boolean mayAcknowledgeFrom(long line) {
    return line <= lastAlarmActionLine;
  }
}
