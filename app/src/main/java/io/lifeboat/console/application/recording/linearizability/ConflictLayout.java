package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.console.application.recording.linearizability.ClientHistory.FaultBand;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The layout of a conflict diagram: a lane for each client, with a bar from the call of each
 * operation to its response. The unit is the width of a character, so the same diagram can be drawn
 * as text, as SVG and in the window. The order of calls and responses is correct, but the distances
 * are not to scale, so that distant operations fit next to each other.
 *
 * @param width the width of all lanes
 */
public record ConflictLayout(int width, List<Lane> lanes, List<Band> bands, List<Tick> ticks) {
  private static final int GAP = 2;
  private static final int SHORTEST_LAST = 4;

  /** A client with its operations. */
  public record Lane(String client, List<Bar> bars) {
    public Lane {
      bars = List.copyOf(bars);
    }
  }

  /**
   * An operation.
   *
   * @param label its description, with its number in the order or ✗
   * @param open whether there was no response
   * @param spoken the full description with times, for screen readers
   */
  public record Bar(int from, int to, String label, boolean culprit, boolean open, String spoken) {}

  /** A fault behind the lanes. */
  public record Band(int from, int to, String name) {}

  /** A time label on the axis. */
  public record Tick(int at, String time) {}

  public ConflictLayout {
    lanes = List.copyOf(lanes);
    bands = List.copyOf(bands);
    ticks = List.copyOf(ticks);
  }

  /** Lays out a conflict, with the faults that were active at that time. */
  public static ConflictLayout of(
      HistoryConflict conflict,
      List<FaultBand> faults,
      ConflictFormatter formatter,
      Messages messages) {
    return new Builder(conflict, formatter, messages).build(faults);
  }

  /** The width of the longest name of a client. */
  public int nameWidth() {
    return lanes.stream().mapToInt(lane -> displayWidth(lane.client())).max().orElse(0);
  }

  /** The number of columns for a text. Chinese characters need two. */
  public static int displayWidth(String text) {
    return text.codePoints()
        .map(
            point -> Character.isIdeographic(point) || (point >= 0x3000 && point <= 0xFF60) ? 2 : 1)
        .sum();
  }

  private static final class Builder {
    private final HistoryConflict conflict;
    private final ConflictFormatter formatter;
    private final Messages messages;
    private final List<Long> moments;
    private final int[] columns;

    Builder(HistoryConflict conflict, ConflictFormatter formatter, Messages messages) {
      this.conflict = conflict;
      this.formatter = formatter;
      this.messages = messages;
      TreeSet<Long> times = new TreeSet<>();
      for (ClientOperation operation : conflict.operations()) {
        times.add(operation.calledMicros());
        times.add(end(operation));
      }
      this.moments = List.copyOf(times);
      this.columns = new int[moments.size()];
      for (int at = 1; at < columns.length; at++) {
        columns[at] = columns[at - 1] + GAP;
        for (ClientOperation operation : conflict.operations()) {
          if (end(operation) == moments.get(at)) {
            int start = columns[moments.indexOf(operation.calledMicros())];
            columns[at] = Math.max(columns[at], start + displayWidth(label(operation)) + 2);
          }
        }
      }
    }

    private static long end(ClientOperation operation) {
      Long ended = operation.endedMicros();
      return ended == null ? Long.MAX_VALUE : Math.max(ended, operation.calledMicros() + 1);
    }

    private int order(ClientOperation operation) {
      return conflict.legalOrder().indexOf(operation) + 1;
    }

    private String label(ClientOperation operation) {
      int order = order(operation);
      String mark = operation.equals(conflict.culprit()) ? "✗ " : order > 0 ? order + ": " : "";
      return mark + messages.format(formatter.label(operation));
    }

    ConflictLayout build(List<FaultBand> faults) {
      Map<String, List<Bar>> lanes = new LinkedHashMap<>();
      conflict.operations().stream()
          .map(ClientOperation::client)
          .sorted(
              java.util.Comparator.comparingInt(String::length)
                  .thenComparing(java.util.Comparator.naturalOrder()))
          .forEach(client -> lanes.putIfAbsent(client, new ArrayList<>()));
      for (ClientOperation operation : conflict.operations()) {
        lanes.getOrDefault(operation.client(), new ArrayList<>()).add(bar(operation));
      }
      int width = columns[columns.length - 1] + SHORTEST_LAST;
      List<Band> bands = new ArrayList<>();
      for (FaultBand fault : faults) {
        int from = column(fault.fromMicros(), width);
        int to = fault.toMicros() == null ? width : column(fault.toMicros(), width);
        if (to > from) {
          bands.add(new Band(from, to, toPlainText(fault.name())));
        }
      }
      return new ConflictLayout(
          width,
          lanes.entrySet().stream()
              .map(lane ->
                  new Lane(toPlainText(ConflictFormatter.laneName(lane.getKey())), lane.getValue()))
              .toList(),
          bands,
          ticks(width));
    }

    private Bar bar(ClientOperation operation) {
      String called = messages.format(formatter.formatTime(operation.calledMicros()));
      String ended = messages.format(formatter.formatEndTime(operation));
      return new Bar(
          columns[moments.indexOf(operation.calledMicros())],
          columns[moments.indexOf(end(operation))],
          label(operation),
          operation.equals(conflict.culprit()),
          operation.endedMicros() == null,
          toPlainText(ConflictFormatter.laneName(operation.client()))
              + ": "
              + label(operation)
              + ", "
              + called
              + " – "
              + ended);
    }

    private String toPlainText(Object name) {
      return name instanceof Text text ? messages.format(text) : name.toString();
    }

    /** A fault that changes between two moments is drawn half-way. */
    private int column(long micros, int width) {
      int after = 0;
      while (after < columns.length && moments.get(after) < micros) {
        after++;
      }
      if (after == 0) {
        return 0;
      }
      return after == columns.length ? width : (columns[after - 1] + columns[after] + 1) / 2;
    }

    /** As many time labels as fit, from the left. */
    private List<Tick> ticks(int width) {
      List<Tick> ticks = new ArrayList<>();
      int free = 0;
      for (int at = 0; at < columns.length; at++) {
        if (moments.get(at) == Long.MAX_VALUE) {
          break;
        }
        String time = messages.format(formatter.formatTime(moments.get(at)));
        if (columns[at] >= free && columns[at] + displayWidth(time) <= width + SHORTEST_LAST) {
          ticks.add(new Tick(columns[at], time));
          free = columns[at] + displayWidth(time) + GAP;
        }
      }
      return ticks;
    }
  }
}
