package io.lifeboat.console.application.training.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.classroom.ClassFormatter;
import io.lifeboat.console.application.classroom.ClassPlan;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.Outstanding;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.IncidentParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnCallTest {

  @Test
  void seedFixesCaseAndSeedsReachAllCases() {
    assertThat(OnCall.IN_CONSOLE.draw(-5).text()).isEqualTo(OnCall.IN_CONSOLE.draw(-5).text());
    assertThat(
            LongStream.range(0, 200).mapToObj(seed -> OnCall.IN_CONSOLE.draw(seed).id()).distinct())
        .hasSameSizeAs(OnCall.IN_CONSOLE.sources())
        .contains("on-call-blind", "on-call-half-dead-switch", "on-call-the-leader-dies");
  }

  @Test
  void casesLookAlikeAndKeepTheirLessons() throws Exception {
    Set<Object> looks = new HashSet<>();
    for (Drill source : OnCall.IN_CONSOLE.sources()) {
      Drill drawn = CaseWriter.write(source, 3);
      looks.add(
          List.of(
              drawn.titleWhilePlayed(),
              drawn.limits(),
              drawn.tasks().stream()
                  .filter(task -> !(task.standard() instanceof Standard.Mitigate))
                  .map(task -> List.of(task.cue(), task.points(), task.withinMs()))
                  .toList()));
      assertThat(drawn.story().english()).doesNotContainPattern("n[1-9]");
      assertThat(drawn.title().chinese()).contains(source.title().chinese());
      assertThat(IncidentParser.parse(drawn.id(), drawn).isPresent())
          .isEqualTo(source.isIncident());
    }
    assertThat(looks).hasSize(1);
  }

  @Test
  void causeHasAtMostFortyPercentOfPointsThatAlwaysCount() {
    for (Drill source : OnCall.IN_CONSOLE.sources()) {
      List<DrillTask> certain =
          CaseWriter.write(source, 3).tasks().stream()
              .filter(task -> !(task.cue().when() instanceof Cue.Raised))
              .toList();
      int cause =
          certain.stream()
              .filter(task -> task.standard().asksForCause())
              .mapToInt(DrillTask::points)
              .sum();

      assertThat(100 * cause)
          .isPositive()
          .isLessThanOrEqualTo(40 * certain.stream().mapToInt(DrillTask::points).sum());
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 100", "false, 68"})
  void waitingForOtherTeamDoesNotPassWhereMitigationExists(boolean mitigates, int percent) {
    Drill drill = CaseWriter.write(BuiltInIncidents.load("half-dead-switch").drill(), 3);
    DrillRun run = DrillRun.begun(drill.id(), drill.text(), 3).cue("data");
    for (int end = 2; end <= 3; end++) {
      run.script(
          new LogbookCommand.BeginMalfunction("link-cut", List.of(NodeId.of(1), NodeId.of(end))));
    }
    run.tell(new Fact.ServiceUnavailable(run.records().getLast().atMicros()))
        .calm(4)
        .cue("acknowledge")
        .cue("mitigate")
        .cue("diagnose")
        .acknowledgeAll()
        .diagnosis(MalfunctionKind.LINK_CUT, 1, 2)
        .diagnosis(MalfunctionKind.LINK_CUT, 1, 3)
        .cue("restore");
    assertThat(Outstanding.seenBy(run.fold().traineeState(), run.course(), false).otherTeam())
        .isEqualTo(Text.of(DrillMsg.TEAM_CALLED, 60L));

    if (mitigates) {
      run.trainee(new SwitchCommand.SetSwitch(SwitchName.PRE_VOTE, true));
    }
    DrillScore score =
        run.calm(mitigates ? 1 : 61)
            .tell(new Fact.ServiceAvailable(1))
            .calm(10)
            .end(LogbookCommand.DrillEnd.DONE)
            .score();

    assertThat(score.percent()).isEqualTo(percent);
    assertThat(score.passed()).isEqualTo(mitigates);
  }

  @Test
  void seedVariesNodeAndTime() {
    Drill source = BuiltInIncidents.load("empty-disk").drill();
    List<Malfunction> drawn =
        LongStream.range(0, 20)
            .mapToObj(seed -> CaseWriter.write(source, seed).selectMalfunctions(seed).getFirst())
            .toList();
    assertThat(drawn.stream().map(Malfunction::atMs).distinct()).hasSizeGreaterThan(10);
    assertThat(drawn).allMatch(each -> each.steps().getLast().atMs() == each.atMs() + 4_000);
    assertThat(
            LongStream.range(0, 20)
                .mapToObj(seed ->
                    JsonMappers.ONE_LINE
                        .readTree(CaseWriter.write(source, seed).text())
                        .at("/malfunctions/0/steps/0/target")
                        .asString()))
        .containsOnly("n1", "n2", "n3");
  }

  @Test
  void drawsEveryCaseBeforeRepeatingPassedOne() {
    List<DrillHistory.Attempt> history = new ArrayList<>();
    for (int i = 0; i < OnCall.IN_CONSOLE.sources().size(); i++) {
      history.add(
          attempt(OnCall.IN_CONSOLE.draw(OnCall.IN_CONSOLE.preferredSeed(1, history)).id(), true));
    }
    assertThat(history).doesNotHaveDuplicates();
    assertThat(OnCall.IN_CONSOLE.preferredSeed(1, history)).isEqualTo(1);
    assertThat(
            OnCall.IN_CONSOLE.preferredSeed(
                1, new DrillHistory.LoadResult(history.subList(0, 1), 0, "Ada").of("Bo").done()))
        .isEqualTo(1);
    assertThat(
            OnCall.IN_CONSOLE.preferredSeed(
                1, List.of(attempt(OnCall.IN_CONSOLE.draw(1).id(), false))))
        .isEqualTo(1);
  }

  @Test
  void classSeesTitleOnlyAfterTheRound() {
    Messages english = Messages.strict(Language.ENGLISH);
    for (Drill drill :
        List.of(OnCall.IN_CONSOLE.draw(1), BuiltInIncidents.load("empty-disk").drill())) {
      ClassPlan.Round round = new ClassPlan.Round(1, drill, 1, Set.of());
      assertThat(english.format(ClassFormatter.round(round, new ClassPlan(List.of(round), 0))))
          .startsWith("On call")
          .doesNotContain(drill.title().english());
      assertThat(english.format(ClassFormatter.round(round, new ClassPlan(List.of(round), 1))))
          .contains(drill.title().english());
    }
  }

  static DrillHistory.Attempt attempt(String drill, boolean passed) {
    return new DrillHistory.Attempt(
        "", drill, 1, 50, 50, "done", null, null, null, "Ada", passed, null);
  }
}
