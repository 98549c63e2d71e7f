package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.console.application.state.timeline.FaultSpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
