package io.lifeboat.console.ui.dock.clients;

import com.google.common.collect.Streams;
import io.lifeboat.console.application.state.clients.LastMinute;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.kit.theme.Themes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/**
 * Who led in the last minute, what any workers did, and what clients got, below the words of a few
 * marks.
 */
final class LastMinuteChart extends ChartCanvas {
  private static final double GAP = 4;

  /** The widths to which the words of a mark are shortened, in units of the text size. */
  private static final double[] WORDS_EMS = {40, 12, 6};

  private @Nullable LastMinute shown;
  private @Nullable ServicePlot plot;
  private @Nullable WorkPlot workPlot;

  LastMinuteChart(I18n i18n, Appearance appearance) {
    super("clients-chart", i18n, appearance);
  }

  /** Paints only after a change, which in a calm cluster is once a second. */
  void show(LastMinute next) {
    if (!next.equals(shown)) {
      shown = next;
      repaint();
    }
  }

  @Override
  String describeAt(double x, double y) {
    ServicePlot drawn = plot;
    if (shown == null || drawn == null || workPlot == null) {
      return "";
    }
    Stream<String> marks =
        shown.marks().stream()
            .filter(mark -> Math.abs(drawn.x(mark.atMicros()) - x) <= 2 * GAP)
            .map(mark -> i18n.text(mark.label()));
    return Streams.concat(Stream.of(drawn.describeAt(x, y)), workPlot.describeAt(x), marks)
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  private String describeAll(LastMinute minute, ServicePlot drawn, WorkPlot work) {
    List<String> lines = new ArrayList<>(List.of(drawn.describeAll()));
    for (LastMinute.Leader leader : minute.leaders()) {
      double seconds = (leader.toMicros() - leader.fromMicros()) / 1e6;
      lines.add(i18n.text(ClientsMsg.LED_FOR, leader.node(), seconds));
    }
    work.describe(_ -> true).forEach(lines::add);
    minute.marks().stream()
        .sorted(Comparator.comparingLong(ServiceMark::atMicros))
        .forEach(mark -> lines.add(i18n.text(mark.label())));
    return String.join("\n", lines);
  }

  @Override
  void paint(GraphicsContext g, double width, double height) {
    LastMinute minute = shown;
    if (minute == null) {
      return;
    }
    Font font = Fonts.of(0.92 * Themes.textPx(appearance.textScale()));
    Palette palette = appearance.theme().palette();
    double row = ServicePlot.rowHeight(font);
    double left = Math.rint((minute.work().rows().isEmpty() ? 4.6 : 5.8) * font.getSize());
    ServiceHistory history = minute.service();
    long span = history.toMicros() - history.fromMicros();
    ServicePlot next =
        new ServicePlot(
            history,
            history.scale(),
            at -> left + (width - left) * (at - history.fromMicros()) / span,
            0,
            i18n,
            palette,
            font);
    plot = next;
    WorkPlot work = new WorkPlot(minute.work(), next, i18n, palette, font);
    workPlot = work;
    setAccessibleText(describeAll(minute, next, work));

    int workRows = work.rowCount();
    double spare = height / row - workRows;
    int wordRows = spare >= 5.6 ? 2 : spare >= 4.2 ? 1 : 0;
    double top = wordRows * row + 1;
    double bottom = height - row - ServicePlot.FOOT;
    // Where the rows are too low for their words, the clients' row gives way to the workers'.
    int rows = 2 + workRows;
    boolean hasClients = workRows == 0 || (bottom - top - GAP) / rows >= font.getSize();
    double room = hasClients ? (bottom - top - GAP) / rows : (height - row - top) / (rows - 1);
    double lane = Math.min(Math.rint(1.5 * row), Math.floor(room));
    if (width < 3 * left || lane < font.getSize()) {
      return;
    }
    double clientsTop = top + (1 + workRows) * lane + GAP;
    drawLeaders(g, minute, next, new BoundingBox(left, top, width - left, lane), font);
    if (workRows > 0) {
      work.draw(g, top + lane + GAP / 2, lane, left);
    }
    if (hasClients) {
      next.drawShares(g, clientsTop, bottom);
    }
    Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.LEFT, VPos.CENTER);
    g.fillText(i18n.text(ClientsMsg.ROW_LEADER), 0, top + lane / 2);
    g.fillText(hasClients ? i18n.text(ClientsMsg.ROW_CLIENTS) : "", 0, (clientsTop + bottom) / 2);
    double times = height - row / 2;
    g.fillText(i18n.text(ClientsMsg.AGO, span / 1_000_000), left, times);
    g.setTextAlign(TextAlignment.RIGHT);
    g.fillText(i18n.text(ClientsMsg.NOW), width, times);
    if (hasClients) {
      next.drawLegend(g, 2 * left, width - left, times);
    }
    g.setTextAlign(TextAlignment.LEFT);
    drawMarks(g, minute, next, new BoundingBox(0, 0, width, top), bottom);
  }

