package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.play.Outstanding;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The goals of the drills on degradation, on facts that are made up. */
class SharesTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final RequestCounts SERVED = new RequestCounts(10, 10, 0, 0, 0, 0, 0);
  private static final RequestCounts STALE = new RequestCounts(10, 0, 10, 0, 0, 0, 0);
  private static final RequestCounts REFUSED = new RequestCounts(10, 0, 0, 10, 0, 0, 0);
  private static final RequestCounts HALF = new RequestCounts(10, 5, 0, 0, 5, 0, 0);

  private static DrillRun begun(String drill, String kind) {
    return DrillRun.begun(drill, BuiltInDrills.load(drill).text(), 7)
        .script(new LogbookCommand.BeginMalfunction(kind, List.of()));
  }

  private static DrillRun rush(String drill) {
    return begun(drill, "overload")
        .tell(overload(FaultPhase.INJECTING))
        .shop(6, _ -> HALF)
        .cue("protect");
  }

  private static Fact overload(FaultPhase phase) {
    return new Fact.FaultChanged("f1", FaultKind.OVERLOAD, List.of(), phase, null, Phrase.EMPTY);
  }

  private static Function<ShopRequest, RequestCounts> allBut(ShopRequest one, RequestCounts its) {
    return each -> each == one ? its : SERVED;
  }

  private static Stage stage(DrillRun run, String task) {
    return run.course().tasks().stream()
        .filter(each -> each.task().id().equals(task))
        .findFirst()
        .orElseThrow()
        .stage();
  }

  private static List<String> figures(DrillRun run) {
    return Debrief.of(run.fold(), run.course()).figures().values().stream()
        .map(ENGLISH::format)
        .toList();
  }

  private static SwitchCommand force(DegradeSwitch name, SwitchPosition position) {
    return new SwitchCommand.ForceSwitch(name, position, "Ada", "", null, true);
  }

  @ParameterizedTest
  @CsvSource({
    "the-campaign, SHED_BATCH, NEEDED",
    "the-campaign, PAUSE_SCANS, UNNECESSARY",
    "the-campaign, SHED_NORMAL, UNNECESSARY",
    "the-crawler, PAUSE_SCANS, NEEDED",
    "the-crawler, SHED_BATCH, UNNECESSARY"
  })
  void sheddingWhatIsToBeSavedIsUnnecessary(String drill, DegradeSwitch name, Rating expected) {
    DrillRun run = rush(drill).trainee(force(name, SwitchPosition.FORCED_ON));

    assertThat(run.course().response().actions().getFirst().rating()).isEqualTo(expected);
  }

  @Test
  void policyDoesNotMeetTheOperatorsGoal() {
    DrillRun run =
        rush("the-campaign")
            .tell(new Fact.ToleranceChanged(ToleranceLevel.MEDIUM))
            .shop(20, allBut(ShopRequest.RECOMMENDATION, REFUSED));

    assertThat(stage(run, "protect")).isEqualTo(Stage.OPEN);
  }

  @Test
  void shareMustHoldForItsTime() {
    DrillRun run = rush("the-campaign").shop(12, allBut(ShopRequest.RECOMMENDATION, REFUSED));
    assertThat(stage(run, "protect")).isEqualTo(Stage.OPEN);

    run.shop(4, allBut(ShopRequest.RECOMMENDATION, REFUSED)).end(DrillEnd.FINISHED);

    assertThat(stage(run, "protect")).isEqualTo(Stage.MET);
    assertThat(figures(run).getFirst())
        .containsSubsequence("100 % of checkouts", "50 % of checkouts");
  }

  @Test
  void openTaskNamesOnlyTheClassesBelowTheirShare() {
    DrillRun run = rush("the-campaign").shop(20, allBut(ShopRequest.SEARCH, HALF));

    assertThat(
            ENGLISH.format(
                Outstanding.seenBy(run.fold().traineeState(), run.course(), false)
                    .byTask()
                    .get("protect")))
        .isEqualTo("50 % of searches get an up-to-date answer within 1 s");
  }

  @Test
  void staleAnswersCountUnlessGoalAsksForFreshOnes() {
    assertThat(
            stage(
                rush("the-campaign").shop(20, allBut(ShopRequest.PRODUCT_PAGE, STALE)), "protect"))
        .isEqualTo(Stage.OPEN);
    assertThat(
            stage(rush("no-majority").shop(20, allBut(ShopRequest.PRODUCT_PAGE, STALE)), "protect"))
        .isEqualTo(Stage.MET);
  }

  @Test
  void silenceMeetsNoGoal() {
    assertThat(stage(rush("the-campaign").shop(20, _ -> RequestCounts.NONE), "protect"))
        .isEqualTo(Stage.OPEN);
  }

  @Test
  void waitingForTheFaultToEndMissesTheGoal() {
    DrillRun run =
        rush("the-campaign")
            .shop(5, _ -> HALF)
            .tell(overload(FaultPhase.COMPLETED))
            .shop(20, _ -> SERVED);

    assertThat(stage(run, "protect")).isEqualTo(Stage.MISSED);
    assertThat(figures(run).getFirst()).startsWith("At 0:11, 50 % of checkouts");
  }

  @Test
  void standingShareCountsTheWholeTime() {
    DrillRun late =
        begun("stop-the-damage", "bad-write").shop(10, _ -> REFUSED).shop(10, _ -> SERVED);
    DrillRun readOnly =
        begun("stop-the-damage", "bad-write").shop(20, allBut(ShopRequest.CHECKOUT, REFUSED));

    assertThat(stage(late.end(DrillEnd.DONE), "browse")).isEqualTo(Stage.MISSED);
    assertThat(stage(readOnly.end(DrillEnd.DONE), "browse")).isEqualTo(Stage.MET);
  }

  @Test
  void missedGoalSaysWhatClientsGot() {
    DrillRun run = rush("the-campaign").shop(4, _ -> HALF).end(DrillEnd.FINISHED);

    assertThat(run.course().tasks().getFirst().task().notMet().english())
        .startsWith("At 0:10, the goal did not hold: 50 % of checkouts")
        .contains("“Shed batch” alone is enough");
  }

  @Test
  void spreadingDamageIsReportedToTrainee() {
    DrillRun run =
        begun("stop-the-damage", "bad-write")
            .cue("limit")
            .script(new OperatorCommand.ClientWrite("price/1", "0"));
    assertThat(
            Outstanding.seenBy(run.fold().traineeState(), run.course(), false).isDamageSpreading())
        .isTrue();

    run.shop(11, _ -> SERVED);

    assertThat(
            Outstanding.seenBy(run.fold().traineeState(), run.course(), false).isDamageSpreading())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({"100, The load is indeed higher", "1, But then Degradation would show"})
  void objectionToOverloadFollowsTheLoad(int requests, String objection) {
    DrillRun run =
        begun("the-new-policy", "wrong-rule")
            .shop(3, _ -> new RequestCounts(requests, requests, 0, 0, 0, 0, 0))
            .diagnosis(MalfunctionKind.OVERLOAD);

    assertThat(ENGLISH.format(run.course().response().diagnoses().getFirst().objection()))
        .startsWith(objection);
  }

  @Test
  void onlyAcceptedWritesSpoilPrices() {
    DrillRun run = begun("stop-the-damage", "bad-write").cue("limit").shop(2, _ -> SERVED);
    for (int i = 1; i <= 30; i++) {
      run.script(new OperatorCommand.ClientWrite("price/" + i, "0"));
    }
    OperatorCommand next = new OperatorCommand.ClientWrite("price/31", "0");
    run.done(run.give(next, Actor.SCRIPT), new Outcome.Fail(FailReason.WRONG_STATE, Phrase.EMPTY));
    assertThat(run.course().data().values().wrongKeys()).hasSize(30);
    assertThat(stage(run, "limit")).isEqualTo(Stage.OPEN);

    run.script(next).trainee(new OperatorCommand.ClientWrite("price/31", "100"));

    assertThat(stage(run, "limit")).isEqualTo(Stage.MISSED);
    assertThat(figures(run)).contains("48 % of the stored values were never wrong.");
  }

  @Test
  void checklistSaysWhichClientsAreServed() {
    DrillRun run =
        begun("left-on", "forgotten-switch")
            .shop(5, allBut(ShopRequest.SEARCH, new RequestCounts(1, 0, 0, 1, 0, 0, 0)));

    assertThat(ENGLISH.format(run.score().checklist().items().getFirst().detail()))
        .containsSubsequence("checkouts", "recommendations are answered, but not all searches");
    assertThat(ENGLISH.format(run.score().checklist().items().getFirst().title()))
        .isEqualTo("Clients are served, with exceptions");
  }

  @Test
  void switchForcedOffMayStayOnlyWithoutPolicy() {
    for (String drill : List.of("no-majority", "left-on")) {
      DrillRun run =
          begun(drill, "overload")
              .trainee(force(DegradeSwitch.SHED_NORMAL, SwitchPosition.FORCED_OFF))
              .tell(Degradations.turned(DegradeSwitch.SHED_NORMAL, SwitchPosition.FORCED_OFF));

      assertThat(run.score().checklist().item(Checklist.Kind.PROTECTIONS).orElseThrow().state())
          .isEqualTo(drill.equals("left-on") ? Checklist.State.OPEN : Checklist.State.MET);
    }
  }

  @Test
  void oneClickOnTwoSwitchesCostsAtMostOnce() {
    for (DrillRun run : List.of(DrillRun.withoutChecklist("start"), rush("the-campaign"))) {
      run.trainee(force(DegradeSwitch.SHED_BATCH, SwitchPosition.FORCED_ON))
          .trainee(force(DegradeSwitch.SHED_NORMAL, SwitchPosition.FORCED_ON));

      assertThat(run.course().response().actions())
          .extracting(TraineeAction::rating)
          .containsOnlyOnce(TraineeAction.Rating.UNNECESSARY);
    }
  }
}
