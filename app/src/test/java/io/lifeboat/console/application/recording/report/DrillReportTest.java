package io.lifeboat.console.application.recording.report;

import static io.lifeboat.console.application.training.drill.DrillRecordings.finish;
import static io.lifeboat.console.application.training.drill.DrillRecordings.flawed;
import static io.lifeboat.console.application.training.drill.DrillRecordings.perfect;
import static io.lifeboat.console.application.training.drill.DrillRecordings.started;
import static io.lifeboat.console.application.training.drill.DrillRecordings.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DrillReportTest {
  @TempDir Path folder;

  private String report(DrillRun run, ReportFormat format, Language language) throws IOException {
    return format.write(
        RunReader.read(write(folder.resolve("a.lifeboat"), run)), Messages.strict(language));
  }

  private String html(DrillRun run) throws IOException {
    return report(run, ReportFormat.HTML, Language.ENGLISH);
  }

  @Test
  void pageStartsWithDebrief() throws IOException {
    assertThat(html(flawed("<b>Ann")))
        .containsSubsequence(
            "<h1>Respond to your first alarm</h1>",
            "&lt;b&gt;Ann",
            "95 %",
            "Checklist",
            "Clients are served",
            "What to do better",
            "Cost 3 points",
            "One diagnosis was wrong. What really happened: the leader’s process has died (n1).",
            "Wrong diagnoses",
            "67 of 70",
            "What happened",
            "0:06",
            "Fault: the leader’s process has died (n1)",
            "✕ Wrong: a node is hung",
            "✓ Correct:",
            "Start n1 (was allowed)",
            "</section>",
            "<details><summary>Full report",
            "<h1>Run report</h1>")
        .doesNotContain("<b>Ann", "Team score");
  }

  @Test
  void chartShowsFailuresAndActions() throws IOException {
    DrillRun run = started().requests(new RequestCounts(10, 5, 0, 5, 0, 0, 0), Latencies.NONE);

    assertThat(html(finish(run)))
        .containsSubsequence(
            "What clients got",
            "/ s</text>",
            "layer-served",
            "layer-refused",
            "</b> Start n1",
            "Well done")
        .doesNotContain("served late");
  }

  @Test
  void chartAndSentenceShowLateAnswers() throws IOException {
    DrillRun run =
        started()
            .requests(new RequestCounts(10, 10, 0, 0, 0, 0, 0), new Latencies(Map.of(900L, 10L)));

    assertThat(html(finish(run)))
        .containsSubsequence(
            "<rect class=\"layer-late\"",
            "served late (over 250 ms)",
            "Of these, 10 were served late");
  }

  @Test
  void timelineNamesEachLeaderOnce() throws IOException {
    assertThat(html(perfect())).containsOnlyOnce("Leader: n2, term 2");
  }

  @Test
  void damageDoesNotEndWithItsInjection() throws IOException {
    assertThat(html(DrillRecordings.withEndedFault(MalfunctionKind.NODE_FROZEN)))
        .contains("Fault ends");
    assertThat(html(DrillRecordings.withEndedFault(MalfunctionKind.SILENT_CHANGE)))
        .doesNotContain("Fault ends");
  }

  @Test
  void teamScoreListsAllNames() throws IOException {
    assertThat(html(perfect("Ann", "Ben"))).contains("Ann, Ben", "Team score", "What to remember");
    assertThat(report(perfect("张三", "李四"), ReportFormat.HTML, Language.CHINESE))
        .contains("张三, 李四", "团队得分");
  }

  @Test
  void unfinishedDrillIsMarked() throws IOException {
    assertThat(html(started("Ann"))).contains("the score is preliminary");
    assertThat(html(perfect("Ann"))).doesNotContain("preliminary");
  }

  @Test
  void timelineUsesClockOfDrill() throws IOException {
    DrillRun held =
        started()
            .script(new LogbookCommand.Hold(true))
            .pause(60_000)
            .script(new LogbookCommand.Hold(false));

    assertThat(html(finish(held)))
        .contains("stops the clock for 60 s")
        .containsPattern("0:10</td><td></td><td[^>]*>✓ Correct");
  }

  @Test
  void dataFormatsHaveTheDebrief() throws IOException {
    JsonNode drill =
        JsonMapper.shared()
            .readTree(report(flawed("=1+1"), ReportFormat.JSON, Language.ENGLISH))
            .get("drill");

    assertThat(drill.at("/trainees/0").asString()).isEqualTo("=1+1");
    assertThat(drill.at("/checklist/2/state").asString()).isEqualTo("met");
    assertThat(drill.get("points").asInt()).isEqualTo(67);
    assertThat(drill.get("timeline").findValuesAsString("kind"))
        .containsSubsequence("malfunction", "alarm", "diagnosis", "action");
    assertThat(drill.at("/lessons/0/kind").asString()).isEqualTo("missed");
    assertThat(report(flawed("=1+1"), ReportFormat.CSV, Language.ENGLISH))
        .contains(
            "\"drill-trainee\",\"\",,\"'=1+1\"",
            "\"drill-score\",\"\",,\"67 of 70 points (95 %)\"",
            "drill-lesson",
            "drill-malfunction");
  }

  @Test
  void debriefHasSolutionOfTerminalDrill() throws IOException {
    assertThat(html(DrillRecordings.abandoned("etcd-nospace", "Ann"))).contains("<div><code>");
  }

  @Test
  void debriefHasStoryAndSourceOfIncident() throws IOException {
    Incident incident = BuiltInIncidents.all().getFirst();
    DrillRun run = DrillRecordings.abandoned(incident.drill(), "Ann");

    assertThat(html(run)).contains("</b> · ", incident.source().url());
  }
}
