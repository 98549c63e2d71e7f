package io.lifeboat.console.ui.dock.failover;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.Failover.Gap;
import io.lifeboat.console.application.state.failover.FailoverRow;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.application.state.failover.FailoverTable.MilestoneDistribution;
import io.lifeboat.console.application.state.failover.FailoverTable.Percentiles;
import io.lifeboat.console.application.state.failover.Milestone;
import io.lifeboat.console.application.state.failover.Reading;
import io.lifeboat.console.application.state.failover.Reading.Known;
import io.lifeboat.console.application.state.failover.Reading.Pending;
import io.lifeboat.console.application.state.failover.Reading.Unknown;
import io.lifeboat.console.application.state.failover.Reading.UnknownReason;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;

/** Formats the table's cells, and exports the table as text. */
final class FailoverFormatter {
  static final KeysByName<Milestone> NAMES =
      KeysByName.of(Milestone.class, FailoverMsg.class, "column-*");
  static final KeysByName<Milestone> LONG_NAMES =
      KeysByName.of(Milestone.class, FailoverMsg.class, "*-long");
  private static final KeysByName<UnknownReason> UNKNOWN_REASONS =
      KeysByName.of(UnknownReason.class, FailoverMsg.class, "why-*");

  /** The index of the bar column. */
  static final int BAR = 3;

  private static final int MS_PER_SECOND = 1_000;

  private final I18n i18n;

  FailoverFormatter(I18n i18n) {
    this.i18n = i18n;
  }

  /** "n1 · 1 → n2 · 2". */
  String formatLeaderChange(FailoverRow row) {
    Failover f = row.failover();
    return f.leader() == null
        ? i18n.text(FailoverMsg.LEADER_OPEN, f.lost(), f.lostTerm())
        : i18n.text(FailoverMsg.LEADER, f.lost(), f.lostTerm(), f.leader(), f.term());
  }

  String cause(FailoverRow row) {
    return i18n.text(Wording.of(row.failover().cause()));
  }

  /** "640 ms", "≥ 1.2 s" while still running, or "–" if unknown. */
  String formatReading(Reading reading) {
    return formatReading(reading, this::formatTime);
  }

  private String formatReading(Reading reading, DoubleFunction<String> format) {
    return switch (reading) {
      case Known(double ms) -> format.apply(ms);
      case Pending(double ms) -> i18n.text(FailoverMsg.AT_LEAST, format.apply(ms));
      case Unknown _ -> i18n.text(FailoverMsg.UNKNOWN);
    };
  }

  /** The duration as a sentence. */
  String describe(Milestone milestone, Reading reading) {
    String what =
        switch (reading) {
          case Known(double ms) -> formatTime(ms);
          case Pending(double ms) -> i18n.text(FailoverMsg.SO_FAR_LONG, formatTime(ms));
          case Unknown(UnknownReason why) -> i18n.text(UNKNOWN_REASONS.key(why));
        };
    return i18n.text(FailoverMsg.BAR_WORDS, i18n.text(NAMES.key(milestone)), what);
  }

  /** "12 / 3": the numbers of acknowledged and unknown operations. */
  String formatGap(FailoverRow row) {
    Gap gap = row.failover().gap();
    return gap == null
        ? i18n.text(FailoverMsg.UNKNOWN)
        : i18n.text(FailoverMsg.GAP, gap.acknowledged(), gap.notKnown());
  }

  String describeGap(FailoverRow row) {
    Gap gap = row.failover().gap();
    return gap == null
        ? i18n.text(FailoverMsg.WHY_NO_TALLY)
        : i18n.text(
            FailoverMsg.GAP_WORDS, gap.acknowledged(), gap.refused(), gap.failed(), gap.notKnown());
  }

  /** Describes a whole row in sentences. */
  String describe(FailoverRow row) {
    List<String> lines = new ArrayList<>();
    lines.add(formatLeaderChange(row) + " (" + cause(row) + ")");
    for (Milestone milestone : Milestone.values()) {
      lines.add(describe(milestone, row.reading(milestone)));
    }
    lines.add(describeGap(row));
    return String.join("\n", lines);
  }

