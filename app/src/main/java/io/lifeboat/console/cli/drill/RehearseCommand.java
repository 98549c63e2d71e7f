package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import io.lifeboat.console.application.training.rehearsal.CureStep;
import io.lifeboat.console.application.training.rehearsal.DrillCompatibility;
import io.lifeboat.console.application.training.rehearsal.Play;
import io.lifeboat.console.application.training.rehearsal.PlayFormatter;
import io.lifeboat.console.application.training.rehearsal.Rehearsal;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.InterruptHandler;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.ProgressLine;
import io.lifeboat.console.cli.common.TimeOption;
import io.lifeboat.console.cli.common.UserErrorException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows without a window that doing nothing fails a drill, and that its cure passes. */
@Command(
    name = "rehearse",
    description = "${rehearsal.about}",
    footer = "${rehearsal.footer}",
    exitCodeList = {
      "0:${rehearsal.exit-holds}",
      "1:${rehearsal.exit-broken}",
      "3:${rehearsal.exit-not-known}"
    })
final class RehearseCommand extends BaseCommand {
  @Parameters(paramLabel = "DRILL", description = "${cli.parameter-drill}")
  private String drillArgument = "";

  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-drill-seed}")
  private long seed = anySeed();

  @Option(names = "--processes", arity = "0", description = "${deployment.option-processes}")
  private boolean processes;

  @Option(names = "--time", paramLabel = "KIND", description = "${cli.option-time-or-simulated}")
  private @Nullable TimeMode askedTime;

  @Option(names = "--verbose", arity = "0", description = "${cli.option-verbose}")
  private boolean verbose;

  private final ProgressLine progress;

  RehearseCommand(CommandContext context) {
    super(context);
    progress = new ProgressLine(terminal.out());
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    Logging.applyVerbosity(verbose);
    Drill drill =
        new DrillEngineOption().find(drillArgument, seed, new FileChecker(terminal, messages));
    Optional<List<CureStep>> cure = CureParser.parse(drillArgument, drill);
    ClusterConfig config = DrillFinder.beginning(drill, seed, processes, language, null).cluster();
    TimeMode time =
        TimeOption.orSimulated(askedTime, config.engine(), config.hosting().placement());
    Rehearsal rehearsal =
        new Rehearsal(
            drill,
            config.withTime(time),
            context.clusters(),
            ms ->
                progress.update(
                    messages.get(
                        RehearsalMsg.PROGRESS, ms / 1_000, drill.limits().timeMs() / 1_000),
                    false));
    Optional<Text> problem =
        drill.waitsForProgram()
            ? Optional.of(Text.of(WorkerMsg.NEEDS_PROGRAM))
            : DrillCompatibility.findProblem(drill, cure.orElse(List.of()), config.hosting());
    if (problem.isPresent()) {
      throw new UserErrorException(RehearsalMsg.CANNOT_START, drillArgument, problem.get());
    }
    terminal
        .out()
        .println(
            messages.get(
                ResultMsg.SCORE_HEAD,
                PlainLine.of(drill.title().in(messages.language())),
                drill.id(),
                String.valueOf(seed)));
    if (time == TimeMode.SIMULATED) {
      terminal.out().println(messages.get(CliMsg.TIME_SIMULATED));
    }
    if (drill.isDrawn()) {
      terminal.out().println(messages.get(RehearsalMsg.DRAWN));
    }
    try {
      return InterruptHandler.runInterruptibly(() -> rehearse(drill, rehearsal, cure.orElse(null)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }

  private int rehearse(Drill drill, Rehearsal rehearsal, @Nullable List<CureStep> cure)
      throws InterruptedException {
    try {
      printParagraph(RehearsalMsg.DOING_NOTHING);
      Verdict idle = print(drill, rehearsal.doNothing()).verdict(false);
      if (idle != Verdict.HOLDS || cure == null) {
        return conclude(idle, RehearsalMsg.NO_CURE, RehearsalMsg.IDLE_PASSES);
      }
      printParagraph(RehearsalMsg.WITH_CURE);
      return conclude(
          print(drill, rehearsal.apply(cure)).verdict(true),
          RehearsalMsg.HOLDS,
          RehearsalMsg.CURE_FAILS);
    } catch (InterruptedException e) {
      // After Ctrl+C, the process exits as soon as this method has ended.
      printParagraph(CliMsg.RUN_INTERRUPTED);
      throw e;
    }
  }

  private Play print(Drill drill, Play play) {
    progress.update("", true);
    PlayFormatter.lines(
            play,
            messages
                .forEngine(drill.initialCluster().engine())
                .forSystem(drill.initialCluster().system()))
        .forEach(terminal.out()::println);
    return play;
  }

  private int conclude(Verdict verdict, RehearsalMsg holds, RehearsalMsg broken) {
    printParagraph(
        switch (verdict) {
          case HOLDS -> holds;
          case BROKEN -> broken;
          case NOT_KNOWN -> RehearsalMsg.EXIT_NOT_KNOWN;
        });
    return ExitCode.of(verdict);
  }

  private void printParagraph(MessageKey message) {
    terminal.out().println();
    terminal.out().println(messages.get(message));
  }
}
