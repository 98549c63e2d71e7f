package io.lifeboat.console.application.training.oncall;

import io.lifeboat.console.application.training.drill.file.BlindDrill;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws one of the built-in drills and incidents that have a customer's complaint. */
public final class OnCall {

  /** The name on the command line. */
  public static final String NAME = "on-call";

  private OnCall() {}

  /** The case of a seed, which is the same for every trainee. */
  public static Drill draw(long seed) {
    return CaseWriter.write(sourceOf(seed), seed);
  }

  /** Whether {@link #draw} made this drill. */
  public static boolean hasDrawn(Drill drill) {
    return drill.isOnCall() && drill.id().startsWith(NAME + "-");
  }

  /** Starts a case that suits the trainee's results. */
  public static void start(DrillController drills) {
    start(drills, DrillController.randomSeed());
  }

  /** Starts the case of this seed, or of the next one that suits the trainee's results. */
  public static void start(DrillController drills, long firstSeed) {
    long seed = preferredSeed(firstSeed, drills.results().done());
    drills.choose(draw(seed), seed);
  }

  /**
   * Returns the first seed from {@code first} on whose case the trainee has passed least often, on
   * call or as a drill.
   *
   * @param history the results of this trainee only
   */
  public static long preferredSeed(long first, List<DrillHistory.Attempt> history) {
    List<String> passed =
        history.stream()
            .filter(DrillHistory.Attempt::wasPassed)
            .map(DrillHistory.Attempt::drill)
            .toList();
    int least = sources().stream().mapToInt(each -> countPasses(each, passed)).min().orElseThrow();
    long seed = first;
    while (countPasses(sourceOf(seed), passed) > least) {
      seed++;
    }
    return seed;
  }

  private static int countPasses(Drill source, List<String> passed) {
    return (int) passed.stream().filter(source::wasPlayedAs).count();
  }

  /** The generator is split, because the same seed also draws the case's malfunctions. */
  private static Drill sourceOf(long seed) {
    return sources().get(new SplittableRandom(seed).split().nextInt(sources().size()));
  }

  static List<Drill> sources() {
    return Holder.SOURCES;
  }

  private static final class Holder {
    static final List<Drill> SOURCES =
        Stream.of(
                BuiltInDrills.NAMES.stream().map(BuiltInDrills::load),
                BuiltInIncidents.all().stream().map(Incident::drill),
                Stream.of(BlindDrill.drill()))
            .flatMap(drills -> drills)
            .filter(CaseWriter::hasComplaint)
            .toList();
  }
}