  /** "Median / p90 / max: Detected 512 ms / 590 ms / 1.2 s (7) · …"; empty when there is none. */
  String formatStatistics(FailoverTable table) {
    String figures =
        table.spreads().stream()
            .map(spread -> formatStatistics(FailoverMsg.SPREAD_ONE, spread, this::formatTime))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(" · "));
    return figures.isEmpty() ? "" : i18n.text(FailoverMsg.SPREAD) + " " + figures;
  }

  private String formatStatistics(
      FailoverMsg key, MilestoneDistribution spread, DoubleFunction<String> format) {
    Percentiles figures = spread.figures();
    return figures == null
        ? ""
        : i18n.text(
            key,
            i18n.text(NAMES.key(spread.milestone())),
            format.apply(figures.medianMs()),
            format.apply(figures.p90Ms()),
            format.apply(figures.maxMs()),
            spread.count());
  }

  /** "0 to 1.0 s". */
  String formatScale(FailoverTable table) {
    return i18n.text(FailoverMsg.COLUMN_BAR, formatTime(table.scaleMs()));
  }

  /** The column headings, including that of the bars. */
  List<String> columnHeaders(FailoverTable table) {
    List<String> head = new ArrayList<>();
    head.add(i18n.text(FailoverMsg.COLUMN_NUMBER));
    head.add(i18n.text(FailoverMsg.COLUMN_LEADER));
    head.add(i18n.text(FailoverMsg.COLUMN_CAUSE));
    head.add(formatScale(table));
    for (Milestone milestone : Milestone.values()) {
      head.add(i18n.text(NAMES.key(milestone)));
    }
    head.add(i18n.text(FailoverMsg.COLUMN_GAP));
    return head;
  }

  /** The cell texts. The bar column is empty. */
  List<List<String>> cells(FailoverTable table) {
    return table.rows().stream().map(row -> cells(row, this::formatTime)).toList();
  }

  private List<String> cells(FailoverRow row, DoubleFunction<String> format) {
    List<String> cells = new ArrayList<>();
    cells.add(Integer.toString(row.failover().number()));
    cells.add(formatLeaderChange(row));
    cells.add(cause(row));
    cells.add("");
    row.readings().forEach(reading -> cells.add(formatReading(reading, format)));
    cells.add(formatGap(row));
    return cells;
  }

  /** Tab-separated columns for a spreadsheet, followed by the statistics. */
  String toClipboardText(FailoverTable table) {
    List<String> lines = new ArrayList<>();
    List<String> head = columnHeaders(table);
    for (Milestone milestone : Milestone.values()) {
      head.set(BAR + 1 + milestone.ordinal(), i18n.text(NAMES.key(milestone)) + " (ms)");
    }
    lines.add(toTabSeparated(head));
    for (FailoverRow row : table.rows()) {
      lines.add(toTabSeparated(cells(row, this::formatMillis)));
    }
    for (MilestoneDistribution spread : table.spreads()) {
      String line = formatStatistics(FailoverMsg.COPY_SPREAD, spread, this::formatMillis);
      if (!line.isEmpty()) {
        lines.add(line);
      }
    }
    return String.join("\n", lines) + "\n";
  }

  /** Omits the bar column. */
  private static String toTabSeparated(List<String> cells) {
    List<String> words = new ArrayList<>(cells);
    words.remove(BAR);
    return String.join("\t", words);
  }

  /** A time with its unit. Times of a second or more are shown in seconds. */
  String formatTime(double ms) {
    return Math.round(ms) < MS_PER_SECOND
        ? i18n.text(FailoverMsg.MS, formatMillis(ms))
        : i18n.text(FailoverMsg.SECONDS, i18n.number(ms / MS_PER_SECOND, 1));
  }

  private String formatMillis(double ms) {
    return i18n.number(ms, ms < 10 ? 1 : 0);
  }
}
