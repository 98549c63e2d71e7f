package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.policy.PolicyFiles;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a policy, shows what it would do, and measures the cost of a decision. */
@Command(
    name = "check",
    description = "${cli.policy-check-about}",
    exitCodeList = {
      "0:${cli.exit-policy-sound}",
      "1:${cli.exit-policy-faulty}",
      "3:${cli.exit-policy-not-known}"
    },
    footer = "${cli.policy-check-footer}")
public final class PolicyCheckCommand extends BaseCommand {
  private static final int DECISIONS = 9_000;
  private static final long MAX_MEASURE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The most that one decision counts towards that time, so that a stall does not use it up. */
  private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final double NANOS_PER_MICRO = 1_000;
  private static final double P99 = 0.99;
  private static final int MAX_NAME = 40;

  /** Selects the output for a valid policy. */
  private static final List<SampleHealth> SHOWN =
      List.of(SampleHealth.HEALTHY, SampleHealth.WITHOUT_QUORUM);

  @Parameters(paramLabel = "FILE", description = "${cli.parameter-policy}")
  private String asked = "";

  @Option(names = "--json", arity = "0", description = "${cli.option-json}")
  private boolean json;

  PolicyCheckCommand(CommandContext context) {
    super(context);
  }

  /**
   * The JSON report.
   *
   * @param tables by the sample's name, then by kind, then by priority
   */
  record Report(
      String file,
      PolicyLanguage language,
      int bytes,
      String sha256,
      boolean sound,
      List<PolicyFault> faults,
      Map<String, Map<String, Map<String, String>>> tables,
      @Nullable Cost cost) {
    Report {
      faults = List.copyOf(faults);
    }
  }

  /** The time per decision, measured sequentially after a warm-up. */
  record Cost(int decisions, double medianMicros, double p99Micros) {}

  @Override
  protected int run() throws UserErrorException {
    PolicySource source = source(asked);
    if (source.language() == PolicyLanguage.PYTHON) {
      terminal.err().println(messages.get(CliMsg.POLICY_STARTING_PYTHON));
    }
    Report report = report(asked, source);
    if (json) {
      terminal.out().println(JsonMappers.INDENTED.writeValueAsString(report));
    } else {
      new PolicyCheckTable(terminal.out(), messages).print(report);
    }
    return exitCode(report);
  }

  private static int exitCode(Report report) {
    if (report.sound()) {
      return ExitCode.HOLDS;
    }
    boolean isItsOwn =
        report.faults().stream().anyMatch(fault -> fault.kind() != PolicyFault.Kind.ENGINE);
    return isItsOwn ? ExitCode.BROKEN : ExitCode.NOT_KNOWN;
  }

  private static Report report(String asked, PolicySource source) {
    ScriptEngines engines = new ScriptEngines();
    List<PolicyFault> faults = engines.check(source);
    Map<String, Map<String, Map<String, String>>> tables = new LinkedHashMap<>();
    Cost cost = null;
    if (faults.isEmpty()) {
      try (Policy policy = engines.load(source)) {
        for (SampleHealth sample : SHOWN) {
          tables.put(sample.name(), decisionNames(PolicyTable.of(policy, sample.health())));
        }
        cost = measure(policy);
      } catch (PolicyFaultException e) {
        faults = List.of(e.fault());
      }
    }
    int bytes = source.text().getBytes(StandardCharsets.UTF_8).length;
    return new Report(
        asked, source.language(), bytes, source.sha256(), faults.isEmpty(), faults, tables, cost);
  }

  /** The errors in a policy's source or in its results for the samples. */
  public static List<PolicyFault> faults(PolicySource source) {
    ScriptEngines engines = new ScriptEngines();
    List<PolicyFault> faults = engines.check(source);
    if (!faults.isEmpty()) {
      return faults;
    }
    try (Policy policy = engines.load(source)) {
      for (SampleHealth sample : SampleHealth.values()) {
        PolicyTable.of(policy, sample.health());
      }
      return List.of();
    } catch (PolicyFaultException e) {
      return List.of(e.fault());
    }
  }

  private static Map<String, Map<String, String>> decisionNames(PolicyTable table) {
    Map<String, Map<String, String>> words = new LinkedHashMap<>();
    table
        .treatments()
        .forEach(
            (request, treatment) ->
                words
                    .computeIfAbsent(request.kind().name(), kind -> new LinkedHashMap<>())
                    .put(request.priority().name(), treatment.name()));
    return words;
  }

  /**
   * Cycles through all request classes and samples for about a second. The first third warms up.
   */
  private static Cost measure(Policy policy) throws PolicyFaultException {
    SampleHealth[] samples = SampleHealth.values();
    List<RequestClass> requests = RequestClass.values();
    long[] nanos = new long[DECISIONS];
    int made = 0;
    for (long spent = 0; made < DECISIONS && spent < MAX_MEASURE_NANOS; made++) {
      RequestClass request = requests.get(made % requests.size());
      SampleHealth sample = samples[made / requests.size() % samples.length];
      long start = System.nanoTime();
      policy.decide(request, sample.health());
      nanos[made] = System.nanoTime() - start;
      spent += Math.min(nanos[made], MAX_STEP_NANOS);
    }
    long[] sorted = Arrays.copyOfRange(nanos, made / 3, made);
    Arrays.sort(sorted);
    return new Cost(
        sorted.length,
        sorted[sorted.length / 2] / NANOS_PER_MICRO,
        sorted[(int) (P99 * (sorted.length - 1))] / NANOS_PER_MICRO);
  }

  // The file

  /** A policy in a file, or one that comes with Lifeboat. */
  static PolicySource source(String asked) throws UserErrorException {
    Path file =
        PathArgument.find(
                asked, List.of(PolicyLanguage.LUA.suffix(), PolicyLanguage.PYTHON.suffix()))
            .orElse(PathArgument.of(asked));
    if (Files.isDirectory(file)) {
      throw new UserErrorException(CliMsg.MISTAKE_IS_DIRECTORY, asked);
    }
    Optional<PolicySource> shipped = BuiltInPolicies.find(asked);
    if (!Files.exists(file) && shipped.isPresent()) {
      return shipped.get();
    }
    PolicyLanguage language =
        PolicyLanguage.ofFile(String.valueOf(file.getFileName()))
            .orElseThrow(() -> new UserErrorException(CliMsg.MISTAKE_POLICY_ENDING, asked));
    String fileName = String.valueOf(file.getFileName());
    String stem = fileName.substring(0, fileName.length() - language.suffix().length());
    String name = stem.isBlank() ? fileName : stem;
    return PolicySource.of(
        name.length() > MAX_NAME ? name.substring(0, MAX_NAME) : name,
        language,
        readText(asked, file));
  }

  private static String readText(String asked, Path file) throws UserErrorException {
    try {
      return PolicyFiles.readText(file);
    } catch (TextTooLongException e) {
      throw new UserErrorException(CliMsg.MISTAKE_POLICY_TOO_LARGE, asked, PolicySource.MAX_BYTES)
          .causedBy(e);
    } catch (NotTextException e) {
      throw new UserErrorException(CliMsg.MISTAKE_NO_UTF8, asked, e.line(), e.column()).causedBy(e);
    } catch (IOException e) {
      throw UserErrorException.cannotRead(asked, e);
    }
  }
}
