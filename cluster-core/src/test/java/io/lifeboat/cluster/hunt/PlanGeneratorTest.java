package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.fault.FaultDefinition;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.Check;
import io.lifeboat.cluster.scenario.EventKind;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepKinds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanGeneratorTest {
  private static final List<Plan> RAFT =
      plans(new PlanGenerator(EngineKind.ATOMIX, true, null), 1_000);

  @Test
  void sameSeedGivesSamePlan() {
    Plan again = new PlanGenerator(EngineKind.ATOMIX, true, null).generate(7);

    assertThat(again).isEqualTo(RAFT.get(7));
    assertThat(again.steps()).isNotEqualTo(RAFT.get(8).steps());
  }

  @Test
  void generatesEveryStepAndEventKind() {
    List<Plan> plans = new ArrayList<>(RAFT);
    plans.addAll(plans(new PlanGenerator(EngineKind.ETCD, false, null), 300));
    Set<String> words = new HashSet<>();
    Set<Object> events = new HashSet<>();
    for (DrawnStep step : steps(plans)) {
      words.add(step.word());
      events.add(step.fields().get("when"));
    }

    Set<String> expected = new HashSet<>(StepKinds.IN_SCENARIO.kinds().keySet());
    // The hunt has no moves for these.
    expected.remove(CommandKind.DELETE_OLD_LOAD.word());
    expected.remove(CommandKind.ACTIVATE_POLICY.word());
    // The hunt draws no sites. SeededLayoutsTest does.
    expected.remove(CommandKind.FENCE_SITE.word());
    Faults.ALL.stream()
        .filter(fault -> fault.described().huntWeight() == 0)
        .filter(fault -> fault.description().targets() != Description.Targets.WORKER)
        .forEach(fault -> expected.remove(fault.word()));
    assertThat(words).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(events).containsAll(List.of(EventKind.values()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"starve-host", "slow-disk", "wipe-disk", "overload", "slow-client", "split-vote"})
  void faultWithoutItsOwnMoveIsDrawnFromItsDescription(String word) {
    FaultDefinition<?> kind = Faults.named(word).orElseThrow();
    for (int seed = 0; seed < 20; seed++) {
      PlanDraft draft = new PlanDraft(new Dice(seed), 3, false, false, 300);
      Moves.defaultMove(kind).draw().accept(draft);

      assertThat(RAFT.getFirst().withSteps(draft.steps()).scenario().steps())
          .extracting(Step::word)
          .containsExactly(kind.word());
    }
  }

  @Test
  void aimsSecondFaultsIntoRepairsRestoresAndRecoveries() {
    Set<String> pairs = new HashSet<>();
    List<DrawnStep> steps = steps(RAFT);
    for (int i = 1; i < steps.size(); i++) {
      Object event = steps.get(i).fields().get("when");
      if (event != null && event != EventKind.STEPS_ENDED) {
        pairs.add(steps.get(i - 1).word() + " " + steps.get(i).word());
      }
    }

    assertThat(pairs)
        .contains(
            "rebuild kill",
            "rebuild wipe-disk",
            "rebuild damage-files",
            "restore kill",
            "recover-quorum kill");
  }

  @Test
  void eachPlanUsesFewKindsAndEndsHealed() {
    for (Plan plan : RAFT) {
      assertThat(words(plan).stream().distinct().count()).isLessThan(StepKinds.names().size() / 2);
      List<String> words = words(plan);
      assertThat(words.subList(words.lastIndexOf("heal-all") + 1, words.size()))
          .startsWith("start")
          .isSubsetOf("start", "switch");
    }
  }

  @Test
  void noPlanViolatesGuaranteesByDesign() {
    for (DrawnStep step : steps(RAFT)) {
      assertThat(step.fields()).doesNotContainKey("evenIfLast");
      switch (step.word()) {
        case "switch" ->
            assertThat(Json.of(step.fields().get("name")))
                .isIn("\"auto-repair\"", "\"scheduled-backup\"", "\"pre-vote\"", "\"fencing\"");
        case "set-tolerance" -> assertThat(step.fields().get("level")).isNotEqualTo("none");
        case "force-switch", "choose-level" -> assertThat(step.fields()).containsKey("durationMs");
        default -> assertThat(step.fields()).containsEntry("expect", "any");
      }
    }
    for (Plan plan : RAFT) {
      Scenario scenario = plan.scenario();
      boolean wrongState =
          words(plan).contains("apply-wrongly") || words(plan).contains("change-state");
      assertThat(scenario.tolerance()).isNotEqualTo(ToleranceLevel.NONE);
      assertThat(scenario.checks().contains(new Check.DigestsAgree())).isEqualTo(!wrongState);
      assertThat(words(plan).containsAll(List.of("skew-clock", "renew-certificates"))).isFalse();
    }
  }

  @Test
  void generatesOnlySupportedStepsForEveryClusterSize() {
    for (int nodes = 1; nodes <= 9; nodes++) {
      for (Plan plan : plans(new PlanGenerator(EngineKind.PAXOS, false, nodes), 15)) {
        assertThat(plan.scenario().nodes()).isEqualTo(nodes);
        assertThat(words(plan))
            .contains("heal-all")
            .doesNotContain("add-node", "remove-node", "replace-node", "fill-disk");
      }
      for (Plan plan : plans(new PlanGenerator(EngineKind.ATOMIX, false, nodes), 15)) {
        assertThat(plan.scenario().nodes()).isEqualTo(nodes);
      }
    }
  }

  @Test
  void guardStaysOffAfterToleranceChanges() {
    Plan plan =
        RAFT.stream()
            .filter(each -> words(each).contains("set-tolerance"))
            .findFirst()
            .orElseThrow()
            .without(Set.of(SwitchName.VOTE_GUARD));

    List<DrawnStep> written = plan.allSteps();
    int level = written.stream().map(DrawnStep::word).toList().indexOf("set-tolerance");
    assertThat(List.of(written.getFirst(), written.get(level + 1)))
        .extracting(DrawnStep::fields)
        .containsOnly(Json.fields("name", "vote-guard", "on", false));
    assertThat(plan.scenario().steps()).hasSize(plan.size());
  }

  private static List<Plan> plans(PlanGenerator generator, int count) {
    return LongStream.range(0, count).mapToObj(generator::generate).toList();
  }

  private static List<DrawnStep> steps(List<Plan> plans) {
    return plans.stream().flatMap(plan -> plan.steps().stream()).toList();
  }

  private static List<String> words(Plan plan) {
    return plan.steps().stream().map(DrawnStep::word).toList();
  }
}
