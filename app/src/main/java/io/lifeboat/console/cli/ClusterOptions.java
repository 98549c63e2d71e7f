package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.DataOption;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.FlushOptions;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.Range;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.PolicyCheck;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the user's own cluster, with a window or without. */
final class ClusterOptions {
  @Option(names = "--nodes", paramLabel = "N", description = "${cli.option-nodes}")
  @Range(min = 1, max = ClusterConfig.MAX_SIZE)
  private @Nullable Integer nodes;

  @Option(names = "--system", paramLabel = "FILE", description = "${sites.option-system}")
  private @Nullable String systemFile;

  @Mixin private final EngineOptions engine = new EngineOptions();

  @Mixin private final HostingOptions hosting = new HostingOptions();

  @Option(names = "--role", paramLabel = "ROLE", description = "${deployment.option-role}")
  private AccessRole role = AccessRole.INSTRUCTOR;

  @Option(names = "--data", paramLabel = "DIR", description = "${cli.option-data}")
  private @Nullable String data;

  @Option(
      names = "--election-timeout",
      paramLabel = "MS",
      description = "${cli.option-election-timeout}")
  @Range(min = ClusterConfig.MIN_ELECTION_TIMEOUT_MS, max = ClusterConfig.MAX_ELECTION_TIMEOUT_MS)
  private @Nullable Integer electionTimeoutMs;

  @Option(names = "--heartbeat", paramLabel = "MS", description = "${cli.option-heartbeat}")
  private @Nullable Long heartbeatMs;

  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-seed}")
  private long seed;

  @Mixin private final FlushOptions flush = new FlushOptions();

  @Option(names = "--segment-kb", paramLabel = "KIB", description = "${cli.option-segment-kb}")
  @Range(min = ClusterConfig.MIN_SEGMENT_KB, max = ClusterConfig.MAX_SEGMENT_KB)
  private int segmentKb = ClusterConfig.DEFAULT_SEGMENT_KB;

  @Option(names = "--tolerance", paramLabel = "LEVEL", description = "${cli.option-tolerance}")
  private @Nullable ToleranceLevel tolerance;

  @Option(names = "--policy", paramLabel = "POLICY", description = "${cli.option-policy}")
  private @Nullable String policy;

  @Option(names = "--http", paramLabel = "PORT", description = "${http.option-http}")
  @Range(min = 0, max = HttpGateway.MAX_PORT)
  private @Nullable Integer httpPort;

  @Option(names = "--name", paramLabel = "NAME", description = "${recordings.option-name}")
  private @Nullable String operator;

  @Option(names = "--no-recording", arity = "0", description = "${recordings.option-no-recording}")
  private boolean noRecording;

  @Option(names = "--verbose", arity = "0", description = "${cli.option-verbose}")
  private boolean verbose;

  ClusterOptions(long defaultSeed) {
    seed = defaultSeed;
  }

  static List<Text> helpArguments() {
    return List.of(
        Text.of(CliMsg.OPTION_NODES, ClusterConfig.DEFAULT_SIZE),
        Text.of(CliMsg.OPTION_ELECTION_TIMEOUT, ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS),
        Text.of(CliMsg.OPTION_SEGMENT_KB, ClusterConfig.DEFAULT_SEGMENT_KB));
  }

  boolean isRecorded() {
    return !noRecording;
  }

  @Nullable String operator() {
    return operator;
  }

  /** Sets the log level, and returns a configuration whose engine is available. */
  ClusterConfig prepare(PrintWriter err, Messages messages)
      throws UserErrorException, BadScenarioException {
    Logging.applyVerbosity(verbose);
    ClusterConfig config = EngineOptions.requireAvailable(cluster());
    PolicySource source = config.policy();
    if (policy != null && source != null) {
      printWarnings(source, policy, err, messages);
    }
    return config;
  }

  /** Python takes seconds to start, and the cluster does not wait for it. */
  private static void printWarnings(
      PolicySource source, String file, PrintWriter err, Messages messages) {
    Runnable print = () -> PolicyCheck.printWarnings(source, file, err, messages);
    if (source.language() == PolicyLanguage.PYTHON) {
      Thread.ofPlatform().daemon().name("policy-warnings").start(print);
    } else {
      print.run();
    }
  }

  /** Opens the port before anything else starts, because it may be in use. Null without one. */
  @Nullable HttpGateway openHttp() throws UserErrorException {
    if (httpPort == null) {
      return null;
    }
    HttpGateway http = new HttpGateway();
    Text problem = http.open(httpPort).orElse(null);
    if (problem != null) {
      throw new UserErrorException(problem.key(), problem.arguments().toArray());
    }
    return http;
  }

  ClusterConfig cluster() throws UserErrorException, BadScenarioException {
    EngineKind asked = engine.asked();
    Hosting hosts = hosting.orElse(Hosting.THREADS);
    DataOption stored = DataOption.of(data, hosts);
    SystemDescription system = systemFile == null ? stored.system() : readSystem(systemFile);
    int electionMs =
        electionTimeoutMs == null ? ClusterConfig.electionTimeoutMsFor(system) : electionTimeoutMs;
    return ClusterConfig.defaults(seed)
        .withSize(size(stored, system))
        .withSystem(system)
        .withTimeouts(electionMs, heartbeatMs(electionMs, system))
        .withWorkload(WorkloadSettings.SHOP)
        .withDataDirectory(stored.directory())
        .withFlushOnCommit(flush.flushes(data != null, false))
        .withSegmentKb(segmentKb)
        .withTolerance(tolerance == null ? stored.toleranceOr(ToleranceLevel.MEDIUM) : tolerance)
        .withHosting(hosts)
        .withAccess(Access.FULL.withRole(role))
        .withEngine(stored.engine(asked == null ? EngineKind.ATOMIX : asked, asked != null))
        .withPolicy(ToleranceOptions.policy(policy));
  }

  private int size(DataOption stored, SystemDescription system) throws UserErrorException {
    int usual = tolerance == null ? ClusterConfig.DEFAULT_SIZE : tolerance.nodes();
    int size =
        stored.nodes(
            nodes != null ? nodes : system.size() > 0 ? system.size() : usual, nodes != null);
    if (system.size() > 0 && size != system.size()) {
      throw new UserErrorException(SiteMsg.OTHER_SIZE, system.size(), size);
    }
    return size;
  }

  private int heartbeatMs(int electionMs, SystemDescription system) throws UserErrorException {
    if (heartbeatMs != null) {
      return OptionValues.inRange(
          "--heartbeat", heartbeatMs, ClusterConfig.MIN_HEARTBEAT_MS, electionMs / 2);
    }
    return electionTimeoutMs == null
        ? ClusterConfig.heartbeatMsFor(system)
        : electionMs / ClusterConfig.HEARTBEATS_PER_TIMEOUT;
  }

  /** A file takes precedence over a shipped system of the same name. */
  private static SystemDescription readSystem(String requested)
      throws UserErrorException, BadScenarioException {
    Optional<Path> file = PathArgument.find(requested, List.of(".json"));
    try {
      return file.isPresent()
          ? SystemFiles.load(file.get())
          : SystemFiles.findShipped(requested)
              .orElseThrow(() ->
                  new UserErrorException(SiteMsg.UNKNOWN_SYSTEM, requested, SystemFiles.SHIPPED));
    } catch (IOException e) {
      throw UserErrorException.cannotRead(requested, e);
    }
  }
}
