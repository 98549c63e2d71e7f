package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.diagnostics.bench.AgeingBenchmark;
import io.lifeboat.console.application.diagnostics.bench.AgeingMeasurement;
import io.lifeboat.console.application.diagnostics.bench.ConsoleCost;
import io.lifeboat.console.application.diagnostics.smoke.SmokeProgress;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.join.JoinedExercise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The console's command-line options.
 *
 * @param language null to follow the user's locale
 * @param theme null to let the console choose
 * @param smoke the smoke test's options, or null
 * @param bench the benchmark's options, or null
 * @param operator the name shown on switches and in recordings; null for a pseudonym
 * @param records whether the run is recorded
 * @param file a recording to open instead of a cluster, or null
 * @param drill the drill to start with, or null
 * @param classLine the class to join, or null
 * @param talk what to present, or null
 * @param led whether an instructor leads, with a window for them and one for a trainee
 */
public record ConsoleOptions(
    ClusterConfig cluster,
    @Nullable Language language,
    @Nullable ThemeChoice theme,
    @Nullable String operator,
    boolean records,
    @Nullable Path file,
    @Nullable DrillChoice drill,
    boolean led,
    @Nullable Smoke smoke,
    @Nullable Bench bench,
    JoinedExercise.@Nullable Target joined,
    @Nullable JoinLine classLine,
    @Nullable Talk talk) {

  /** Options for a recorded, live cluster. */
  public ConsoleOptions(
      ClusterConfig cluster, @Nullable Language language, @Nullable ThemeChoice theme) {
    this(cluster, language, theme, null, true, null, null, false, null, null, null, null, null);
  }

  /**
   * The options of a smoke test.
   *
   * @param told receives each step, on any thread
   * @param limit the overall time limit
   */
  public record Smoke(Consumer<SmokeProgress> told, Duration limit) {}

  /** A benchmark that runs in the console. Its figures arrive on any thread. */
  public sealed interface Bench {
    /**
     * Measures the idle console.
     *
     * @param each how long each panel is measured
     */
    record Idle(Duration each, Consumer<ConsoleCost> result) implements Bench {}

    /** Ages the console. */
    record Age(AgeingBenchmark.Plan plan, Consumer<AgeingMeasurement> measured) implements Bench {}
  }

  /** A copy that runs the benchmark. */
  public ConsoleOptions withBench(Bench asked) {
    return new ConsoleOptions(
        cluster, language, theme, operator, records, file, drill, led, null, asked, joined,
        classLine, talk);
  }

  /** A copy that runs the smoke test, which is not recorded. */
  public ConsoleOptions withSmoke(Smoke asked) {
    return new ConsoleOptions(
        cluster, language, theme, operator, false, file, drill, led, asked, null, joined, classLine,
        talk);
  }

  /** A copy that opens this file. */
  public ConsoleOptions withFile(Path chosen) {
    return new ConsoleOptions(
        cluster, language, theme, operator, records, chosen, drill, led, smoke, bench, joined,
        classLine, talk);
  }

  /** A copy that starts this drill. */
  public ConsoleOptions withDrill(DrillChoice chosen) {
    return new ConsoleOptions(
        cluster, language, theme, operator, records, file, chosen, led, smoke, bench, joined,
        classLine, talk);
  }

  /** A copy that starts an exercise. */
  public ConsoleOptions asInstructor() {
    return new ConsoleOptions(
        cluster, language, theme, operator, records, file, drill, true, smoke, bench, joined,
        classLine, talk);
  }

  /** The values of {@code --theme}. */
  public enum ThemeChoice {
    LIGHT,
    DARK
  }

  /** A drill and its random seed. */
  public record DrillChoice(Drill drill, long seed) {}

  /** A copy that joins an exercise as a trainee. The other machine records the exercise. */
  public ConsoleOptions withJoinTarget(JoinedExercise.Target target) {
    return new ConsoleOptions(
        cluster, language, theme, operator, false, file, drill, led, smoke, bench, target,
        classLine, talk);
  }

  /**
   * A start on the stage.
   *
   * @param demo null to let the speaker choose
   */
  public record Talk(@Nullable Demo demo) {}

  public ConsoleOptions withTalk(Talk asked) {
    return new ConsoleOptions(
        cluster, language, theme, operator, records, file, drill, led, smoke, bench, joined,
        classLine, asked);
  }

  /** A copy that joins a class. */
  public ConsoleOptions withClassLine(JoinLine line) {
    return new ConsoleOptions(
        cluster, language, theme, operator, records, file, drill, led, smoke, bench, joined, line,
        talk);
  }

  /** A copy with the user's name; null for none. */
  public ConsoleOptions withOperator(@Nullable String name) {
    return new ConsoleOptions(
        cluster, language, theme, name, records, file, drill, led, smoke, bench, joined, classLine,
        talk);
  }
}
