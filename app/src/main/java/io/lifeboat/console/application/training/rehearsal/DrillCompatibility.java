package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds a step that a drill's cluster does not offer, whichever malfunctions are drawn. */
public final class DrillCompatibility {
  private DrillCompatibility() {}

  public static Optional<Text> findProblem(Drill drill, List<CureStep> cure, Hosting hosting) {
    List<Section> sections = new ArrayList<>();
    sections.add(new Section("preparation", drill.preparation()));
    drill.malfunctions().stream()
        .flatMap(pool -> pool.of().stream())
        .forEach(each -> sections.add(new Section(each.kind().word(), each.steps())));
    sections.add(new Section("cure", cure.stream().map(CureStep::step).toList()));
    return sections.stream()
        .flatMap(each -> each.findProblem(drill.initialCluster().engine(), hosting).stream())
        .findFirst();
  }

  private record Section(String name, List<Step> steps) {
    Optional<Text> findProblem(EngineKind engine, Hosting hosting) {
      return ScenarioCompatibility.findProblem(steps, engine, hosting.placement())
          .map(problem -> Text.of(RehearsalMsg.IN_SECTION, name, problem));
    }
  }
}
