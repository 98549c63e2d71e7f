package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.clients.NumberedMark;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/**
 * The marks of a chart: numbers above the bars, and their words below. A number without words would
 * be a riddle, so the least important marks become ticks when the words run out of room.
 */
final class PlotMarks {
  private static final double NEAR = 5;
  private static final Pattern CHARACTERS = Pattern.compile("(?<=.)");

  private final List<ServiceMark> all;
  private final LongToDoubleFunction axis;
  private final double left;
  private final double right;
  private final I18n i18n;
  private final Font font;
  private final Font bold;
  private final Map<String, Double> widths = new HashMap<>();
  private final List<NumberedMark> numbered;

  /**
   * Chooses the marks that get a number.
   *
   * @param all the most important first
   * @param maxRows the lines that the words may take
   */
  PlotMarks(
      List<ServiceMark> all,
      LongToDoubleFunction axis,
      double left,
      double right,
      int maxRows,
      I18n i18n,
      Font font) {
    this.all = all;
    this.axis = axis;
    this.left = left;
    this.right = right;
    this.i18n = i18n;
    this.font = font;
    bold = Fonts.bold(font.getSize());
    numbered = choose(maxRows);
  }

  private List<NumberedMark> choose(int maxRows) {
    // A number far from its line seems to name another time. A chart with room for many words is
    // read at leisure, so there the numbers may queue up.
    double maxShift = 1.5 * maxRows * distance();
    List<ServiceMark> chosen = new ArrayList<>();
    List<NumberedMark> fitting = List.of();
    for (ServiceMark mark : candidates()) {
      chosen.add(mark);
      List<NumberedMark> next = NumberedMark.of(chosen, axis, right - diameter() / 2, distance());
      if (next.stream().anyMatch(each -> Math.abs(each.numberX() - each.x()) > maxShift)) {
        chosen.removeLast();
      } else if (rows(next) > maxRows || chosen.size() * distance() > right - left) {
        break;
      } else {
        fitting = next;
      }
    }
    return fitting;
  }

  /**
   * Marks that stand alone come first, so that a burst of commands does not take the words from
   * earlier trouble. A policy turns several switches at once, mostly in answer to another mark, so
   * its marks come last and only if they stand alone.
   */
  private List<ServiceMark> candidates() {
    List<ServiceMark> alone = new ArrayList<>();
    List<ServiceMark> crowded = new ArrayList<>();
    for (ServiceMark mark : all) {
      if (alone.stream().allMatch(other -> Math.abs(x(other) - x(mark)) >= distance())) {
        alone.add(mark);
      } else if (!isByPolicy(mark)) {
        crowded.add(mark);
      }
    }
    return Stream.concat(alone.stream(), crowded.stream())
        .sorted(Comparator.comparing(PlotMarks::isByPolicy))
        .toList();
  }

  private static boolean isByPolicy(ServiceMark mark) {
    return mark.kind() == ServiceMark.Kind.POLICY;
  }

  private double distance() {
    return diameter() + 2;
  }

  private double x(ServiceMark mark) {
    return axis.applyAsDouble(mark.atMicros());
  }

  private double diameter() {
    return 2 * Math.rint(0.62 * font.getSize()) + 1;
  }

  /** The room that the numbers need above the bars. */
  double numbersHeight() {
    return diameter() + 4;
  }

  double wordsHeight() {
    return rows(numbered) * rowHeight();
  }

  private double rowHeight() {
    return ServicePlot.rowHeight(font);
  }

  private int rows(List<NumberedMark> marks) {
    List<Point2D> places = places(marks);
    return places.isEmpty() ? 0 : (int) Math.round(places.getLast().getY() / rowHeight()) + 1;
  }

  /** Where the words of each mark start, followed by the count of the others, if there are any. */
  private List<Point2D> places(List<NumberedMark> marks) {
    List<Double> needed = new ArrayList<>();
    marks.forEach(each -> needed.add(numberWidth(each) + width(words(each))));
    if (marks.size() < all.size()) {
      needed.add(width(others(marks)));
    }
    List<Point2D> places = new ArrayList<>();
    double x = left;
    double y = 0;
    for (double width : needed) {
      if (x > left && x + width > right) {
        x = left;
        y += rowHeight();
      }
      places.add(new Point2D(x, y));
      x += width + 1.1 * font.getSize();
    }
    return places;
  }

