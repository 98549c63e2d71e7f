package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.console.application.recording.linearizability.ClientEvent.Stage;
import io.lifeboat.console.application.recording.linearizability.ClientHistory.FaultBand;
import io.lifeboat.console.application.recording.linearizability.Edn.Form;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Pairs calls and responses into operations. */
final class EventPairs {
  private static final String ONLY_KEY = "register";
  private static final String INITIAL_CLIENT = "initial";
  private static final long NANOS_PER_MICRO = 1_000;

  private record Call(ClientEvent event, long micros) {}

  private final List<ClientEvent> events;

  /** Whether values are pairs of a key and a value, as in Jepsen's independent tests. */
  private final boolean keyedValues;

  /** Whether values are strings that are appended to, so that an empty string means no value. */
  private final boolean hasTextValues;

  /** Whether strings keep their quotes, because other values could be mistaken for them. */
  private final boolean quotesValues;

  private final boolean quotesKeys;
  private final boolean strictCas;
  private final boolean hasTimes;
  private final Map<String, Call> open = new LinkedHashMap<>();
  private final List<ClientOperation> operations = new ArrayList<>();
  private final Map<String, Long> faultsSince = new LinkedHashMap<>();
  private final List<FaultBand> faults = new ArrayList<>();

  private EventPairs(List<ClientEvent> events, boolean strictCas) {
    this.strictCas = strictCas;
    this.events = events;
    List<ClientEvent> calls =
        events.stream().filter(one -> !one.isFault() && one.type() == Stage.INVOKE).toList();
    this.keyedValues =
        !calls.isEmpty() && calls.stream().allMatch(one -> one.key() == null && hasKeyInValue(one));
    this.hasTextValues =
        calls.stream()
            .anyMatch(one -> one.action() == ClientAction.APPEND || one.function().equals("get"));
    this.hasTimes = !events.isEmpty() && events.stream().allMatch(one -> one.nanos() != null);
    // Appends join texts, whatever they are made of.
    this.quotesValues =
        calls.stream().noneMatch(one -> one.action() == ClientAction.APPEND)
            && hasMixedValueTypes(events.stream().flatMap(this::values));
    this.quotesKeys =
        hasMixedValueTypes(calls.stream().flatMap(one -> Stream.ofNullable(keyOf(one))));
  }

  /** The values that an event writes, expects or returns. */
  private Stream<Edn> values(ClientEvent event) {
    Edn value = event.value();
    boolean counts =
        event.action() == ClientAction.READ
            ? event.type() == Stage.OK
            : event.type() == Stage.INVOKE && !event.isFault();
    if (value == null || !counts) {
      return Stream.empty();
    }
    Edn plain = keyedValues && value.isPair() ? value.items().get(1) : value;
    return event.action() == ClientAction.COMPARE_AND_SET
        ? plain.items().stream()
        : Stream.of(plain);
  }

  private static boolean hasMixedValueTypes(Stream<Edn> values) {
    Set<Form> forms = EnumSet.noneOf(Form.class);
    values.forEach(value -> forms.add(value.kind()));
    forms.remove(Form.NIL);
    return forms.contains(Form.STRING) && forms.size() > 1;
  }

  private static boolean hasKeyInValue(ClientEvent call) {
    Edn value = call.value();
    return value != null
        && value.isPair()
        && (call.action() != ClientAction.COMPARE_AND_SET || value.items().get(1).isPair());
  }

  static ClientHistory toHistory(List<ClientEvent> events, HistoryOptions options)
      throws HistoryFormatException {
    EventPairs pairs = new EventPairs(events, options.strictCas());
    pairs.pairEvents();
    String initial = options.initial();
    if (initial != null) {
      pairs.addInitialWrites(initial);
    }
    return new ClientHistory(
        pairs.operations, StartingValue.ABSENT, pairs.hasTimes, pairs.faults, false, false);
  }

  /** The first value of each key counts as a write that ends before all other operations. */
  private void addInitialWrites(String initial) {
    String value = text(EdnReader.valueOrString(initial));
    for (String key : operations.stream().map(ClientOperation::key).distinct().toList()) {
      operations.add(
          new ClientOperation(
              INITIAL_CLIENT,
              key,
              ClientAction.WRITE,
              value,
              null,
              null,
              OperationEnding.OK,
              0,
              0L,
              null,
              null));
    }
  }

  /** Whether an operation only stands for the first value of its key. */
  static boolean isInitial(ClientOperation operation) {
    return operation.calledMicros() == 0 && operation.client().equals(INITIAL_CLIENT);
  }

