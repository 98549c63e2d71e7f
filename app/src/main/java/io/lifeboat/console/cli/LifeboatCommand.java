package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.FileMistakes;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.audit.AuditCommands;
import io.lifeboat.console.cli.bench.BenchCommands;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import io.lifeboat.console.cli.drill.DrillCommands;
import io.lifeboat.console.cli.hunt.HuntCommand;
import io.lifeboat.console.cli.installation.InstallationCommands;
import io.lifeboat.console.cli.lab.LabCommands;
import io.lifeboat.console.cli.policy.PolicyCommands;
import io.lifeboat.console.cli.recording.CheckHistoryCommand;
import io.lifeboat.console.cli.recording.RecordingCommands;
import io.lifeboat.console.cli.recording.ReportCommand;
import io.lifeboat.console.cli.remote.RemoteCommands;
import io.lifeboat.console.cli.run.RunCommands;
import io.lifeboat.console.cli.storage.RenewCommand;
import io.lifeboat.console.cli.storage.StorageCommands;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The command line. Without a subcommand it opens the console. A user error produces one line and
 * exit code 2.
 */
public final class LifeboatCommand {
  private static final Logger log = LoggerFactory.getLogger(LifeboatCommand.class);

  private final ToIntFunction<ConsoleOptions> opener;
  private final Function<ClusterConfig, ? extends AuditedCluster> clusters;
  private final RunLimits limits;
  private final ScenarioRunner runner;
  private final Terminal terminal;

  public LifeboatCommand(
      ToIntFunction<ConsoleOptions> opener,
      Function<ClusterConfig, ? extends AuditedCluster> clusters,
      RunLimits limits,
      Terminal terminal) {
    this.opener = opener;
    this.clusters = clusters;
    this.limits = limits;
    this.runner = new ScenarioRunner(clusters, limits);
    this.terminal = terminal;
  }

  /**
   * Runs the command that the arguments name.
   *
   * @param opener opens the console and returns its exit code when it has ended
   * @return the exit code of the process
   */
  public static int execute(String[] arguments, ToIntFunction<ConsoleOptions> opener) {
    return new LifeboatCommand(opener, EmbeddedCluster::new, RunLimits.DEFAULT, Terminal.system())
        .execute(List.of(arguments));
  }

  public int execute(List<String> arguments) {
    Messages messages = Messages.of(Grammar.language(arguments));
    Grammar grammar = new Grammar(messages);
    ConsoleCommands console = new ConsoleCommands(grammar, messages, opener);
    CommandSpec root = console.root();
    CommandLine line = new CommandLine(root);
    RunCommands runs = new RunCommands(grammar, terminal, messages, runner);
    root.addSubcommand("run", runs.run());
    root.addSubcommand("compare", runs.compare());
    root.addSubcommand("scenarios", runs.scenarios());
    root.addSubcommand(
        "hunt", new HuntCommand(grammar, terminal, messages, clusters, limits).command());
    StorageCommands files = new StorageCommands(grammar, terminal, messages);
    root.addSubcommand("scrub", files.scrub());
    root.addSubcommand("backup", files.backup());
    root.addSubcommand("restore", files.restore(clusters));
    root.addSubcommand("lab", new LabCommands(grammar, terminal, messages).lab());
    RecordingCommands recordings = new RecordingCommands(grammar, terminal, messages);
    root.addSubcommand("recordings", recordings.list());
    root.addSubcommand(
        "check-history", new CheckHistoryCommand(grammar, terminal, messages).command());
    root.addSubcommand("report", new ReportCommand(grammar, terminal, messages).command());
    root.addSubcommand("policy", new PolicyCommands(grammar, terminal, messages).policy());
    InstallationCommands installation = new InstallationCommands(grammar, terminal, messages);
    root.addSubcommand("doctor", installation.doctor());
    root.addSubcommand("smoke", installation.smoke(opener));
    root.addSubcommand("manual", installation.manual());
    root.addSubcommand("bench", new BenchCommands(grammar, terminal, messages, opener).bench());
    DrillCommands drills = new DrillCommands(grammar, terminal, messages, opener);
    root.addSubcommand("open", console.open(drills));
    root.addSubcommand("drills", drills.drills());
    root.addSubcommand("drill", drills.drill());
    root.addSubcommand("instruct", drills.instruct());
    root.addSubcommand("score", drills.score());
    RemoteCommands remote = new RemoteCommands(grammar, opener);
    root.addSubcommand("join", remote.join());
    root.addSubcommand("relay", remote.relay());
    root.addSubcommand("agent", remote.agent());
    root.addSubcommand(
        "renew-certificates", new RenewCommand(grammar, terminal, messages).command());
    root.addSubcommand("audit", new AuditCommands(grammar, terminal, messages).audit());
    line.setOut(terminal.out());
    line.setErr(terminal.err());
    line.setParameterExceptionHandler((e, args) -> Mistakes.print(terminal, messages, e));
    line.setExecutionExceptionHandler((e, command, parsed) -> failed(messages, e));
    line.setExecutionStrategy(
        parsed -> {
          Integer helped = CommandLine.executeHelpRequest(parsed);
          if (helped != null) {
            return helped;
          }
          Mistakes.refuseMisplaced(parsed, messages);
          return new CommandLine.RunLast().execute(parsed);
        });
    return terminal.delivered(
        line.execute(opening(arguments, root).toArray(String[]::new)), messages);
  }

  /** A file that is dropped on the program, or opened with it, arrives without a command. */
  private static List<String> opening(List<String> arguments, CommandSpec root) {
    if (arguments.isEmpty()
        || arguments.getFirst().startsWith("-")
        || root.subcommands().containsKey(arguments.getFirst())
        || !GivenPath.isFile(arguments.getFirst())) {
      return arguments;
    }
    List<String> opening = new ArrayList<>(arguments);
    opening.addFirst("open");
    return opening;
  }

  private int failed(Messages messages, Exception e) {
    return switch (e) {
      case UserMistakeException mistake -> {
        Mistakes.print(terminal, messages.format(mistake.text()));
        yield ExitCode.USAGE;
      }
      case BadScenarioException bad -> {
        String place = bad.file() + ":" + bad.line() + ":" + bad.column();
        terminal
            .err()
            .println(PlainLine.of(place + ": " + FileMistakes.in(messages, bad.problem())));
        yield ExitCode.USAGE;
      }
      case InvalidPathException path -> {
        Mistakes.print(
            terminal, messages.get(CliMsg.MISTAKE_NO_PATH, PlainLine.start(path.getInput())));
        yield ExitCode.USAGE;
      }
      default -> {
        Mistakes.print(terminal, messages.get(CliMsg.UNEXPECTED, e.toString()));
        log.error("An error of this program, not of its user", e);
        yield ExitCode.UNEXPECTED;
      }
    };
  }
}