  private void drawLeaders(
      GraphicsContext g, LastMinute minute, ServicePlot axis, Bounds lane, Font font) {
    Palette palette = appearance.theme().palette();
    Font bold = Fonts.bold(font.getSize());
    g.setFill(palette.ground());
    g.fillRect(lane.getMinX(), lane.getMinY(), lane.getWidth(), lane.getHeight());
    for (LastMinute.Leader leader : minute.leaders()) {
      double from = axis.x(leader.fromMicros());
      double width = Math.max(1, axis.x(leader.toMicros()) - from - 1);
      g.setFill(leader.leadsNow() ? palette.leader() : palette.leader().deriveColor(0, 1, 1, 0.3));
      g.fillRoundRect(from, lane.getMinY(), width, lane.getHeight(), GAP, GAP);
      String name = i18n.nameOf(leader.node());
      if (Fonts.width(name, bold) + 2 * GAP <= width) {
        Canvases.setTextStyle(
            g,
            bold,
            leader.leadsNow() ? palette.plot() : palette.text(),
            TextAlignment.LEFT,
            VPos.CENTER);
        g.fillText(name, from + GAP + 1, lane.getCenterY());
      }
    }
  }

  /** Words that find no room are shortened, and at last left to the tooltip. */
  private void drawMarks(
      GraphicsContext g, LastMinute minute, ServicePlot axis, Bounds room, double bottom) {
    List<Bounds> taken = new ArrayList<>();
    Font font = g.getFont();
    for (ServiceMark mark : minute.marks()) {
      double x = axis.x(mark.atMicros()) - 1;
      g.setFill(PlotMarks.colour(mark, appearance.theme().palette()));
      g.fillRect(x, room.getMaxY() - 1, 1, bottom - room.getMaxY() + 1);
      for (double ems : WORDS_EMS) {
        String words = PlotMarks.shorten(i18n.text(mark.label()), font, ems * font.getSize());
        Bounds box = findPlace(x, Fonts.width(words, font) + 2 * GAP, room, taken, font);
        if (box != null) {
          taken.add(box);
          g.fillText(words, box.getMinX() + GAP, box.getCenterY());
          g.fillRect(x, box.getMinY(), 1, box.getHeight() + 1);
          break;
        }
      }
    }
  }

  /** To the right of the line or else to its left, and as low as possible. */
  private static @Nullable Bounds findPlace(
      double x, double width, Bounds room, List<Bounds> taken, Font font) {
    double row = ServicePlot.rowHeight(font);
    return Stream.of(room.getMaxY() - row - 1, room.getMaxY() - 2 * row - 1)
        .flatMap(y -> Stream.of(x + 1, x - width).map(at -> new BoundingBox(at, y, width, row - 1)))
        .filter(box -> room.contains(box) && taken.stream().noneMatch(box::intersects))
        .findFirst()
        .orElse(null);
  }
}