  private void pairEvents() throws HistoryFormatException {
    long micros = 0;
    for (ClientEvent event : events) {
      // The order of the lines is the order in time, even when two times are equal.
      Long nanos = event.nanos();
      micros = Math.max(micros + 1, hasTimes && nanos != null ? nanos / NANOS_PER_MICRO : 0);
      if (event.isFault()) {
        onFault(event, micros);
      } else if (event.type() == Stage.INVOKE) {
        if (open.containsKey(event.process())) {
          throw formatError(event, LinearizabilityMsg.MISTAKE_BUSY);
        }
        open.put(event.process(), new Call(event, micros));
      } else {
        Call call = open.remove(event.process());
        if (call != null && call.event().action() == event.action()) {
          onResponse(call, event, micros);
        } else if (call != null || event.type() != Stage.INFO) {
          throw formatError(event, LinearizabilityMsg.MISTAKE_NOT_CALLED);
        }
      }
    }
    for (Call call : open.values()) {
      add(call, null, OperationEnding.NOT_KNOWN, null);
    }
    faultsSince.forEach((name, since) -> faults.add(new FaultBand(name, since, null)));
  }

  private void onResponse(Call call, ClientEvent answer, long micros)
      throws HistoryFormatException {
    boolean swap = answer.action() == ClientAction.COMPARE_AND_SET;
    switch (answer.type()) {
      case OK -> add(call, answer, OperationEnding.OK, micros);
      case FAIL -> {
        if (answer.isTimeout()) {
          add(call, answer, OperationEnding.NOT_KNOWN, null);
        } else if (!swap || (strictCas && !answer.refused())) {
          // For the checker, a failed compare-and-set proves that the key held another value.
          add(call, answer, OperationEnding.FAILED, micros);
        }
      }
      case INFO, INVOKE -> add(call, answer, OperationEnding.NOT_KNOWN, null);
    }
  }

  private void add(
      Call call, @Nullable ClientEvent answer, OperationEnding ending, @Nullable Long ended)
      throws HistoryFormatException {
    ClientEvent event = call.event();
    ClientAction action = event.action();
    if (action == null) {
      return;
    }
    Edn asked = valueWithoutKey(event);
    String argument = null;
    String expected = null;
    String result = null;
    switch (action) {
      case READ ->
          result =
              ending == OperationEnding.OK && answer != null ? text(valueWithoutKey(answer)) : null;
      case WRITE, APPEND -> argument = text(asked);
      case DELETE -> {}
      case COMPARE_AND_SET -> {
        if (asked == null || !asked.isPair()) {
          throw formatError(event, LinearizabilityMsg.MISTAKE_PAIR);
        }
        expected = text(asked.items().get(0));
        argument = text(asked.items().get(1));
      }
    }
    operations.add(
        new ClientOperation(
            event.process(),
            key(event),
            action,
            argument,
            expected,
            result,
            ending,
            call.micros(),
            ended,
            null,
            null));
  }

  private @Nullable Edn keyOf(ClientEvent call) {
    Edn value = call.value();
    return keyedValues && value != null ? value.items().getFirst() : call.key();
  }

  private String key(ClientEvent call) {
    Edn key = keyOf(call);
    return key == null ? ONLY_KEY : quotesKeys ? key.toEdn() : String.valueOf(key.value());
  }

  private @Nullable Edn valueWithoutKey(ClientEvent event) throws HistoryFormatException {
    Edn value = event.value();
    if (!keyedValues || value == null) {
      return value;
    }
    if (!value.isPair()) {
      throw formatError(event, LinearizabilityMsg.MISTAKE_PAIR);
    }
    return value.items().get(1);
  }

  private @Nullable String text(@Nullable Edn value) {
    if (value == null || value.is(Form.NIL)) {
      return null;
    }
    if (hasTextValues && value.is(Form.STRING) && value.text().isEmpty()) {
      return null;
    }
    return quotesValues ? value.toEdn() : value.value();
  }

  /**
   * Jepsen records the start and the end of a fault as two operations of the nemesis, each twice.
   */
  private void onFault(ClientEvent event, long micros) {
    String name = event.function();
    if (name.matches("(stop|heal|resume|recover|end|reset|restart).*")) {
      faultsSince.forEach((started, since) -> faults.add(new FaultBand(started, since, micros)));
      faultsSince.clear();
    } else {
      faultsSince.putIfAbsent(name, micros);
    }
  }

  private static HistoryFormatException formatError(ClientEvent event, LinearizabilityMsg key) {
    return new HistoryFormatException(
        event.line(), event.column(), Text.of(key, event.process(), ":" + event.function()));
  }
}
