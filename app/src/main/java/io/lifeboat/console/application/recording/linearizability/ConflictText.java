package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Band;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Bar;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Lane;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Tick;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Messages;
import java.util.ArrayList;
import java.util.List;

/** Draws a conflict diagram as text. */
public final class ConflictText {
  private static final int WIDEST = 110;

  private ConflictText() {}

  /** The lanes, or one operation on each line when the lanes are too wide for a terminal. */
  public static List<String> lines(ConflictLayout layout, Messages messages) {
    List<String> lines = new ArrayList<>();
    if (layout.width() > WIDEST) {
      layout.lanes().stream()
          .flatMap(lane -> lane.bars().stream())
          .sorted(java.util.Comparator.comparingInt(Bar::from))
          .forEach(bar -> lines.add(bar.spoken()));
      return lines;
    }
    String faults = messages.get(LinearizabilityMsg.FAULTS);
    int names = layout.nameWidth();
    names = layout.bands().isEmpty() ? names : Math.max(names, ConflictLayout.displayWidth(faults));
    for (Lane lane : layout.lanes()) {
      Row row = new Row(lane.client(), names);
      lane.bars().forEach(bar -> row.drawBar(bar.from(), bar.to(), bar.label(), bar.open()));
      lines.add(row.toString());
    }
    for (Band band : layout.bands()) {
      Row row = new Row(band.equals(layout.bands().getFirst()) ? faults : "", names);
      row.drawBar(band.from(), band.to(), band.name(), false);
      lines.add(row.toString());
    }
    Row axis = new Row("", names);
    for (Tick tick : layout.ticks()) {
      axis.put(tick.at(), tick.time());
    }
    lines.add(axis.toString());
    return lines;
  }

  /** One line of characters, which can be written at any column. */
  private static final class Row {
    private final StringBuilder line = new StringBuilder();
    private final int start;
    private int position;

    Row(String name, int names) {
      line.append(name).append(" ".repeat(names - ConflictLayout.displayWidth(name) + 2));
      start = names + 2;
      position = start;
    }

    void put(int column, String text) {
      line.append(" ".repeat(Math.max(0, start + column - position))).append(text);
      position = Math.max(position, start + column) + ConflictLayout.displayWidth(text);
    }

    void drawBar(int from, int to, String label, boolean open) {
      String inside = "├" + label;
      int rest = Math.max(0, to - from - ConflictLayout.displayWidth(inside));
      put(from, inside + (open ? "─".repeat(rest) + "…" : "─".repeat(rest) + "┤"));
    }

    @Override
    public String toString() {
      return line.toString().stripTrailing();
    }
  }
}
