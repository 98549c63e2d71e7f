package io.lifeboat.console.ui.dock.events;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.state.failover.FailoverRow;
import io.lifeboat.console.application.state.failover.FailoverTable;
import io.lifeboat.console.application.state.failover.Milestone;
import io.lifeboat.console.application.state.failover.Reading;
import io.lifeboat.console.application.state.failover.Reading.Known;
import io.lifeboat.console.application.state.failover.Reading.Pending;
import io.lifeboat.console.application.state.failover.Reading.Unknown;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.ui.kit.i18n.FailoverMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Writes the failovers as tab-separated columns, followed by their statistics. */
record FailoverSpreadsheet(I18n i18n) {
  private static final KeysByName<Milestone> NAMES =
      KeysByName.of(Milestone.class, FailoverMsg.class, "column-*");
  private static final String UNKNOWN = "–";

  private static final List<OutcomeColumn> OUTCOMES =
      List.of(
          new OutcomeColumn(FailoverMsg.COLUMN_ACKNOWLEDGED, Failover.Gap::acknowledged),
          new OutcomeColumn(FailoverMsg.COLUMN_REFUSED, Failover.Gap::refused),
          new OutcomeColumn(FailoverMsg.COLUMN_FAILED, Failover.Gap::failed),
          new OutcomeColumn(FailoverMsg.COLUMN_NOT_KNOWN, Failover.Gap::notKnown));

  private record OutcomeColumn(FailoverMsg heading, ToLongFunction<Failover.Gap> count) {}

  String format(FailoverTable table) {
    List<String> lines = new ArrayList<>();
    lines.add(heading());
    table.rows().forEach(row -> lines.add(line(row)));
    for (FailoverTable.MilestoneDistribution spread : table.spreads()) {
      FailoverTable.Percentiles figures = spread.figures();
      if (figures != null) {
        lines.add(
            i18n.text(
                FailoverMsg.COPY_SPREAD,
                NAMES.key(spread.milestone()),
                millis(figures.medianMs()),
                millis(figures.p90Ms()),
                millis(figures.maxMs()),
                spread.count()));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private String heading() {
    List<String> cells = new ArrayList<>();
    cells.add(i18n.text(FailoverMsg.COLUMN_NUMBER));
    cells.add(i18n.text(FailoverMsg.COLUMN_LEADER));
    cells.add(i18n.text(FailoverMsg.COLUMN_CAUSE));
    for (Milestone milestone : Milestone.values()) {
      cells.add(i18n.text(NAMES.key(milestone)) + " (ms)");
    }
    OUTCOMES.forEach(outcome -> cells.add(i18n.text(outcome.heading())));
    return String.join("\t", cells);
  }

  private String line(FailoverRow row) {
    Failover failover = row.failover();
    Failover.Gap gap = failover.gap();
    List<String> cells = new ArrayList<>();
    cells.add(Integer.toString(failover.number()));
    cells.add(
        failover.leader() == null
            ? i18n.text(FailoverMsg.LEADER_OPEN, failover.lost(), failover.lostTerm())
            : i18n.text(
                FailoverMsg.LEADER,
                failover.lost(),
                failover.lostTerm(),
                failover.leader(),
                failover.term()));
    cells.add(i18n.text(Wording.of(failover.cause())));
    for (Reading reading : row.readings()) {
      cells.add(
          switch (reading) {
            case Known(double ms) -> millis(ms);
            case Pending(double ms) -> "≥ " + millis(ms);
            case Unknown _ -> UNKNOWN;
          });
    }
    for (OutcomeColumn outcome : OUTCOMES) {
      cells.add(gap == null ? UNKNOWN : Long.toString(outcome.count().applyAsLong(gap)));
    }
    return String.join("\t", cells);
  }

  private String millis(double ms) {
    return i18n.number(ms, ms < 10 ? 1 : 0);
  }
}
