package io.lifeboat.console.application.scenario.comparison;

import static io.lifeboat.console.application.scenario.comparison.ComparisonMetric.FAILED;
import static io.lifeboat.console.application.scenario.comparison.ComparisonMetric.LOST;
import static io.lifeboat.console.application.scenario.comparison.ComparisonMetric.NOT_KNOWN;
import static io.lifeboat.console.application.scenario.comparison.ComparisonMetric.NOT_SENT;
import static io.lifeboat.console.application.scenario.comparison.ComparisonMetric.P99;
import static io.lifeboat.console.application.scenario.comparison.ComparisonMetric.REFUSED;
import static io.lifeboat.console.application.scenario.comparison.ComparisonMetric.UNAVAILABLE;
import static io.lifeboat.console.application.text.ComparisonMsg.VERDICT_BROKEN;
import static io.lifeboat.console.application.text.ComparisonMsg.VERDICT_HOLDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.ComparisonReader;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.cluster.scenario.Variant;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Column;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonSummaryTest {
  private static final ServiceHistory EMPTY =
      ServiceHistory.ofPeriods(1, List.of(), List.of(), true);

  private static Column column(
      String name, ComparisonMsg verdict, Map<ComparisonMetric, Number> figures) {
    return new Column(name, figures, verdict, null, 15, EMPTY, false);
  }

  private static String summary(Column... columns) {
    return ComparisonSummary.of(
            new ComparisonResults("leader-loss", 7, null, false, List.of(columns), List.of()))
        .map(Messages.strict(Language.ENGLISH)::format)
        .orElse("");
  }

  @Test
  void namesWorstAndBestClusterInTwoMostSeriousFigures() {
    assertThat(
            summary(
                column("low", VERDICT_HOLDS, Map.of(LOST, 1, UNAVAILABLE, 2_000, P99, 900)),
                column("none", VERDICT_BROKEN, Map.of(UNAVAILABLE, 8_972, P99, 4_849.7)),
                column("medium", VERDICT_HOLDS, Map.of(LOST, 0, UNAVAILABLE, 1_451, P99, 737.3))))
        .isEqualTo(
            "“low” lost one acknowledged write, and “medium” lost 0. Not counting refusals, “none”"
                + " left clients waiting for 9.0 s, and “medium” for 1.5 s. The scenario’s checks"
                + " were broken only on “none”.");
  }

  @Test
  void unsentRequestsCountAsNotServed() {
    assertThat(
            summary(
                column(
                    "none",
                    VERDICT_HOLDS,
                    Map.of(REFUSED, 0, FAILED, 10, NOT_KNOWN, 8, NOT_SENT, 800)),
                column(
                    "medium",
                    VERDICT_HOLDS,
                    Map.of(REFUSED, 3, FAILED, 0, NOT_KNOWN, 0, NOT_SENT, 0))))
        .startsWith("818 requests were not served on “none”, and 3 on “medium”.");
  }

  @Test
  void noiseIsNoDifference() {
    assertThat(
            summary(
                column("low", VERDICT_HOLDS, Map.of(UNAVAILABLE, 1_100, P99, 2)),
                column("medium", VERDICT_HOLDS, Map.of(UNAVAILABLE, 1_451, P99, 9))))
        .startsWith("No clear difference");
  }

  @Test
  void runThatDidNotTakePlaceIsNotCompared() {
    Column failed =
        new Column("etcd", Map.of(UNAVAILABLE, 0), VERDICT_HOLDS, "No etcd.", 0, EMPTY, false);

    assertThat(summary(column("low", VERDICT_HOLDS, Map.of(UNAVAILABLE, 9_000)), failed)).isEmpty();
  }

  @Test
  void marksStandWhereStepsWereCarriedOut() throws Exception {
    ComparedRun old = ComparedRuns.run("leader-loss", 7, Variant.of(ToleranceLevel.LOW));
    ComparedRun timed =
        new ComparedRun(
            old.variant(), old.report(), old.service(), null, 0L, Map.of(1, 2_750L), null);
    String json = new ComparisonReport("leader-loss", 7, null, List.of(timed, old)).toJson();

    List<Column> columns = ComparisonResults.of(ComparisonReader.parse(json)).columns();

    assertThat(columns.get(0).clients().marks())
        .extracting(ServiceMark::atMicros)
        .containsExactly(2_750_000L);
    assertThat(columns.get(1).clients().marks())
        .extracting(mark -> Messages.strict(Language.ENGLISH).format(mark.label()))
        .containsExactly("kill at 2 s", "start at 9 s");
    assertThat(columns).extracting(Column::hasPlannedMarks).containsExactly(false, true);
  }

  @Test
  void chartsShareScaleAndOnlyNewerReportsSayWhatCameLate() throws Exception {
    Variant low = Variant.of(ToleranceLevel.LOW);
    List<ComparedRun> runs =
        List.of(ComparedRuns.withStorm("storm", 7, low), ComparedRuns.run("storm", 7, low));
    String json = new ComparisonReport("storm", 7, null, runs).toJson();

    ComparisonResults results = ComparisonResults.of(ComparisonReader.parse(json));

    ServiceHistory newer = results.columns().get(0).clients();
    ServiceHistory older = results.columns().get(1).clients();
    assertThat(newer.hasLatencies()).isTrue();
    assertThat(newer.total().late()).isEqualTo(400);
    assertThat(older.hasLatencies()).isFalse();
    assertThat(older.total().counts())
        .isEqualTo(new RequestCounts(2_640, 1_600, 0, 800, 0, 240, 0));
    assertThat(results.scale()).isEqualTo(newer.scale()).isGreaterThan(older.scale());
  }
}
