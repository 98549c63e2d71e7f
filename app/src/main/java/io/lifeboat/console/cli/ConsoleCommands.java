package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.OwnCluster;
import io.lifeboat.console.cli.common.ConsoleOptions.Replay;
import io.lifeboat.console.cli.common.ConsoleOptions.Start;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.DataOption;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.Range;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.drill.DrillFinder;
import io.lifeboat.console.cli.policy.ToleranceOptions;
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

  @Option(names = "--nodes", paramLabel = "N", description = "${cli.option-nodes}")
  @Range(min = 1, max = ClusterConfig.MAX_SIZE)
  private @Nullable Integer nodes;

  @Mixin private final EngineOptions engine = new EngineOptions();

  @Mixin private final HostingOptions hosting = new HostingOptions();

  @Option(names = "--role", paramLabel = "ROLE", description = "${surroundings.option-role}")
  private AccessRole role = AccessRole.INSTRUCTOR;

  @Option(names = "--data", paramLabel = "DIR", description = "${cli.option-data}")
  private @Nullable String data;

  @Option(
      names = "--election-timeout",
      paramLabel = "MS",
      description = "${cli.option-election-timeout}")
  @Range(min = ClusterConfig.MIN_ELECTION_TIMEOUT_MS, max = ClusterConfig.MAX_ELECTION_TIMEOUT_MS)
  private int electionTimeoutMs = ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS;

  @Option(names = "--heartbeat", paramLabel = "MS", description = "${cli.option-heartbeat}")
  private @Nullable Long heartbeatMs;

  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-seed}")
  private long seed = anySeed();

  @Option(names = "--flush-on-commit", arity = "0", description = "${cli.option-flush-on-commit}")
  private boolean flushOnCommit;

  @Option(names = "--segment-kb", paramLabel = "KIB", description = "${cli.option-segment-kb}")
  @Range(min = ClusterConfig.MIN_SEGMENT_KB, max = ClusterConfig.MAX_SEGMENT_KB)
  private int segmentKb = ClusterConfig.DEFAULT_SEGMENT_KB;

  @Option(names = "--tolerance", paramLabel = "LEVEL", description = "${cli.option-tolerance}")
  private @Nullable ToleranceLevel tolerance;

  @Option(names = "--policy", paramLabel = "POLICY", description = "${cli.option-policy}")
  private @Nullable String policy;

  @Option(names = "--theme", paramLabel = "THEME", description = "${cli.option-theme}")
  private @Nullable ThemeChoice theme;

  @Option(names = "--name", paramLabel = "NAME", description = "${recordings.option-name}")
  private @Nullable String operator;

  @Option(names = "--no-recording", arity = "0", description = "${recordings.option-no-recording}")
  private boolean noRecording;

  @Option(names = "--verbose", arity = "0", description = "${cli.option-verbose}")
  private boolean verbose;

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
    return List.of(
        Text.of(CliMsg.OPTION_NODES, ClusterConfig.DEFAULT_SIZE),
        Text.of(CliMsg.OPTION_ELECTION_TIMEOUT, ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS),
        Text.of(CliMsg.OPTION_SEGMENT_KB, ClusterConfig.DEFAULT_SEGMENT_KB));
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    Logging.applyVerbosity(verbose);
    ClusterConfig config = EngineOptions.requireAvailable(cluster());
    return open(
        new ConsoleOptions(new OwnCluster(!noRecording), config, language, theme, operator));
  }

  ClusterConfig cluster() throws UserErrorException, BadScenarioException {
    int heartbeat =
        heartbeatMs == null
            ? electionTimeoutMs / ClusterConfig.HEARTBEATS_PER_TIMEOUT
            : OptionValues.inRange(
                "--heartbeat", heartbeatMs, ClusterConfig.MIN_HEARTBEAT_MS, electionTimeoutMs / 2);
    EngineKind asked = engine.asked();
    Hosting hosts = hosting.orElse(Hosting.THREADS);
    DataOption stored = DataOption.of(data, hosts);
    int usualSize = tolerance == null ? ClusterConfig.DEFAULT_SIZE : tolerance.nodes();
    return ClusterConfig.defaults(seed)
        .withSize(stored.nodes(nodes == null ? usualSize : nodes, nodes != null))
        .withTimeouts(electionTimeoutMs, heartbeat)
        .withDataDirectory(stored.directory())
        .withFlushOnCommit(flushOnCommit)
        .withSegmentKb(segmentKb)
        .withTolerance(tolerance == null ? stored.toleranceOr(ToleranceLevel.MEDIUM) : tolerance)
        .withHosting(hosts)
        .withAccess(Access.FULL.withRole(role))
        .withEngine(stored.engine(asked == null ? EngineKind.ATOMIX : asked, asked != null))
        .withPolicy(ToleranceOptions.policy(policy));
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
            DrillFinder.beginning(DrillFinder.load(file), anySeed(), false, language, theme));
      }
      ClusterConfig config = new ConsoleCommands(context).cluster();
      Start start =
          file == null ? new OwnCluster(true) : new Replay(RecordingFile.findForReplay(file));
      return open(new ConsoleOptions(start, config, language, theme));
    }
  }
}
