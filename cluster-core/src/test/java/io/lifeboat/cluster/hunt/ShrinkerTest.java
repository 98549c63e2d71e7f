package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.StepAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private final List<Plan> improvements = new ArrayList<>();
  private int tried;

  @Test
  void keepsOnlyStepsNeededToReproduceFailure() throws Exception {
    List<DrawnStep> steps = new ArrayList<>();
    for (int id = 1; id <= 30; id++) {
      steps.add(step(id, id * 3_000L, "compare"));
    }
    Set<Integer> needed = Set.of(3, 17, 18, 29);

    Plan shrunk = shrink(plan(steps), plan -> ids(plan).containsAll(needed));

    assertThat(ids(shrunk)).containsExactly(3, 17, 18, 29);
    assertThat(shrunk.steps())
        .extracting(DrawnStep::atMs)
        .containsExactly(500L, 2_500L, 4_500L, 6_500L);
    assertThat(improvements).extracting(Plan::size).isSortedAccordingTo((a, b) -> b - a);
    assertThat(tried).isLessThan(100);
  }

  @Test
  void keepsFaultAndAddNodeStepsNeededByRevert() throws Exception {
    Plan plan =
        plan(
            List.of(
                step(1, 0, "compare"),
                step(2, 0, "add-node", "node", "n9"),
                step(3, 0, "isolate", "target", "n9"),
                step(4, 0, "compare"),
                step(5, 0, "revert", "step", 3)));

    Plan shrunk = shrink(plan, each -> ids(each).contains(5));

    assertThat(ids(shrunk)).containsExactly(2, 3, 5);
    assertThat(shrunk.scenario().steps().getLast().action()).isEqualTo(new StepAction.Revert(2));
  }

  @Test
  void removesFaultAndRecoveryStepTogether() throws Exception {
    Plan plan =
        plan(
            List.of(
                step(1, 0, "stop", "target", "n1"),
                step(2, 0, "start", "target", "n1"),
                step(3, 0, "compare")));

    Plan shrunk =
        shrink(
            plan, each -> ids(each).contains(3) && ids(each).contains(1) == ids(each).contains(2));

    assertThat(ids(shrunk)).containsExactly(3);
  }

  @Test
  void leavesNonReproduciblePlanUnchanged() throws Exception {
    Plan plan = new PlanGenerator(EngineKind.ATOMIX, false, null).generate(1);

    assertThat(shrink(plan, _ -> false)).isEqualTo(plan);
    assertThat(improvements).isEmpty();
  }

  private Plan shrink(Plan plan, Predicate<Plan> fails) throws Exception {
    return Shrinker.shrink(
        plan,
        Set.of(),
        new Shrinker.Oracle() {
          @Override
          public List<Plan> findFailing(List<Plan> candidates) {
            tried += candidates.size();
            assertThat(candidates).allMatch(Plan::isValid);
            return candidates.stream().filter(fails).toList();
          }

          @Override
          public void onImproved(Plan better) {
            improvements.add(better);
          }
        });
  }

  private static Plan plan(List<DrawnStep> steps) {
    return new Plan(1, Map.of(), steps, List.of(Map.of("name", "recovers")), Set.of());
  }

  private static DrawnStep step(int id, long atMs, String word, Object... fields) {
    return new DrawnStep(id, atMs, word, Json.fields(fields));
  }

  private static List<Integer> ids(Plan plan) {
    return plan.steps().stream().map(DrawnStep::id).toList();
  }
}
