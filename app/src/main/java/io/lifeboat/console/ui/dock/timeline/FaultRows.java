package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Stacks faults that overlap in time. Each goes into the first row that is free when it starts.
 *
 * @param rowOf the row of each fault by its id, from 0
 * @param count how many rows are in use
 */
record FaultRows(Map<String, Integer> rowOf, int count) {
  /**
   * Assigns rows to these faults.
   *
   * @param faults the faults, ordered by start time
   */
  static FaultRows of(List<FaultSpan> faults) {
    Map<String, Integer> rows = new LinkedHashMap<>();
    List<Long> ends = new ArrayList<>();
    for (FaultSpan fault : faults) {
      int row = freeRow(ends, fault.fromMicros());
      Long to = fault.toMicros();
      long end = to == null ? Long.MAX_VALUE : to;
      if (row == ends.size()) {
        ends.add(end);
      } else {
        ends.set(row, end);
      }
      rows.put(fault.id(), row);
    }
    return new FaultRows(rows, ends.size());
  }

  /** Damage is done at once. It stays in the first row, and its node's lane shows its effect. */
  static boolean needsRow(FaultSpan fault) {
    return fault.kind() != FaultKind.STATE && fault.kind() != FaultKind.FILES;
  }

  /** All faults in one row, for a timeline that is too low to stack them. */
  static final FaultRows SINGLE = new FaultRows(Map.of(), 1);

  /** A time in which the same faults are active. */
  record Period(long fromMicros, long toMicros, List<FaultSpan> faults) {}

  /** Splits the faults of one row wherever one starts or ends. */
  static List<Period> periodsOf(List<FaultSpan> faults, long nowMicros) {
    List<Long> edges =
        faults.stream()
            .flatMap(fault -> Stream.of(fault.fromMicros(), endOf(fault, nowMicros)))
            .distinct()
            .sorted()
            .toList();
    List<Period> periods = new ArrayList<>();
    for (int i = 1; i < edges.size(); i++) {
      long from = edges.get(i - 1);
      List<FaultSpan> active =
          faults.stream()
              .filter(fault -> fault.fromMicros() <= from && from < endOf(fault, nowMicros))
              .toList();
      if (!active.isEmpty()) {
        periods.add(new Period(from, edges.get(i), active));
      }
    }
    return periods;
  }

  /** A fault that fails at once still has a band. */
  private static long endOf(FaultSpan fault, long nowMicros) {
    return Math.max(
        fault.fromMicros() + 1, Objects.requireNonNullElse(fault.toMicros(), nowMicros));
  }

  private static int freeRow(List<Long> ends, long fromMicros) {
    for (int row = 0; row < ends.size(); row++) {
      if (ends.get(row) <= fromMicros) {
        return row;
      }
    }
    return ends.size();
  }

  int row(FaultSpan fault) {
    return rowOf.getOrDefault(fault.id(), 0);
  }
}
