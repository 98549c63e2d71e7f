package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.Comparison;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.Variant;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.scenario.ScenarioRunners;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.InterruptHandler;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.TimeOption;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.PolicyCheck;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a scenario against different clusters in turn, and compares the results. */
@Command(
    description = "${cli.compare-about}",
    exitCodeList = {"0:${cli.exit-compared}", "3:${cli.exit-not-compared}"},
    footer = "${cli.compare-footer}")
public final class CompareCommand extends BaseCommand {
  private static final String LEVELS = "--levels";
  private static final String STRATEGIES = "--strategies";
  private static final String ENGINES = "--engines";
  private static final String ALGORITHMS = "--algorithms";

  private final Comparison comparison;
  private final List<ComparedRun> runs = new ArrayList<>();

  @Parameters(paramLabel = "SCENARIO", description = "${cli.parameter-scenario}")
  private String scenarioArgument = "";

  @Option(names = LEVELS, paramLabel = "LEVELS", description = "${cli.option-levels}")
  private @Nullable String levels;

  @Option(names = STRATEGIES, paramLabel = "LIST", description = "${cli.option-strategies}")
  private @Nullable String strategies;

  @Option(names = ALGORITHMS, paramLabel = "LIST", description = "${cli.option-algorithms}")
  private @Nullable String algorithms;

  @Option(names = ENGINES, paramLabel = "LIST", description = "${cli.option-engines}")
  private @Nullable String engines;

  @Mixin private final EngineOptions.Programs programs = new EngineOptions.Programs();

  @Mixin private final HostingOptions hosting = new HostingOptions();

  @Option(names = "--policy", paramLabel = "POLICY", description = "${cli.option-policy}")
  private @Nullable String policy;

  @Option(names = "--report", paramLabel = "FILE", description = "${cli.option-report}")
  private @Nullable String reportName;

  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-run-seed}")
  private long seed = anySeed();

  @Option(names = "--time", paramLabel = "KIND", description = "${cli.option-time}")
  private TimeMode time = TimeMode.REAL;

  public CompareCommand(CommandContext context) {
    super(context);
    this.comparison =
        new Comparison(
            ScenarioRunners.create(
                config -> context.clusters().apply(config.withTime(time)), context.limits()));
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    programs.apply();
    Scenario scenario =
        ScenarioFinder.load(
            ScenarioFinder.find(scenarioArgument),
            written -> ScenarioFinder.apply(written, hosting, null, null, null));
    List<Variant> variants = variants(scenario);
    for (Variant variant : variants) {
      TimeOption.require(
          time, variant.of(scenario).engine(), scenario.hosting().placement(), false);
    }
    ClusterConfig config =
        policy == null
            ? ToleranceOptions.comparisonConfig(scenario, seed)
            : scenario.config(seed).withPolicy(ToleranceOptions.policy(policy));
    PolicySource source = config.policy();
    if (source != null) {
      PolicyCheck.printWarnings(source, source.fileName(), terminal.err(), messages);
    }
    ReportFile file =
        ReportFile.of(
            reportName, OutputKind.JSON_REPORT, ScenarioFinder.files(scenarioArgument), terminal);
    PrintWriter console = file.console();
    console.println(
        messages.get(
            CliMsg.COMPARE_HEADLINE, scenario.name(), variants.size(), String.valueOf(seed)));
    console.flush();
    try {
      return InterruptHandler.runInterruptibly(() -> compare(scenario, config, variants, file));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      console.println(messages.get(CliMsg.RUN_INTERRUPTED));
      return ExitCode.INTERRUPTED;
    }
  }

  private int compare(
      Scenario scenario, ClusterConfig config, List<Variant> variants, ReportFile file)
      throws InterruptedException, UserErrorException {
    PrintWriter console = file.console();
    for (Variant variant : variants) {
      console.println(
          messages.get(CliMsg.COMPARE_RUNNING, runs.size() + 1, variants.size(), variant.name()));
      console.flush();
      runs.add(comparison.run(scenario, config, variant, record -> {}));
      file.writePartial(report(scenario, config).toJson());
    }
    ComparisonReport report = report(scenario, config);
    console.println();
    new ComparisonTable(console, messages).print(report);
    file.finish(report.toJson(), messages);
    return ExitCode.of(report.tookPlace());
  }

  private ComparisonReport report(Scenario scenario, ClusterConfig config) {
    PolicySource policy = config.policy();
    return new ComparisonReport(
        scenario.name(), config.seed(), policy == null ? null : policy.fileName(), runs);
  }

  /** The requested levels, strategies, algorithms and engines; all levels by default. */
  private List<Variant> variants(Scenario scenario) throws UserErrorException {
    List<Variant> variants = new ArrayList<>();
    for (String word : splitList(levels)) {
      variants.add(Variant.of(OptionValues.constant(LEVELS, ToleranceLevel.class, word)));
    }
    for (String name : splitList(strategies)) {
      try {
        variants.add(Variant.ofStrategies(normaliseStrategyName(name)));
      } catch (IllegalArgumentException e) {
        throw new UserErrorException(
                CliMsg.MISTAKE_ONE_OF,
                STRATEGIES,
                "nothing, backup, retry, degrade, backup+retry+degrade …",
                name)
            .causedBy(e);
      }
    }
    for (String word : splitList(algorithms)) {
      Algorithm algorithm = OptionValues.constant(ALGORITHMS, Algorithm.class, word);
      ScenarioFinder.requireRunnable(scenario.withAlgorithm(algorithm));
      variants.add(Variant.of(algorithm, scenario.tolerance()));
    }
    for (String word : splitList(engines)) {
      EngineKind engine = OptionValues.constant(ENGINES, EngineKind.class, word);
      ScenarioFinder.requireRunnable(scenario.on(engine, scenario.hosting()));
      variants.add(Variant.of(engine, scenario.tolerance()));
    }
    if (variants.isEmpty()) {
      for (ToleranceLevel level : ToleranceLevel.values()) {
        variants.add(Variant.of(level));
      }
    }
    return variants;
  }

  /** Normalises a name for the report: lower case, no spaces around a plus. */
  private static String normaliseStrategyName(String typed) {
    return Arrays.stream(typed.split("\\+", -1))
        .map(KeywordMatcher::normalize)
        .collect(Collectors.joining("+"));
  }

  private static List<String> splitList(@Nullable String list) {
    return list == null ? List.of() : List.of(list.split(",", -1));
  }
}
