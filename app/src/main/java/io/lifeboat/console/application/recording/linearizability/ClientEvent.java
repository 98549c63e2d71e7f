package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.console.application.recording.linearizability.Edn.Form;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An invocation or a response, as Jepsen records it.
 *
 * @param process the client; "nemesis" for faults
 * @param action the kind of operation; null for faults
 * @param function the name of the operation in the file
 * @param key the key, when it is given next to the value
 * @param refused whether the response contains an error
 * @param nanos the time, when the history has times
 */
record ClientEvent(
    String process,
    Stage type,
    @Nullable ClientAction action,
    String function,
    @Nullable Edn key,
    @Nullable Edn value,
    boolean refused,
    @Nullable Long nanos,
    long line,
    int column) {

  private static final Pattern NANOS = Pattern.compile("\\d{1,18}");

  enum Stage {
    INVOKE,
    OK,
    FAIL,
    INFO
  }

  /** An operation in the form of a map. */
  static ClientEvent of(Edn map) throws HistoryFormatException {
    Edn process = required(map, "process");
    Edn function = required(map, "f");
    Edn time = map.get("time");
    Edn error = map.get("error");
    return of(
        process,
        required(map, "type"),
        function,
        map.get("key"),
        map.get("value"),
        error != null && !error.is(Form.NIL),
        time != null && NANOS.matcher(time.text()).matches() ? Long.valueOf(time.text()) : null);
  }

  static ClientEvent of(
      Edn process,
      Edn type,
      Edn function,
      @Nullable Edn key,
      @Nullable Edn value,
      boolean refused,
      @Nullable Long nanos)
      throws HistoryFormatException {
    boolean nemesis = process.text().contains("nemesis");
    return new ClientEvent(
        process.text(),
        type(type),
        nemesis ? null : action(function),
        function.text(),
        key,
        value,
        refused,
        nanos,
        process.line(),
        process.column());
  }

  private static Edn required(Edn map, String key) throws HistoryFormatException {
    Edn value = map.get(key);
    if (value == null) {
      throw new HistoryFormatException(
          map.line(), map.column(), Text.of(LinearizabilityMsg.MISTAKE_FIELD, ":" + key));
    }
    return value;
  }

  private static Stage type(Edn word) throws HistoryFormatException {
    return switch (word.text()) {
      case "invoke" -> Stage.INVOKE;
      case "ok" -> Stage.OK;
      case "fail" -> Stage.FAIL;
      case "info" -> Stage.INFO;
      default -> throw formatError(word, LinearizabilityMsg.MISTAKE_TYPE);
    };
  }

  private static ClientAction action(Edn function) throws HistoryFormatException {
    return switch (function.text()) {
      case "read", "r", "get" -> ClientAction.READ;
      case "write", "w", "put", "set" -> ClientAction.WRITE;
      case "cas", "compare-and-set" -> ClientAction.COMPARE_AND_SET;
      case "append" -> ClientAction.APPEND;
      case "delete", "del", "remove" -> ClientAction.DELETE;
      default -> throw formatError(function, LinearizabilityMsg.MISTAKE_FUNCTION);
    };
  }

  private static HistoryFormatException formatError(Edn word, LinearizabilityMsg key) {
    return new HistoryFormatException(
        word.line(), word.column(), Text.of(key, String.valueOf(word.value())));
  }

  boolean isFault() {
    return action == null;
  }

  /** Whether the response is a timeout. */
  boolean isTimeout() {
    return value != null && value.is(Form.KEYWORD) && value.text().matches("time(d-)?-?out");
  }
}
