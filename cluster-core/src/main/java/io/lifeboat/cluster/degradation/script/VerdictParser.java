package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.Treatment;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Converts the text that a script returns into a treatment. */
final class VerdictParser {
  private static final String WORDS =
      Arrays.stream(Treatment.values()).map(Enum::name).collect(Collectors.joining(", "));

  private static final Map<String, Treatment> BY_NAME =
      Arrays.stream(Treatment.values()).collect(Collectors.toMap(Enum::name, Function.identity()));

  private static final int MAX_WORD = 40;

  private VerdictParser() {}

  /**
   * The treatment with this name. One that does not apply to the kind of request, such as a stale
   * write, counts as shed.
   */
  static Optional<Treatment> parse(String word, RequestClass request) {
    Treatment treatment = BY_NAME.get(word);
    return treatment == null
        ? Optional.empty()
        : Optional.of(isValidFor(treatment, request.kind()) ? treatment : Treatment.SHED);
  }

  /** A word, shortened for a message. */
  static String quote(String word) {
    return "'" + shorten(word) + "'";
  }

  static String shorten(String word) {
    return word.length() <= MAX_WORD ? word : word.substring(0, MAX_WORD) + "…";
  }

  /** The message for an answer that is not a valid treatment. */
  static String invalidVerdictMessage(String what) {
    return what + "; must be one of " + WORDS;
  }

  private static boolean isValidFor(Treatment treatment, RequestKind kind) {
    return switch (treatment) {
      case FULL, QUEUED, SHED -> true;
      case STALE_READ -> !kind.isWrite() && kind != RequestKind.ADMIN;
      case READ_ONLY -> kind.isWrite();
    };
  }
}
