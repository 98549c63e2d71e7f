package io.lifeboat.console.ui.dock.timeline;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.console.ui.kit.theme.Palette;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;

/** The look of each symbol, in the lanes and in the legend. */
final class SymbolPainter {
  private static final double SOFT = 0.20;

  /** The bounds of a band. A mark stands in their centre. */
  record Box(double x0, double x1, double y, double height) {
    double centre() {
      return (x0 + x1) / 2;
    }

    double middle() {
      return y + height / 2;
    }

    double bottom() {
      return y + height;
    }
  }

  private final Pen pen;
  private final Palette palette;

  SymbolPainter(Pen pen) {
    this.pen = pen;
    this.palette = pen.palette();
  }

  void draw(Symbol symbol, Box box) {
    double x = box.centre();
    double y = box.middle();
    double size = pen.markSize();
    switch (symbol) {
      case SAFETY_BROKEN -> pen.drawVerticalLine(x, box.y, box.bottom(), palette.alarm(), 2, 4, 3);
      case FACTS_MISSING -> pen.drawVerticalLine(x, box.y, box.bottom(), palette.risk(), 2, 1, 4);
      case MOMENT -> pen.drawVerticalLine(x, box.y, box.bottom(), palette.text(), 1, 4, 3);
      case DAMAGE -> pen.drawCross(x, y, size, palette.alarm());
      case REPAIR -> pen.drawPlus(x, y, size, palette.notice());
      case NOTE -> pen.drawRectangle(x, y, size, size / 2, palette.text(), true);
      case COMMAND -> pen.drawCircle(x, y, size - 1, palette.text(), true);
      case VOTE_REFUSED -> pen.drawTriangle(x, y, -size, palette.alarm(), true);
      case VOTE -> pen.drawTriangle(x, y, size, palette.text(), true);
      case POLL -> pen.drawTriangle(x, y, size, palette.text(), false);
      case SUSPECTED -> pen.drawCircle(x, y, size - 1, palette.riskText(), false);
      case CONFIGURATION -> pen.drawRectangle(x, y, size - 1, size - 1, palette.text(), true);
      case MESSAGE -> pen.drawRectangle(x, y, 3, size, palette.notice(), true);
      case COMPACTION -> pen.drawRectangle(x, y, size - 2, size - 2, palette.muted(), false);
      case NO_LEADER, QUARANTINED -> drawHatched(box, palette.alarm());
      case KILLED -> {
        drawHatched(box, palette.muted());
        pen.outline(box.x0, box.x1, box.y, box.height, palette.alarm(), 1);
      }
      case REFUSED, DAMAGED -> drawHatched(box, palette.risk());
      case PAUSED, STOPPED, REMOVED -> drawHatched(box, palette.muted());
      case OUTAGE -> fill(box, palette.alarm());
      case LEADER -> fill(box, palette.leader());
      case SERVED -> fill(box, palette.node());
      case FAULT -> drawFramed(box, palette.notice());
      case ELECTED -> drawFramed(box, palette.leader());
      case CANDIDATE -> drawFramed(box, palette.risk());
      case STALE_LEADER -> drawFramed(box, palette.alarm());
      case FROZEN -> {
        drawFramed(box, palette.notice());
        pen.fillStriped(box.x0, box.x1, box.y, box.height, palette.notice());
      }
      case FOLLOWER -> drawLine(box);
      case NON_VOTER -> drawLine(box, 4, 3);
      case IDLE, STARTING -> drawLine(box, 1, 4);
      case CUT_OFF ->
          pen.drawHorizontalLine(box.x0, box.x1, box.bottom() + 1, palette.alarm(), 2, 5, 5);
      case PARTLY_CUT ->
          pen.drawHorizontalLine(box.x0, box.x1, snap(box.bottom()), palette.risk(), 1, 1, 3);
    }
  }

  /** Writes on a band, on a ground that hides its pattern. */
  void write(Symbol symbol, String text, double x, Box box) {
    Color ink =
        switch (symbol) {
          case LEADER, OUTAGE -> palette.plot();
          case FOLLOWER, NON_VOTER, IDLE, STARTING -> palette.muted();
          default -> palette.text();
        };
    boolean isPatterned =
        switch (symbol) {
          case LEADER, OUTAGE, SERVED, FAULT, ELECTED, CANDIDATE, STALE_LEADER -> false;
          default -> true;
        };
    if (isPatterned) {
      pen.fill(x - 2, x + widthOf(symbol, text) + 2, box.y + 1, box.height - 2, palette.plot());
    }
    pen.drawText(text, x, box.middle(), ink, isBold(symbol), TextAlignment.LEFT);
  }

  double widthOf(Symbol symbol, String text) {
    return pen.textWidth(text, isBold(symbol));
  }

  private static boolean isBold(Symbol symbol) {
    return switch (symbol) {
      case FOLLOWER, NON_VOTER, IDLE, STARTING, SERVED -> false;
      default -> true;
    };
  }

  private void fill(Box box, Color color) {
    pen.fill(box.x0, box.x1, box.y, box.height, color);
  }

  /** The fill is opaque, to hide the grid behind text. */
  private void drawFramed(Box box, Color color) {
    fill(box, palette.plot().interpolate(color, SOFT));
    pen.outline(box.x0, box.x1, box.y, box.height, color, 1);
  }

  private void drawHatched(Box box, Color color) {
    drawFramed(box, color);
    pen.fillHatched(box.x0, box.x1, box.y, box.height, color);
  }

  private void drawLine(Box box, double... dashes) {
    Color line = palette.plot().interpolate(palette.muted(), 0.7);
    pen.drawHorizontalLine(box.x0, box.x1, snap(box.middle()), line, 1, dashes);
    if (box.x0 > pen.left()) {
      pen.drawVerticalLine(box.x0, box.middle() - 3, box.middle() + 3, line, 1);
    }
  }
}
