package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Band;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Bar;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Lane;
import io.lifeboat.console.application.recording.linearizability.ConflictLayout.Tick;
import io.lifeboat.console.application.text.TextEscaper;
import java.util.Locale;

/** Draws a conflict diagram as SVG. */
public final class ConflictSvg {
  /** The style sheet for pages that contain the diagram. */
  public static final String STYLE =
      """
      .conflict{overflow-x:auto;margin:.8em 0}
      .conflict svg{width:auto;max-width:none;height:auto;display:block}
      .conflict text{font:13px "Source Sans 3","Segoe UI",Roboto,"Noto Sans CJK SC",\
      "Microsoft YaHei",sans-serif;fill:var(--ink,#1c1c1c)}
      .conflict .op{fill:var(--bar,#e6e6e6);stroke:var(--ink,#1c1c1c);stroke-width:1}
      .conflict .openOp{fill:var(--bar,#e6e6e6);stroke:var(--ink,#1c1c1c);stroke-dasharray:5 3}
      .conflict .culprit{fill:var(--bad,#fbe3d4);stroke:#d55e00;stroke-width:2.5}
      .conflict .faultBand{fill:var(--band,#cfe5f2);stroke:#0072b2;stroke-width:1}
      .conflict .moment{stroke:var(--line,#d4d4d4);stroke-width:1}
      .conflict .small{font-size:12px;fill:var(--dim,#4d4d4d)}
      """;

  private static final double CELL = 8;
  private static final int LANE = 36;
  private static final int BAR = 24;
  private static final int TOP = 24;

  private ConflictSvg() {}

  /** Draws the diagram. Screen readers read the description instead. */
  public static String of(ConflictLayout layout, String description) {
    int names = 0;
    for (Lane lane : layout.lanes()) {
      names = Math.max(names, ConflictLayout.displayWidth(lane.client()));
    }
    double left = names * CELL + 14;
    double width = left + (layout.width() + 10) * CELL;
    int height = TOP + LANE * layout.lanes().size() + 6;
    StringBuilder out = new StringBuilder("<div class=\"conflict\">");
    out.append(
        String.format(
            Locale.ROOT,
            "<svg viewBox=\"0 0 %.0f %d\" width=\"%.0f\" height=\"%d\" role=\"img\""
                + " aria-label=\"%s\">%n",
            width,
            height,
            width,
            height,
            TextEscaper.html(description)));
    for (Band band : layout.bands()) {
      out.append(
          String.format(
              Locale.ROOT,
              "<g><title>%s</title><rect class=\"faultBand\" x=\"%.1f\" y=\"%d\" width=\"%.1f\""
                  + " height=\"%d\"/><text class=\"small\" x=\"%.1f\" y=\"%d\">%s</text></g>%n",
              TextEscaper.html(band.name()),
              left + band.from() * CELL,
              TOP - 6,
              (band.to() - band.from()) * CELL,
              height - TOP + 4,
              left + band.from() * CELL + 4,
              height - 6,
              TextEscaper.html(band.name())));
    }
    for (Tick tick : layout.ticks()) {
      double x = left + tick.at() * CELL;
      out.append(
          String.format(
              Locale.ROOT,
              "<line class=\"moment\" x1=\"%.1f\" y1=\"%d\" x2=\"%.1f\" y2=\"%d\"/>"
                  + "<text class=\"small\" x=\"%.1f\" y=\"13\">%s</text>%n",
              x,
              TOP - 6,
              x,
              height,
              x,
              TextEscaper.html(tick.time())));
    }
    int y = TOP;
    for (Lane lane : layout.lanes()) {
      out.append(
          String.format(
              Locale.ROOT,
              "<text x=\"0\" y=\"%d\">%s</text>%n",
              y + 17,
              TextEscaper.html(lane.client())));
      for (Bar bar : lane.bars()) {
        drawBar(out, bar, left, y);
      }
      y += LANE;
    }
    return out.append("</svg></div>\n").toString();
  }

  private static void drawBar(StringBuilder out, Bar bar, double left, int y) {
    String looks = bar.culprit() ? "culprit" : bar.open() ? "openOp" : "op";
    out.append(
        String.format(
            Locale.ROOT,
            "<g><title>%s</title><rect class=\"%s\" x=\"%.1f\" y=\"%d\" width=\"%.1f\""
                + " height=\"%d\" rx=\"3\"/><text x=\"%.1f\" y=\"%d\">%s</text></g>%n",
            TextEscaper.html(bar.spoken()),
            looks,
            left + bar.from() * CELL,
            y,
            (bar.to() - bar.from()) * CELL,
            BAR,
            left + bar.from() * CELL + 6,
            y + 17,
            TextEscaper.html(bar.label())));
  }
}
