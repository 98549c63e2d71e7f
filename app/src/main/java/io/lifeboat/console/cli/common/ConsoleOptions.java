package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.diagnostics.bench.AgeingBenchmark;
import io.lifeboat.console.application.diagnostics.bench.AgeingMeasurement;
import io.lifeboat.console.application.diagnostics.bench.ConsoleCost;
import io.lifeboat.console.application.diagnostics.smoke.SmokeProgress;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.task.OpenDrill;
import io.lifeboat.console.application.training.export.Slide;
import io.lifeboat.console.application.training.join.JoinedExercise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The console's command-line options.
 *
 * @param language null to follow the user's locale
 * @param theme null to let the console choose
 * @param operator the name shown on switches and in recordings; null for a pseudonym
 */
public record ConsoleOptions(
    Start start,
    ClusterConfig cluster,
    @Nullable Language language,
    @Nullable ThemeChoice theme,
    @Nullable String operator) {

  /** Options without an operator's name. */
  public ConsoleOptions(
      Start start,
      ClusterConfig cluster,
      @Nullable Language language,
      @Nullable ThemeChoice theme) {
    this(start, cluster, language, theme, null);
  }

  /** The values of {@code --theme}. */
  public enum ThemeChoice {
    LIGHT,
    DARK
  }

  /** What the console opens with. */
  public sealed interface Start {}

  /**
   * The user's own cluster.
   *
   * @param http the port that is already open, or null
   */
  public record OwnCluster(boolean recorded, @Nullable HttpGateway http) implements Start {
    public OwnCluster(boolean recorded) {
      this(recorded, null);
    }
  }

  /** The user's own cluster without a window. The lines for the user arrive on any thread. */
  public record Serve(
      boolean recorded, HttpGateway http, Consumer<Text> news, Consumer<Text> problems)
      implements Start {}

  /** A recording instead of a cluster. */
  public record Replay(Path file) implements Start {}

  /** A drill and its random seed. */
  public record DrillChoice(Drill drill, long seed) implements Start {}

  /**
   * A drill without a window.
   *
   * @param player plays it and returns the exit code
   */
  public record InShell(DrillChoice drill, ToIntFunction<OpenDrill> player, Consumer<Text> problems)
      implements Start {}

  /** A window for an instructor and one for a trainee, with a drill or without. */
  public record Exercise(@Nullable DrillChoice drill) implements Start {}

  /** A trainee's window on the exercise of another machine. */
  public record JoinExercise(JoinedExercise.Target target) implements Start {}

  /** The user's own cluster, and a place in a class. */
  public record JoinClass(JoinLine line) implements Start {}

  /**
   * A start on the stage.
   *
   * @param demo null to let the speaker choose
   */
  public record Talk(@Nullable Demo demo) implements Start {}

  /**
   * A talk that is played once without a window.
   *
   * @param slides receives the slides in their order, on any thread
   * @param problems receives the reason why the talk was not played to its end
   */
  public record Export(Demo demo, long seed, Consumer<Slide> slides, Consumer<Text> problems)
      implements Start {}

  /**
   * A smoke test.
   *
   * @param progress receives each step, on any thread
   * @param limit the overall time limit
   */
  public record Smoke(Consumer<SmokeProgress> progress, Duration limit) implements Start {}

  /** A benchmark that runs in the console. Its figures arrive on any thread. */
  public sealed interface Bench extends Start {

    /**
     * Measures the idle console.
     *
     * @param each how long each panel is measured
     */
    record Idle(Duration each, Consumer<ConsoleCost> result) implements Bench {}

    /** Ages the console. */
    record Age(AgeingBenchmark.Plan plan, Consumer<AgeingMeasurement> measured) implements Bench {}
  }

  /** Whether the run is recorded. A joined exercise is recorded by the other machine. */
  public boolean records() {
    return switch (start) {
      case OwnCluster own -> own.recorded();
      case Serve serve -> serve.recorded();
      case JoinExercise _, Smoke _, Export _ -> false;
      default -> true;
    };
  }

  /** The drill to start with, or null. */
  public @Nullable DrillChoice drill() {
    return switch (start) {
      case DrillChoice drill -> drill;
      case InShell shell -> shell.drill();
      case Exercise exercise -> exercise.drill();
      default -> null;
    };
  }

  /** A copy in which an instructor leads. */
  public ConsoleOptions asInstructor() {
    return new ConsoleOptions(new Exercise(drill()), cluster, language, theme, operator);
  }

  /** A copy with the user's name; null for none. */
  public ConsoleOptions withOperator(@Nullable String name) {
    return new ConsoleOptions(start, cluster, language, theme, name);
  }
}
