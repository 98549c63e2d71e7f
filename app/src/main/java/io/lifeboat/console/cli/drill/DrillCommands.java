package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.UserErrorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Defines {@code drill} and {@code instruct}, and the options that they share. */
public abstract class DrillCommands extends BaseCommand {
  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-drill-seed}")
  long seed = anySeed();

  @Option(names = "--theme", paramLabel = "THEME", description = "${cli.option-theme}")
  @Nullable ThemeChoice theme;

  @Option(names = "--verbose", arity = "0", description = "${cli.option-verbose}")
  boolean verbose;

  @Option(
      names = "--processes",
      arity = "0",
      description = "${deployment.option-processes}",
      order = 3)
  boolean processes;

  @Mixin final DrillEngineOption engine = new DrillEngineOption();
  @Mixin final EngineOptions.Programs programs = new EngineOptions.Programs();

  private DrillCommands(CommandContext context) {
    super(context);
  }

  final boolean hasSeed() {
    return spec.commandLine().getParseResult().hasMatchedOption("--seed");
  }

  final ConsoleOptions findDrill(String requested) throws UserErrorException, BadScenarioException {
    Drill drill = engine.find(requested, seed, new FileChecker(terminal, messages));
    long played = hasSeed() ? seed : DrillCluster.runnableSeed(drill, seed);
    return DrillFinder.beginning(drill, played, processes, language, theme);
  }

  /** Opens a drill in a window or in the user's shell. */
  @Command(description = "${cli.drill-about}")
  public static final class Play extends DrillCommands {
    @Parameters(paramLabel = "DRILL", arity = "0..1", description = "${cli.parameter-drill}")
    private String drillArgument = "";

    @Option(names = "--name", paramLabel = "NAME", description = "${classroom.option-name}")
    private @Nullable String name;

    @Option(names = "--shell", arity = "0", description = "${shell.option-shell}")
    private boolean shell;

    public Play(CommandContext context) {
      super(context);
    }

    @Override
    protected List<BaseCommand> subcommands() {
      return List.of(new Check(context), new RehearseCommand(context));
    }

    @Override
    protected boolean ignores(String option) {
      return drillArgument.isEmpty();
    }

    @Override
    protected int run() throws UserErrorException, BadScenarioException {
      if (drillArgument.isEmpty()) {
        return usage();
      }
      Logging.applyVerbosity(verbose);
      programs.apply();
      if (DrillFinder.isOnCall(drillArgument) && !hasSeed()) {
        Path data = UserDirectories.ofCurrentUser().data();
        DrillHistory history = DrillHistory.in(data);
        String trainee =
            Objects.requireNonNullElse(history.nameAtStart(TraineeName.in(data), name), "");
        List<DrillHistory.Attempt> done = history.load().of(trainee).done();
        engine.adaptTo(done);
        seed = engine.cases().preferredSeed(seed, done);
        terminal
            .out()
            .println(
                messages.get(OnCallMsg.SEED, seed + engine.asTyped() + (shell ? " --shell" : "")));
        terminal.out().flush();
      }
      ConsoleOptions options = findDrill(drillArgument).withOperator(name);
      return shell ? new ShellDrill(context, options).run() : open(options);
    }
  }

  /** Opens a window for an instructor and one for a trainee. */
  @Command(description = "${cli.instruct-about}", footer = "${cli.instruct-footer}")
  public static final class Instruct extends DrillCommands {
    @Parameters(
        paramLabel = "DRILL",
        arity = "0..1",
        description = "${cli.parameter-instruct-drill}")
    private String drillArgument = "";

    public Instruct(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException, BadScenarioException {
      Logging.applyVerbosity(verbose);
      programs.apply();
      if (drillArgument.isEmpty()) {
        Hosting hosting = processes ? Hosting.PROCESSES : Hosting.THREADS;
        ClusterConfig config =
            engine.applyTo(
                ClusterConfig.defaults(seed)
                    .withHosting(hosting)
                    .withWorkload(WorkloadSettings.SHOP));
        return open(new ConsoleOptions(new ConsoleOptions.Exercise(null), config, language, theme));
      }
      if (DrillFinder.isOnCall(drillArgument) && !hasSeed()) {
        seed = engine.cases().preferredSeed(seed, List.of());
      }
      return open(findDrill(drillArgument).asInstructor());
    }
  }

  /** Only validates a file. */
  @Command(
      name = "check",
      description = "${cli.drill-check-about}",
      exitCodeList = {
        "0:${cli.exit-drill-sound}",
        "2:${cli.exit-drill-faulty}",
        "4:${cli.exit-unexpected}"
      })
  private static final class Check extends BaseCommand {
    @Parameters(paramLabel = "FILE", description = "${cli.parameter-drill-file}")
    private String file = "";

    Check(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException, BadScenarioException {
      return new FileChecker(terminal, messages)
          .report(DrillFinder.read(file), FileKind.DRILL, FileChecker.Options.NONE);
    }
  }
}
