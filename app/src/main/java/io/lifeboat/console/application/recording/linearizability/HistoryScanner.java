package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.console.application.recording.linearizability.Edn.Form;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the calls and responses in a text, in EDN, in JSON or in Jepsen's log. */
final class HistoryScanner {
  private static final Pattern LOGGED =
      Pattern.compile(
          "(?<!\\S)([\\w.-]++|:[\\w-]*nemesis[\\w-]*+)"
              + "[ \\t]++:(?:invoke|ok|fail|info)[ \\t]++:\\S");
  private static final Pattern HALF_LOGGED =
      Pattern.compile("jepsen\\.util:?[ \\t]+(?:-[ \\t]+)?\\d+[ \\t]+:");
  private static final Pattern TEST_STARTS =
      Pattern.compile("jepsen\\.core:?[ \\t]+(?:-[ \\t]+)?Running test");

  private static final Pattern BRACKETED_PREFIX = Pattern.compile("\\[[^\\[\\]{}]*+\\][ \\t]++\\w");
  private static final int MAX_SHARED = 100_000;

  private final List<ClientEvent> events = new ArrayList<>();
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, Edn> plainValues = new HashMap<>();

  private HistoryScanner() {}

  static List<ClientEvent> events(String text) throws HistoryFormatException {
    HistoryScanner reader = new HistoryScanner();
    if (JsonHistory.isJson(text)) {
      JsonHistory.read(text, reader::add);
    } else if (isEdn(text)) {
      new EdnReader(text).readAll(reader::add);
    } else {
      reader.readLines(text, reader::readFields);
      // Otherwise the maps in a log are its settings and its analysis, which quotes operations.
      if (reader.events.isEmpty()) {
        reader.readLines(text, reader::readMap);
      }
    }
    return reader.events;
  }

  /** Whether the text starts with a collection, after comments. */
  private static boolean isEdn(String text) {
    for (int at = 0; at < text.length(); at++) {
      char next = text.charAt(at);
      if (next == ';') {
        at = text.indexOf('\n', at);
        if (at < 0) {
          return false;
        }
      } else if (!Character.isWhitespace(next) && next != ',' && next != '\ufeff') {
        return "{[(#^".indexOf(next) >= 0 && !startsWithLogLine(text, at);
      }
    }
    return false;
  }

  /** A log's lines may start with a time or a thread in brackets. */
  private static boolean startsWithLogLine(String text, int at) {
    int end = text.indexOf('\n', at);
    String line = text.substring(at, end < 0 ? text.length() : end);
    return line.startsWith("[20") || BRACKETED_PREFIX.matcher(line).lookingAt();
  }

  /** An operation, or a list of operations. */
  private void add(Edn value) throws HistoryFormatException {
    if (value.is(Form.MAP)) {
      addInterned(ClientEvent.of(value));
    } else if (value.is(Form.LIST)
        && value.items().size() >= 3
        && !value.items().getFirst().is(Form.LIST)
        && !value.items().getFirst().is(Form.MAP)) {
      addFields(value.items(), value);
    } else if (value.is(Form.LIST)) {
      for (Edn item : value.items()) {
        add(item);
      }
    } else {
      throw invalidOperationError(value.line(), value.column());
    }
  }

  private interface LineReader {
    void read(String line, long number) throws HistoryFormatException;
  }

  private void readLines(String text, LineReader reader) throws HistoryFormatException {
    long number = 1;
    for (int from = 0; from < text.length(); number++) {
      int to = text.indexOf('\n', from);
      to = to < 0 ? text.length() : to;
      reader.read(text.substring(from, to), number);
      from = to + 1;
    }
  }

  /** Reads process, type, function and value. All that follows is an error, in free text. */
  private void readFields(String line, long number) throws HistoryFormatException {
    Matcher logged = LOGGED.matcher(line);
    if (!logged.find()) {
      if (HALF_LOGGED.matcher(line).find()) {
        throw invalidOperationError(number, 1); // without it the verdict could be wrong
      }
      if (!events.isEmpty() && TEST_STARTS.matcher(line).find()) {
        throw new HistoryFormatException(
            number, 1, Text.of(LinearizabilityMsg.MISTAKE_SECOND_TEST));
      }
      return;
    }
    EdnReader words = new EdnReader(line, logged.start(1), line.length(), number, 0);
    Edn process = words.readRequired();
    Edn type = words.readRequired();
    Edn function = words.readRequired();
    Edn value = null;
    boolean refused = false;
    if (type.text().equals("fail")) {
      try {
        value = words.next();
        refused = words.hasMoreText();
      } catch (HistoryFormatException _) {
        refused = true; // an error in place of the value, which the call contains too
      }
    } else if (!type.text().equals("info") && !process.text().contains("nemesis")) {
      value = words.next();
    }
    addInterned(ClientEvent.of(process, type, function, null, value, refused, null));
  }

  private void readMap(String line, long number) throws HistoryFormatException {
    int map = line.indexOf("{:");
    if (map >= 0 && line.contains(":type") && line.contains(":process")) {
      add(new EdnReader(line, map, line.length(), number, 0).readRequired());
    }
  }

  /** Process, type, function, value, and possibly an error. */
  private void addFields(List<Edn> words, Edn place) throws HistoryFormatException {
    if (words.size() < 3) {
      throw invalidOperationError(place.line(), place.column());
    }
    addInterned(
        ClientEvent.of(
            words.get(0),
            words.get(1),
            words.get(2),
            null,
            words.size() > 3 ? words.get(3) : null,
            words.size() > 4,
            null));
  }

  private static HistoryFormatException invalidOperationError(long line, int column) {
    return new HistoryFormatException(
        line, column, Text.of(LinearizabilityMsg.MISTAKE_NOT_AN_OPERATION));
  }

  /**
   * Events share equal parts, so that millions fit in memory. Only the event keeps its position.
   */
  private void addInterned(ClientEvent event) {
    if (plainValues.size() > MAX_SHARED) {
      plainValues.clear();
    }
    events.add(
        new ClientEvent(
            names.computeIfAbsent(event.process(), name -> name),
            event.type(),
            event.action(),
            names.computeIfAbsent(event.function(), name -> name),
            intern(event.key()),
            intern(event.value()),
            event.refused(),
            event.nanos(),
            event.line(),
            event.column()));
  }

  private @Nullable Edn intern(@Nullable Edn value) {
    if (value == null) {
      return null;
    }
    if (!value.items().isEmpty()) {
      List<Edn> items =
          value.items().stream().map(item -> Objects.requireNonNull(intern(item))).toList();
      return new Edn(value.kind(), value.text(), items, value.line(), value.column());
    }
    Edn known = plainValues.putIfAbsent(value.text(), value);
    return known != null && known.is(value.kind()) ? known : value;
  }
}