  private double width(String text) {
    return widths.computeIfAbsent(text, _ -> Fonts.width(text, font));
  }

  private double numberWidth(NumberedMark mark) {
    return (0.6 * String.valueOf(mark.number()).length() + 0.35) * font.getSize();
  }

  /** Shortened so that one mark always fits into a line, together with the count of the others. */
  private String words(NumberedMark mark) {
    String words = i18n.text(mark.mark().label());
    double room = right - left - 10 * font.getSize();
    return width(words) <= room ? words : shorten(words, font, room);
  }

  static String shorten(String words, Font font, double room) {
    return Fonts.width(words, font) <= room
        ? words
        : Fonts.fittingStart(words, CHARACTERS, font, room) + "…";
  }

  private String others(List<NumberedMark> marks) {
    return i18n.text(ClientsMsg.MORE_MARKS, all.size() - marks.size());
  }

  /** Draws the numbers above this top edge of the bars, and their lines down to the axis. */
  void drawNumbers(GraphicsContext g, Palette palette, double top, double bottom) {
    for (ServiceMark mark : all) {
      g.setFill(colour(mark, palette));
      g.fillRect(x(mark) - 1, top - 1, 1, 5);
    }
    double radius = diameter() / 2;
    double middle = top - numbersHeight() + radius;
    g.setLineWidth(1);
    for (NumberedMark each : numbered) {
      double centre = Math.rint(each.numberX()) - 0.5;
      g.setFill(colour(each.mark(), palette));
      g.setStroke(g.getFill());
      g.fillRect(each.x() - 1, top, 1, bottom - top);
      g.strokeLine(centre, middle + radius - 1, each.x() - 0.5, top);
      g.fillOval(centre - radius, middle - radius, diameter(), diameter());
      Font digits = Fonts.bold(font.getSize() * (each.number() < 10 ? 0.95 : 0.82));
      Canvases.setTextStyle(g, digits, palette.plot(), TextAlignment.CENTER, VPos.BASELINE);
      g.fillText(String.valueOf(each.number()), centre, middle + 0.37 * digits.getSize());
    }
  }

  void drawWords(GraphicsContext g, Palette palette, double top) {
    List<Point2D> places = places(numbered);
    for (int i = 0; i < places.size(); i++) {
      double x = places.get(i).getX();
      double y = top + places.get(i).getY() + rowHeight() / 2;
      if (i < numbered.size()) {
        NumberedMark each = numbered.get(i);
        Canvases.setTextStyle(
            g, bold, colour(each.mark(), palette), TextAlignment.LEFT, VPos.CENTER);
        g.fillText(String.valueOf(each.number()), x, y);
        g.setFont(font);
        g.fillText(words(each), x + numberWidth(each), y);
      } else {
        Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.LEFT, VPos.CENTER);
        g.fillText(others(numbered), x, y);
      }
    }
  }

  static Color colour(ServiceMark mark, Palette palette) {
    return switch (mark.kind()) {
      case COMMAND, RESET -> palette.notice();
      case ALARM -> palette.riskText();
      case LOOK, POLICY -> palette.muted();
    };
  }

  /** All marks in the order of time, with their numbers. */
  List<String> describeAll() {
    return describe(_ -> true);
  }

  /** The marks whose line or number is at this place. */
  List<String> describeAt(double place) {
    List<ServiceMark> pointedAt =
        numbered.stream()
            .filter(each -> Math.abs(each.numberX() - place) <= diameter() / 2)
            .map(NumberedMark::mark)
            .toList();
    return describe(mark -> pointedAt.contains(mark) || Math.abs(x(mark) - place) <= NEAR);
  }

  private List<String> describe(Predicate<ServiceMark> which) {
    return all.stream()
        .filter(which)
        .sorted(Comparator.comparingLong(ServiceMark::atMicros))
        .map(mark -> prefix(mark) + i18n.text(mark.label()))
        .toList();
  }

  private String prefix(ServiceMark mark) {
    return numbered.stream()
        .filter(each -> each.mark().equals(mark))
        .findFirst()
        .map(each -> each.number() + " ")
        .orElse("");
  }
}
