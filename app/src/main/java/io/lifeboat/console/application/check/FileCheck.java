package io.lifeboat.console.application.check;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ClusterFields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioFormat;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.demo.SlidePictures;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import io.lifeboat.console.application.training.rehearsal.CureStep;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The check of one file. It reads the file with the parser of a run, and then asks the rules that
 * would refuse its steps. It starts nothing, and its diagnostics depend neither on other files nor
 * on this machine.
 */
public final class FileCheck {
  private final Located document;
  private final Mistakes mistakes;
  private @Nullable Scenario scenario;
  private @Nullable Drill drill;
  private List<CureStep> cure = List.of();
  private @Nullable Demo demo;

  private FileCheck(String file, Located document) {
    this.document = document;
    this.mistakes = new Mistakes(file);
  }

  /**
   * Reads a file of this kind. An incident is a drill, and stands for the two other kinds too.
   *
   * @throws BadScenarioException if the text is not JSON
   */
  public static FileCheck of(FileKind kind, String file, String text) throws BadScenarioException {
    FileCheck check = new FileCheck(file, Located.parse(file, text));
    boolean isIncident = FileKind.fieldsOf(check.document).contains(DrillParser.INCIDENT.name());
    switch (isIncident ? FileKind.DRILL : kind) {
      case SCENARIO -> check.scenario = ScenarioFormat.read(check.document, check.mistakes);
      case DRILL -> check.readDrill(text);
      case DEMONSTRATION -> check.demo = DemoParser.read(check.document, check.mistakes);
    }
    return check;
  }

  /** What an editor shows for the text of a drill. */
  public static List<Diagnostic> ofDrill(String text) {
    DrillFiles.ParseError error = DrillFiles.check(text);
    try {
      List<Diagnostic> diagnostics = of(FileKind.DRILL, "drill", text).diagnostics();
      // Only a file has a limit of size.
      return error == null || diagnostics.stream().anyMatch(Diagnostic::isError)
          ? diagnostics
          : List.of(
              new Diagnostic(
                  new Mistakes.Position(error.line(), error.column()), true, error.words()));
    } catch (BadScenarioException e) {
      return Diagnostic.allOf(e);
    }
  }

  private void readDrill(String text) {
    ObjectReader file = ObjectReader.of(document, DrillParser.SHAPE, mistakes);
    drill = DrillParser.read(text, file);
    cure = CureParser.readOwn(drill, file);
    if (drill.isIncident()) {
      Incident incident = IncidentParser.read(drill, file);
      scenario = incident.scenario();
      demo = incident.demo();
    }
  }

  /** The scenario of the file or of its incident. After a mistake, it has stand-ins. */
  public Optional<Scenario> scenario() {
    return Optional.ofNullable(scenario);
  }

  /** Checks the scenario on another cluster, such as the one that options have chosen. */
  public void setScenario(Scenario changed) {
    scenario = changed;
  }

  public Optional<Drill> drill() {
    return Optional.ofNullable(drill);
  }

  public Optional<Demo> demo() {
    return Optional.ofNullable(demo);
  }

  /** In the order of the file. */
  public List<Diagnostic> diagnostics() {
    Diagnostics diagnostics = new Diagnostics(mistakes);
    if (drill != null) {
      new DrillCheck(drill, this, diagnostics).check(cure);
    } else if (demo != null) {
      DemoCheck.check(demo, diagnostics);
    }
    if (scenario != null) {
      ScenarioCheck.check(scenario, this, diagnostics);
    }
    // After a mistake, the stand-ins may make no cluster.
    if (mistakes.all().isEmpty()) {
      drill()
          .map(it -> it.initialCluster().config(0))
          .or(() -> scenario().map(it -> it.config(0)))
          .ifPresent(cluster -> warnOfShortTimeouts(cluster, diagnostics));
    }
    return diagnostics.all();
  }

  private void warnOfShortTimeouts(ClusterConfig cluster, Diagnostics diagnostics) {
    int roundTripMs = cluster.system().longestRoundTripMs();
    int leastMs = SystemDescription.ROUND_TRIPS_PER_TIMEOUT * roundTripMs;
    if (cluster.electionTimeoutMs() < leastMs) {
      Text text =
          Text.of(SiteMsg.TIMEOUT_TOO_SHORT, cluster.electionTimeoutMs(), roundTripMs, leastMs);
      diagnostics.add(new Diagnostic(positionOf(ClusterFields.ELECTION_TIMEOUT), false, text));
    } else if (cluster.heartbeatMs() < roundTripMs / 2) {
      Text text =
          Text.of(SiteMsg.HEARTBEAT_TOO_SHORT, cluster.heartbeatMs(), roundTripMs, roundTripMs / 2);
      diagnostics.add(new Diagnostic(positionOf(ClusterFields.HEARTBEAT), false, text));
    }
  }

  /** Whether the parser has stopped reporting mistakes. */
  public boolean isCutShort() {
    return mistakes.all().size() >= Mistakes.MAX;
  }

  /** Where a field of the cluster is written, or else where it belongs. */
  public Mistakes.Position positionOf(Property<?> field) {
    Located cluster = drill == null ? document : valueOf(document, DrillParser.CLUSTER);
    return ObjectReader.positionOf(valueOf(cluster, field).place());
  }

  /** Why the pictures of a demonstration in this file cannot be shown. */
  public List<Diagnostic> checkPictures(Path file) {
    return demo().stream()
        .flatMap(it -> it.parts().stream())
        .flatMap(part ->
            mistakes
                .positionOf(part)
                .flatMap(at ->
                    SlidePictures.findProblem(file, part)
                        .map(problem -> new Diagnostic(at, true, problem)))
                .stream())
        .toList();
  }

  /** Whether the file has this field of the cluster. */
  boolean has(Property<?> field) {
    Located cluster = drill == null ? document : valueOf(document, DrillParser.CLUSTER);
    return FileKind.fieldsOf(cluster).contains(field.name());
  }

  private static Located valueOf(Located owner, Property<?> field) {
    Located.Field found =
        owner instanceof Located.Obj object ? object.fields().get(field.name()) : null;
    return found == null ? owner : found.value();
  }

  void warnOfIgnoredPolicy(ToleranceLevel level, Diagnostics diagnostics) {
    Text text = Text.of(CheckMsg.POLICY_IGNORED, EnumNames.kebabCase(level));
    diagnostics.add(new Diagnostic(positionOf(ClusterFields.POLICY), false, text));
  }
}
