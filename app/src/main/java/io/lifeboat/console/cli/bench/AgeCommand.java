package io.lifeboat.console.cli.bench;

import static io.lifeboat.cluster.model.WorkloadSettings.MAX_RATE;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.diagnostics.bench.AgeingBenchmark;
import io.lifeboat.console.application.diagnostics.bench.AgeingMeasurement;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Range;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Defines {@code bench age}, which shows whether a console gets slower or larger with age. */
@Command(
    name = "age",
    description = "${bench.age-about}",
    exitCodeList = {"0:${bench.exit-measured}", "3:${bench.exit-incomplete}"},
    footer = "${bench.age-footer}")
final class AgeCommand extends BaseCommand {
  private static final int DEFAULT_WRITES = 1_000_000;
  private static final int LEAST_WRITES = 1_000;
  private static final int MAX_WRITES = 9_000_000;
  private static final int DEFAULT_RATE = 2_000;
  private static final int LEAST_RATE = 50;
  private static final int SECONDS_TO_MEASURE = 15;
  private static final double BYTES_PER_MIB = 1 << 20;

  @Option(names = "--writes", paramLabel = "COUNT", description = "${bench.option-writes}")
  @Range(min = LEAST_WRITES, max = MAX_WRITES)
  private int writes = DEFAULT_WRITES;

  @Option(names = "--rate", paramLabel = "COUNT", description = "${bench.option-rate}")
  @Range(min = LEAST_RATE, max = MAX_RATE)
  private int writesPerSecond = DEFAULT_RATE;

  @Option(names = "--algorithm", paramLabel = "NAME", description = "${cli.option-algorithm}")
  private Algorithm algorithm = Algorithm.RAFT;

  @Option(names = "--json", arity = "0", description = "${cli.option-json}")
  private boolean json;

  AgeCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected List<Text> helpArguments() {
    return List.of(
        Text.of(BenchMsg.OPTION_WRITES, LEAST_WRITES, MAX_WRITES, DEFAULT_WRITES),
        Text.of(BenchMsg.OPTION_RATE, LEAST_RATE, MAX_RATE, DEFAULT_RATE));
  }

  @Override
  protected int run() {
    AgeingBenchmark.Plan plan = new AgeingBenchmark.Plan(writes, writesPerSecond);
    ClusterConfig config = ClusterConfig.defaults(anySeed()).withAlgorithm(algorithm);
    long seconds = plan.writes() / plan.rate() + (AgeingBenchmark.STEPS + 1L) * SECONDS_TO_MEASURE;
    terminal
        .err()
        .println(
            messages.get(
                BenchMsg.AGE_RUNNING, Math.ceilDiv(seconds, 60), String.valueOf(config.seed())));

    List<AgeingMeasurement> steps = new CopyOnWriteArrayList<>();
    ConsoleOptions.Bench bench =
        new ConsoleOptions.Bench.Age(
            plan,
            step -> {
              if (!json) {
                lines(step).stream().skip(steps.isEmpty() ? 0 : 1).forEach(terminal.out()::println);
              }
              steps.add(step);
            });
    int code = open(new ConsoleOptions(bench, config, language, null));
    if (json) {
      terminal.out().println(JsonMappers.INDENTED.writeValueAsString(steps));
    }
    if (code == ExitCode.HOLDS && steps.size() <= AgeingBenchmark.STEPS) {
      terminal.err().println(messages.get(BenchMsg.AGE_INCOMPLETE));
      return ExitCode.NOT_KNOWN;
    }
    return code;
  }

  /** The head of the table and one row. The head is wider than any figure, so all rows align. */
  private List<String> lines(AgeingMeasurement step) {
    List<String> head =
        Stream.of(
                BenchMsg.HEAD_WRITES,
                BenchMsg.HEAD_FAILOVER,
                BenchMsg.HEAD_AFTER_DETECTION,
                BenchMsg.HEAD_TERMS,
                BenchMsg.HEAD_RESTART,
                BenchMsg.HEAD_CLUSTER_RESTART,
                BenchMsg.HEAD_HEAP,
                BenchMsg.HEAD_DISK,
                BenchMsg.HEAD_THREADS,
                BenchMsg.HEAD_OPEN_FILES,
                BenchMsg.HEAD_RECORDING)
            .map(messages::get)
            .toList();
    Long openFiles = step.openFiles();
    List<String> row =
        List.of(
            Columns.padLeft(formatInteger(step.writes()), formatInteger(MAX_WRITES).length()),
            formatInteger(step.failoverMs()),
            formatInteger(step.afterDetectionMs()),
            formatInteger(step.terms()),
            formatInteger(step.restartMs()),
            formatInteger(step.clusterRestartMs()),
            formatMib(step.heapBytes()),
            formatMib(step.diskBytes()),
            formatInteger(step.threads()),
            openFiles == null ? messages.get(BenchMsg.NOT_KNOWN) : formatInteger(openFiles),
            formatMib(step.recordingBytes()));
    return Columns.formatTable(List.of(head, row));
  }

  private String formatInteger(Number number) {
    return messages.get(BenchMsg.WHOLE, number);
  }

  private String formatMib(long bytes) {
    return messages.get(BenchMsg.COUNT, bytes / BYTES_PER_MIB);
  }
}
