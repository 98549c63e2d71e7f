package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.clients.WorkRows;
import io.lifeboat.console.application.state.narration.WorkerFormatter;
import io.lifeboat.console.application.state.timeline.WorkLanes;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/** Draws the rows of the lease, the workers and the ledger. */
record WorkPlot(WorkRows work, ServicePlot axis, I18n i18n, Palette palette, Font font) {
  private static final double GAP = 2;

  /** With that of the ledger; 0 without workers. */
  int rowCount() {
    return work.rows().isEmpty() ? 0 : work.rows().size() + 1;
  }

  void draw(GraphicsContext g, double top, double rowHeight, double nameWidth) {
    double y = top;
    for (WorkRows.Row row : work.rows()) {
      drawName(g, row.name(), y + rowHeight / 2, nameWidth);
      for (WorkRows.Period period : row.periods()) {
        drawPeriod(g, period, y, rowHeight - GAP);
      }
      y += rowHeight;
    }
    drawName(g, Text.of(WorkerMsg.LEDGER), y + rowHeight / 2, nameWidth);
    for (WorkLanes.Write write : work.writes()) {
      boolean isUsual = write.fact().accepted() && !write.fact().stale();
      double inset = isUsual ? rowHeight / 4 : 0;
      g.setFill(
          isUsual ? palette.muted() : write.fact().accepted() ? palette.alarm() : palette.notice());
      g.fillRect(
          Math.rint(axis.x(write.atMicros())) - 1,
          y + inset,
          isUsual ? 1 : 2,
          rowHeight - GAP - 2 * inset);
    }
    nameTicks(g, y, rowHeight - GAP, nameWidth);
  }

  /** Writes what a series of unusual ticks means in front of it, where that covers no other. */
  private void nameTicks(GraphicsContext g, double top, double height, double left) {
    double freeFrom = left;
    for (WorkLanes.Write write : work.writes().reversed()) {
      if (write.fact().stale() || !write.fact().accepted()) {
        boolean isAccepted = write.fact().accepted();
        String word = i18n.text(isAccepted ? WorkerMsg.TICK_STALE : WorkerMsg.TICK_REFUSED);
        double x = axis.x(write.atMicros()) - GAP;
        double from = x - Fonts.width(word, font) - 2 * GAP;
        if (from >= freeFrom) {
          g.setFill(palette.plot());
          g.fillRect(from, top, x - from, height);
          Canvases.setTextStyle(
              g,
              font,
              isAccepted ? palette.alarm() : palette.notice(),
              TextAlignment.LEFT,
              VPos.CENTER);
          g.fillText(word, from + GAP, top + height / 2);
        }
        freeFrom = x + 2 * GAP;
      }
    }
  }

  private void drawName(GraphicsContext g, Text name, double middle, double width) {
    Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.LEFT, VPos.CENTER);
    g.fillText(PlotMarks.shorten(i18n.text(name), font, width - 2 * GAP), 0, middle - GAP / 2);
  }

  private void drawPeriod(GraphicsContext g, WorkRows.Period period, double top, double height) {
    double from = axis.x(period.fromMicros());
    double width = Math.max(1, axis.x(period.toMicros()) - from - 1);
    g.setFill(
        switch (period.look()) {
          case HELD -> palette.line();
          case LATE -> palette.alarm();
          case AWAY -> palette.faint();
          case WAITING -> Color.TRANSPARENT;
        });
    g.fillRoundRect(from, top, width, height, 2 * GAP, 2 * GAP);
    String label = i18n.text(period.label());
    if (Fonts.width(label, font) + 4 * GAP <= width) {
      Color ink =
          switch (period.look()) {
            case HELD, LATE -> palette.plot();
            case AWAY -> palette.text();
            case WAITING -> palette.muted();
          };
      Canvases.setTextStyle(g, font, ink, TextAlignment.LEFT, VPos.CENTER);
      g.fillText(label, from + 2 * GAP + 1, top + height / 2);
    }
  }

  /** One line for each period that fits. */
  Stream<String> describe(Predicate<WorkRows.Period> which) {
    return work.rows().stream()
        .flatMap(row ->
            row.periods().stream()
                .filter(which)
                .map(period ->
                    i18n.text(
                        WorkerMsg.PERIOD,
                        row.name(),
                        period.label(),
                        (period.toMicros() - period.fromMicros()) / 1e6)));
  }

  /** What each row shows at this point, and what is special about the writes there. */
  Stream<String> describeAt(double x) {
    return Stream.concat(
        describe(period -> axis.x(period.fromMicros()) <= x && x < axis.x(period.toMicros())),
        work.writes().stream()
            .filter(write -> Math.abs(axis.x(write.atMicros()) - x) <= 2 * GAP)
            .map(WorkLanes.Write::fact)
            .filter(write -> write.stale() || !write.accepted())
            .map(write -> i18n.text(WorkerFormatter.verdict(write)))
            .distinct());
  }
}
