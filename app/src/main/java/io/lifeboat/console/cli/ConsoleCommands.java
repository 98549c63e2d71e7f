package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.OwnCluster;
import io.lifeboat.console.cli.common.ConsoleOptions.Replay;
import io.lifeboat.console.cli.common.ConsoleOptions.Start;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.drill.DrillFinder;
import io.lifeboat.console.cli.recording.RecordingFile;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that open the console: the default command and {@code open}. */
@Command(
    name = "lifeboat",
    description = "${cli.lifeboat-about}",
    exitCodeList = {"0:${cli.exit-ended}", "3:${cli.exit-not-started}"},
    footer = "${cli.lifeboat-footer}")
final class ConsoleCommands extends BaseCommand {

  @Mixin private final ClusterOptions options = new ClusterOptions(anySeed());

  @Option(names = "--theme", paramLabel = "THEME", description = "${cli.option-theme}")
  private @Nullable ThemeChoice theme;

  @Option(
      names = {"-V", "--version"},
      arity = "0",
      versionHelp = true,
      description = "${cli.option-version}",
      order = 3)
  boolean version;

  ConsoleCommands(CommandContext context) {
    super(context);
  }

  @Override
  protected List<Text> helpArguments() {
    return ClusterOptions.helpArguments();
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    ClusterConfig config = options.prepare(terminal.err(), messages);
    try (HttpGateway http = options.openHttp()) {
      Start start = new OwnCluster(options.isRecorded(), http);
      return open(new ConsoleOptions(start, config, language, theme, options.operator()));
    }
  }

  /** Opens the given file, or the usual console if there is none. */
  @Command(
      description = "${recordings.open-about}",
      exitCodeList = "0:${cli.exit-ended}",
      footer = "${recordings.open-footer}")
  static final class Open extends BaseCommand {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "${recordings.parameter-open}")
    private @Nullable String file;

    @Option(names = "--theme", paramLabel = "THEME", description = "${cli.option-theme}")
    private @Nullable ThemeChoice theme;

    @Option(names = "--verbose", arity = "0", description = "${cli.option-verbose}")
    private boolean verbose;

    Open(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException, BadScenarioException {
      Logging.applyVerbosity(verbose);
      if (file != null && DrillFinder.isDrill(file)) {
        return open(
            DrillFinder.beginning(
                DrillFinder.load(file, new FileChecker(terminal, messages)),
                anySeed(),
                false,
                language,
                theme));
      }
      ClusterConfig config = new ClusterOptions(anySeed()).cluster();
      Start start =
          file == null ? new OwnCluster(true) : new Replay(RecordingFile.findForReplay(file));
      return open(new ConsoleOptions(start, config, language, theme));
    }
  }
}
