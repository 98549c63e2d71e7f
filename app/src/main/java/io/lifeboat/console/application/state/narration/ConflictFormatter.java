package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.checker.linearizability.ReachedLimit;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Describes verdicts, conflicts and operations.
 *
 * @param showsTimes whether times are in microseconds; if not, they only number calls and responses
 */
public record ConflictFormatter(boolean showsTimes) {
  private static final double MICROS_PER_SECOND = 1e6;
  private static final int LONGEST_VALUE = 24;
  private static final KeysByName<Verdict> VERDICTS =
      KeysByName.of(Verdict.class, LinearizabilityMsg.class, "verdict-*");
  private static final KeysByName<ReachedLimit.Bound> LIMITS =
      KeysByName.of(ReachedLimit.Bound.class, LinearizabilityMsg.class, "limit-*");

  public static Text verdict(Verdict verdict) {
    return VERDICTS.text(verdict);
  }

  /** Why the verdict is not known. */
  public static Text describeLimit(@Nullable ReachedLimit limit) {
    return limit == null
        ? Text.of(LinearizabilityMsg.NO_OPERATIONS)
        : LIMITS.text(limit.bound(), limit.key());
  }

  /** The conflict in one sentence. */
  public Text describe(HistoryConflict conflict) {
    ClientOperation culprit = conflict.culprit();
    ClientOperation against = conflict.against();
    Object who = responderName(culprit);
    Object when = formatTime(culprit.calledMicros());
    return switch (conflict.reason()) {
      case READ_MISSED_WRITE ->
          Text.of(
              against == null || against.argument() != null
                  ? LinearizabilityMsg.READ_MISSED_WRITE
                  : LinearizabilityMsg.READ_MISSED_DELETE,
              who,
              when,
              formatValue(culprit.result()),
              formatValue(against == null ? null : against.argument()),
              formatEndTime(against));
      case READ_WENT_BACK ->
          Text.of(
              LinearizabilityMsg.READ_WENT_BACK,
              who,
              when,
              formatValue(culprit.result()),
              formatValue(against == null ? null : against.result()),
              formatEndTime(against));
      case READ_OF_UNWRITTEN ->
          Text.of(LinearizabilityMsg.READ_OF_UNWRITTEN, who, when, formatValue(culprit.result()));
      case SWAPPED_OTHER_VALUE ->
          Text.of(
              LinearizabilityMsg.SWAPPED_OTHER_VALUE, who, when, formatValue(culprit.expected()));
      case REFUSED_EXPECTED_VALUE ->
          Text.of(
              LinearizabilityMsg.REFUSED_EXPECTED_VALUE,
              who,
              when,
              formatValue(culprit.expected()));
      case NO_ORDER -> Text.of(LinearizabilityMsg.NO_ORDER, conflict.operations().size());
    };
  }

  /** The node that answered, or else the client. */
  private static Object responderName(ClientOperation operation) {
    return operation.answeredBy() != null
        ? operation.answeredBy().toString()
        : laneName(operation.client());
  }

  /** The name of a client's lane. */
  public static Object laneName(String client) {
    return client.matches("\\d+") ? Text.of(LinearizabilityMsg.CLIENT, client) : client;
  }

  /** The operation and its result in two or three words. */
  public Text label(ClientOperation operation) {
    return switch (operation.action()) {
      case READ -> Text.of(LinearizabilityMsg.LABEL_READ, formatValue(operation.result()));
      case WRITE -> Text.of(LinearizabilityMsg.LABEL_WRITE, formatValue(operation.argument()));
      case APPEND -> Text.of(LinearizabilityMsg.LABEL_APPEND, formatValue(operation.argument()));
      case DELETE -> Text.of(LinearizabilityMsg.LABEL_DELETE);
      case COMPARE_AND_SET ->
          Text.of(
              operation.ending() == OperationEnding.FAILED
                  ? LinearizabilityMsg.LABEL_SWAP_REFUSED
                  : LinearizabilityMsg.LABEL_SWAP,
              formatValue(operation.expected()),
              formatValue(operation.argument()));
    };
  }

  public Text formatTime(long micros) {
    return showsTimes
        ? Text.of(
            LinearizabilityMsg.SECONDS,
            String.format(Locale.ROOT, "%.3f", micros / MICROS_PER_SECOND))
        : Text.of(LinearizabilityMsg.EVENT, String.valueOf(micros));
  }

  public Text formatEndTime(@Nullable ClientOperation operation) {
    return operation == null || operation.endedMicros() == null
        ? Text.of(LinearizabilityMsg.NEVER)
        : formatTime(operation.endedMicros());
  }

  /** Shortens a value for a diagram, and strips the padding that the built-in load adds. */
  private static Object formatValue(@Nullable String value) {
    if (value == null) {
      return Text.of(LinearizabilityMsg.ABSENT);
    }
    String plain = value.replaceFirst("(\\.{3,}|\\.\\{\\d+})$", "…").replaceAll("\\p{Cntrl}", "␣");
    return plain.codePointCount(0, plain.length()) <= LONGEST_VALUE
        ? plain
        : "…" + plain.substring(plain.offsetByCodePoints(plain.length(), 1 - LONGEST_VALUE));
  }
}
