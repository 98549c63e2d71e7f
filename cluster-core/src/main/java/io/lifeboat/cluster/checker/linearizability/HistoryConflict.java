package io.lifeboat.cluster.checker.linearizability;

import static io.lifeboat.cluster.text.English.count;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Why a history is not linearizable.
 *
 * @param operations a minimal set of operations that contradict each other, by time of call:
 *     without any one of them the others have a legal order. The set may be larger when the search
 *     ran out of time
 * @param legalOrder the longest legal order of them that was found; at least one operation is
 *     missing from it
 * @param culprit the operation that contradicts the others
 * @param against the operation that it contradicts, for example the write that a read missed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HistoryConflict(
    String key,
    List<ClientOperation> operations,
    List<ClientOperation> legalOrder,
    ConflictReason reason,
    ClientOperation culprit,
    @Nullable ClientOperation against) {
  private static final double MICROS_PER_SECOND = 1e6;

  public HistoryConflict {
    operations = List.copyOf(operations);
    legalOrder = List.copyOf(legalOrder);
  }

  /** The contradiction in one English sentence, as evidence. Windows use translated texts. */
  public String describe() {
    String read = subject() + "'s read at " + formatSeconds(culprit.calledMicros()) + " returned ";
    return "Key "
        + key
        + ": "
        + switch (reason) {
          case READ_MISSED_WRITE ->
              read
                  + formatValue(culprit.result())
                  + ", but "
                  + writtenValue()
                  + " had been acknowledged at "
                  + formatSeconds(endMicros(against))
                  + ".";
          case READ_WENT_BACK ->
              read
                  + formatValue(culprit.result())
                  + ", but an earlier read had returned "
                  + formatValue(against == null ? null : against.result())
                  + " at "
                  + formatSeconds(endMicros(against))
                  + ".";
          case READ_OF_UNWRITTEN ->
              read + formatValue(culprit.result()) + ", which no operation had written.";
          case SWAPPED_OTHER_VALUE ->
              describeCompareAndSet()
                  + " succeeded, but the key did not hold "
                  + formatValue(culprit.expected())
                  + ".";
          case REFUSED_EXPECTED_VALUE ->
              describeCompareAndSet()
                  + " was refused, but the key held "
                  + formatValue(culprit.expected())
                  + ".";
          case NO_ORDER ->
              count(operations.size(), "operation has", "operations have") + " no legal order.";
        };
  }

  private String describeCompareAndSet() {
    return subject() + "'s compare-and-set at " + formatSeconds(culprit.calledMicros());
  }

  private String subject() {
    return culprit.answeredBy() == null ? culprit.client() : culprit.answeredBy().toString();
  }

  private String writtenValue() {
    return formatValue(against == null ? null : against.argument());
  }

  private static long endMicros(@Nullable ClientOperation operation) {
    return operation == null || operation.endedMicros() == null ? 0 : operation.endedMicros();
  }

  private static String formatValue(@Nullable String value) {
    return value == null ? "nothing" : value;
  }

  private static String formatSeconds(long micros) {
    return String.format(Locale.ROOT, "%.3f s", micros / MICROS_PER_SECOND);
  }
}
