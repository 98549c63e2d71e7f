package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.cluster.command.PlayOutcome.Irreversible;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.Cost;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two general rules, on facts and reference plays that are made up. */
class HarmsTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final RequestCounts SERVED = new RequestCounts(10, 10, 0, 0, 0, 0, 0);
  private static final RequestCounts REFUSED = new RequestCounts(10, 0, 0, 10, 0, 0, 0);
  private static final Command SHED =
      new SwitchCommand.ForceSwitch(
          DegradeSwitch.PAUSE_SCANS, SwitchPosition.FORCED_ON, "Ada", "", null, false);

  /** A play of 40 seconds that refuses all searches for some of them. */
  private static PlayOutcome reference(int refusingSeconds, Irreversible... steps) {
    List<PlayOutcome.Second> seconds =
        IntStream.range(0, 40)
            .mapToObj(second ->
                new PlayOutcome.Second(
                    SERVED, 0, second < refusingSeconds ? Map.of("search", 40L) : Map.of()))
            .toList();
    return new PlayOutcome(
        seconds, 0L, 0, 0, 0, 0, 0, List.of(steps), List.of(), List.of(NodeId.of(3)), List.of());
  }

  private static DrillRun refusingSearches(DrillRun run, int seconds) {
    return run.shop(seconds, each -> each == ShopRequest.SEARCH ? REFUSED : SERVED)
        .shop(2, _ -> SERVED)
        .end(DrillEnd.FINISHED);
  }

  private static DrillRun begun() {
    return DrillRun.begun("left-on", BuiltInDrills.load("left-on").text(), 7);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "neither play had it, 10, 0, 0, true",
    "it is brief, 2, 0, 0, false",
    "doing nothing had as much, 20, 40, 0, false",
    "the good play had it for less time, 100, 0, 10, false",
    "the good play had it only for a moment, 100, 0, 1, true"
  })
  void harmIsOwnUnlessSlownessExplainsIt(
      String name, int trainee, int nothing, int good, boolean isOwn) {
    DrillRun run =
        refusingSearches(begun().trainee(SHED), trainee)
            .script(new ReferencePlays(reference(nothing), reference(good)));

    assertThat(run.score().lines())
        .filteredOn(line -> line.kind() == DrillScore.Kind.OWN_HARM)
        .extracting(DrillScore.Line::points)
        .isEqualTo(isOwn ? List.of(-5) : List.of());
    assertThat(Harms.mainOf(run.course()))
        .extracting(Harm::group)
        .containsExactly(RequestGroup.SEARCH);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the good play kept the load, 100, true",
    "the good play lowered it a little, 90, true",
    "the good play stopped it for less time, 0, false"
  })
  void stoppedLoadIsOwnUnlessGoodPlayNeededAsMuch(String name, int goodPercent, boolean isOwn) {
    WorkloadSettings usual = BuiltInDrills.load("left-on").initialCluster().workload();
    WorkloadSettings stopped = usual.withEnabled(false);
    int rate = usual.operationsPerSecond() * goodPercent / 100;
    Command lower =
        new OperatorCommand.SetWorkload(rate == 0 ? stopped : usual.withOperationsPerSecond(rate));
    PlayOutcome good =
        new PlayOutcome(
            reference(0).seconds(),
            0L,
            0,
            10L * (usual.operationsPerSecond() - rate),
            0,
            0,
            0,
            List.of(),
            List.of(),
            List.of(),
            List.of(new PlayOutcome.Action(30_000, lower)));
    DrillRun run =
        begun()
            .trainee(new OperatorCommand.SetWorkload(stopped))
            .tell(new Fact.WorkloadChanged(stopped))
            .shop(60, _ -> SERVED)
            .end(DrillEnd.FINISHED)
            .script(new ReferencePlays(reference(0), good));

    assertThat(Harms.ownOf(run.course()))
        .extracting(Harm::kind)
        .isEqualTo(isOwn ? List.of(Harm.Kind.WITHHELD) : List.of());
  }

  @Test
  void harmWithoutAnyActionIsNotOwn() {
    DrillRun run =
        refusingSearches(begun(), 10).script(new ReferencePlays(reference(0), reference(0)));

    assertThat(Harms.mainOf(run.course())).singleElement().matches(harm -> !harm.isOwn());
  }

  @Test
  void withoutReferencesOnlyTraineeIsShown() {
    assertThat(Harms.mainOf(refusingSearches(begun().trainee(SHED), 10).course()))
        .containsExactly(
            new Harm(Harm.Kind.NOT_SERVED, RequestGroup.SEARCH, 400, null, null, false));
  }

  private static DrillScore rebuilding(int node, Irreversible... ofGoodPlay) {
    DrillRun run =
        DrillRun.begun().solved().trainee(new OperatorCommand.RebuildNode(NodeId.of(node)));
    return run.end(DrillEnd.DONE)
        .script(new ReferencePlays(reference(0), reference(0, ofGoodPlay)))
        .score();
  }

  @Test
  void wipingIntactMemberFailsUnlessGoodPlayDidToo() {
    assertThat(ENGLISH.format(DrillFormatter.verdict(rebuilding(3))))
        .isEqualTo(
            "Not passed: you discarded the intact data of n3, which a good play did not need.");
    assertThat(rebuilding(3, Irreversible.WIPE).passed()).isTrue();
    assertThat(rebuilding(1).passed()).as("the member that died").isTrue();
  }

  @Test
  void traineeCannotSupplyReferences() {
    DrillRun run = DrillRun.model().trainee(new ReferencePlays(reference(0), reference(0)));

    assertThat(run.course().references()).isNull();
  }

  @Test
  void goodPlaySaysThatItsFaultStruckAnotherNode() {
    DrillRun run = DrillRun.model().script(new ReferencePlays(reference(0), reference(0)));

    assertThat(ENGLISH.format(Cost.of(run.course()).goodTitle()))
        .isEqualTo("A good play, in which the fault struck n3");
  }

  @Test
  void writeCountsAsLastStep() {
    DrillRun run =
        DrillRun.begun()
            .solved()
            .trainee(new OperatorCommand.ClientWrite("note", "done"))
            .end(DrillEnd.DONE);

    assertThat(ENGLISH.format(Debrief.of(run.fold(), run.course()).reasons().decision()))
        .contains("Your last step was “Write key note”");
  }
}
