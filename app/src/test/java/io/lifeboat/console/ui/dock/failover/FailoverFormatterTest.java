package io.lifeboat.console.ui.dock.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.NodeId;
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
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The table's words. */
class FailoverFormatterTest {
  private final FailoverFormatter texts = new FailoverFormatter(new I18n(Language.ENGLISH));

  private static Failover failover() {
    return Failover.begun(7, FailoverCause.KILL, NodeId.of(1), 3, 5_000_000);
  }

  private static FailoverRow over() {
    Failover done = failover().withElected(NodeId.of(2), 4, 652.4).withFirstCommit(664);
    List<Reading> readings =
        List.of(
            new Unknown(UnknownReason.NOT_TOLD),
            new Known(652.4),
            new Known(664),
            new Unknown(UnknownReason.NOBODY_WROTE));
    return new FailoverRow(done.withGap(new Failover.Gap(12, 1, 2, 3)), readings, false);
  }

  private static FailoverRow running() {
    List<Reading> readings =
        List.of(new Known(4.25), new Pending(812), new Pending(812), new Pending(812));
    return new FailoverRow(failover(), readings, true);
  }

  @Test
  void cellsShowNumbersAndUnknownValues() {
    assertThat(texts.formatLeaderChange(over())).isEqualTo("n1 · 3 → n2 · 4");
    assertThat(texts.formatLeaderChange(running())).isEqualTo("n1 · 3 → none");
    assertThat(over().readings())
        .extracting(texts::formatReading)
        .containsExactly("–", "652 ms", "664 ms", "–");
    assertThat(running().readings())
        .extracting(texts::formatReading)
        .containsExactly("4.2 ms", "≥ 812 ms", "≥ 812 ms", "≥ 812 ms");
    assertThat(texts.formatGap(over())).isEqualTo("12 / 3");
    assertThat(texts.formatGap(running())).isEqualTo("–");
  }

  @Test
  void hoverTextExplainsReadings() {
    assertThat(texts.describe(over()))
        .contains(
            "Detected: Not known: this moment was not recorded.",
            "Elected: 652 ms",
            "Client: Not known: no client wrote while this node was leader.",
            "12 acknowledged, 1 refused, 2 failed, 3 not known");
    assertThat(texts.describe(Milestone.ELECTED, running().reading(Milestone.ELECTED)))
        .isEqualTo("Elected: Not yet. 812 ms so far.");
    assertThat(texts.describeGap(running())).startsWith("Not known:");
  }

  @Test
  void copiesTableWithSpread() {
    MilestoneDistribution spread =
        new MilestoneDistribution(Milestone.ELECTED, 4, new Percentiles(600, 652, 700));
    MilestoneDistribution few = new MilestoneDistribution(Milestone.DETECTED, 1, null);
    FailoverTable table =
        new FailoverTable(List.of(running(), over()), 500, 1_000, List.of(few, spread));
    String cause = texts.cause(over());
    assertThat(texts.toClipboardText(table))
        .isEqualTo(
            """
            No.\tLeader · term\tCause\tDetected (ms)\tElected (ms)\tCommit (ms)\tClient (ms)\tOk / ?
            7\tn1 · 3 → none\t%s\t4.2\t≥ 812\t≥ 812\t≥ 812\t–
            7\tn1 · 3 → n2 · 4\t%s\t–\t652\t664\t–\t12 / 3
            Elected: median 600 ms, p90 652 ms, max 700 ms (n = 4)
            """
                .formatted(cause, cause));
    assertThat(texts.formatStatistics(table))
        .isEqualTo("Median / p90 / max: Elected 600 ms / 652 ms / 700 ms (n = 4)");
  }
}
