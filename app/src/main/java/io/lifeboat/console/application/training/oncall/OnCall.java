package io.lifeboat.console.application.training.oncall;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.BlindDrill;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Draws one of the built-in drills and incidents that have a customer's complaint. */
public enum OnCall {
  /** The cases that are solved in the console. */
  IN_CONSOLE,
  /** The cases on an external engine, which are solved with its own tools. */
  IN_TERMINAL;

  /** The name on the command line. */
  public static final String NAME = "on-call";

  /** With an external engine, these need signals or a tracer. */
  private static final Set<MalfunctionKind> NOT_ON_EVERY_SYSTEM =
      Set.of(MalfunctionKind.DISK_SLOW, MalfunctionKind.HOST_STARVED, MalfunctionKind.NODE_FROZEN);

  public static OnCall of(boolean inTerminal) {
    return inTerminal ? IN_TERMINAL : IN_CONSOLE;
  }

  /** The case of a seed, which is the same for every trainee and on every machine. */
  public Drill draw(long seed) {
    return CaseWriter.write(sourceOf(seed), seed);
  }

  /** Whether {@link #draw} made this drill. */
  public static boolean hasDrawn(Drill drill) {
    return drill.isOnCall() && drill.id().startsWith(NAME + "-");
  }

  /** Starts a case of the same kind as the last drill. */
  public static void start(DrillController drills) {
    of(drills.isInTerminal()).startSuitable(drills);
  }

  /** Starts a case that suits the trainee's results. */
  public void startSuitable(DrillController drills) {
    long seed = preferredSeed(DrillController.randomSeed(), drills.results().done());
    drills.choose(draw(seed), seed);
  }

  /** The command that plays such a case without a window. */
  public String shellCommand() {
    EngineKind engine = sources().getFirst().initialCluster().engine();
    return "lifeboat drill "
        + NAME
        + (this == IN_TERMINAL ? " --engine " + engine.word() : "")
        + " --shell";
  }

  /**
   * Returns the first seed from {@code first} on whose case can run on this machine, and the
   * trainee has passed least often, on call or as a drill.
   *
   * @param history the results of this trainee only
   */
  public long preferredSeed(long first, List<DrillHistory.Attempt> history) {
    return preferredSeed(
        first, history, source -> DrillCluster.findObstacle(source, first).isEmpty());
  }

  long preferredSeed(long first, List<DrillHistory.Attempt> history, Predicate<Drill> canRun) {
    List<String> passed =
        history.stream()
            .filter(DrillHistory.Attempt::wasPassed)
            .map(DrillHistory.Attempt::drill)
            .toList();
    int least =
        sources().stream()
            .filter(canRun)
            .mapToInt(each -> countPasses(each, passed))
            .min()
            .orElseThrow();
    long seed = first;
    while (!canRun.test(sourceOf(seed)) || countPasses(sourceOf(seed), passed) > least) {
      seed++;
    }
    return seed;
  }

  /** The first seed from {@code first} on whose case runs on every system, as a class needs it. */
  public long portableSeed(long first) {
    return preferredSeed(
        first,
        List.of(),
        source -> this == IN_CONSOLE || NOT_ON_EVERY_SYSTEM.stream().noneMatch(source::mayHave));
  }

  private static int countPasses(Drill source, List<String> passed) {
    return (int) passed.stream().filter(source::wasPlayedAs).count();
  }

  /** The generator is split, because the same seed also draws the case's malfunctions. */
  private Drill sourceOf(long seed) {
    return sources().get(new SplittableRandom(seed).split().nextInt(sources().size()));
  }

  List<Drill> sources() {
    return Holder.SOURCES.stream().filter(each -> of(each.needsTerminal()) == this).toList();
  }

  private static final class Holder {
    static final List<Drill> SOURCES =
        Stream.of(
                BuiltInDrills.ALL.stream().map(BuiltInDrills::load),
                BuiltInIncidents.all().stream().map(Incident::drill),
                Stream.of(BlindDrill.drill()))
            .flatMap(drills -> drills)
            .filter(CaseWriter::hasComplaint)
            .toList();
  }
}
