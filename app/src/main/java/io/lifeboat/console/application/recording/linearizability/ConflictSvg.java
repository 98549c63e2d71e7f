package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Band;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Bar;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Lane;
import java.util.ArrayList;
import java.util.List;

/** The shapes of a conflict diagram, in pixels. */
record ConflictSvg(int width, int height, List<Box> faults, List<Label> ticks, List<Row> lanes) {
  private static final int CELL = 8;
  private static final int LANE = 36;
  private static final int BAR = 24;
  private static final int TOP = 24;
  private static final int BASELINE = 17;

  record Label(int x, int y, String text) {}

  record Box(String style, String title, int x, int y, int width, int height, Label label) {}

  record Row(String client, int y, List<Box> bars) {}

  static ConflictSvg of(ConflictLayout layout) {
    int left = layout.nameWidth() * CELL + 14;
    int height = TOP + LANE * layout.lanes().size() + 6;
    List<Row> rows = new ArrayList<>();
    for (Lane lane : layout.lanes()) {
      int y = TOP + LANE * rows.size();
      List<Box> bars = lane.bars().stream().map(bar -> box(bar, left, y)).toList();
      rows.add(new Row(lane.client(), y + BASELINE, bars));
    }
    return new ConflictSvg(
        left + (layout.width() + 10) * CELL,
        height,
        layout.bands().stream().map(band -> box(band, left, height)).toList(),
        layout.ticks().stream()
            .map(tick -> new Label(left + tick.at() * CELL, 13, tick.time()))
            .toList(),
        rows);
  }

  private static Box box(Band band, int left, int bottom) {
    int x = left + band.from() * CELL;
    int width = (band.to() - band.from()) * CELL;
    Label label = new Label(x + 4, bottom - 6, band.name());
    return new Box("faultBand", band.name(), x, TOP - 6, width, bottom - TOP + 4, label);
  }

  private static Box box(Bar bar, int left, int y) {
    int x = left + bar.from() * CELL;
    String style = bar.culprit() ? "culprit" : bar.open() ? "openOp" : "op";
    Label label = new Label(x + 6, y + BASELINE, bar.label());
    return new Box(style, bar.spoken(), x, y, (bar.to() - bar.from()) * CELL, BAR, label);
  }
}
