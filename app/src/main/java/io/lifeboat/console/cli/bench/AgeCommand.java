package io.lifeboat.console.cli.bench;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.console.application.diagnostics.bench.AgeStep;
import io.lifeboat.console.application.diagnostics.bench.Ageing;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.AlgorithmOption;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.Columns;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.JsonOutput;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Defines {@code bench age}, which shows whether a console gets slower or larger with age. */
final class AgeCommand {
  private static final String WRITES = "--writes";
  private static final String RATE = "--rate";
  private static final int DEFAULT_WRITES = 1_000_000;
  private static final int LEAST_WRITES = 1_000;
  private static final int MOST_WRITES = 9_000_000;
  private static final int DEFAULT_RATE = 2_000;
  private static final int LEAST_RATE = 50;
  private static final int MOST_RATE = 5_000;
  private static final int SECONDS_TO_MEASURE = 15;
  private static final double BYTES_PER_MIB = 1 << 20;

  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;
  private final ToIntFunction<ConsoleOptions> opener;

  AgeCommand(
      Grammar grammar, Terminal terminal, Messages messages, ToIntFunction<ConsoleOptions> opener) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
    this.opener = opener;
  }

  CommandSpec spec() {
    CommandSpec command = grammar.command("age", BenchMsg.AGE_ABOUT, this::measure);
    grammar.value(
        command,
        WRITES,
        "COUNT",
        BenchMsg.OPTION_WRITES,
        String.valueOf(LEAST_WRITES),
        String.valueOf(MOST_WRITES),
        String.valueOf(DEFAULT_WRITES));
    grammar.value(
        command,
        RATE,
        "COUNT",
        BenchMsg.OPTION_RATE,
        String.valueOf(LEAST_RATE),
        String.valueOf(MOST_RATE),
        String.valueOf(DEFAULT_RATE));
    AlgorithmOption.addTo(command, grammar);
    grammar.flag(command, Grammar.JSON, CliMsg.OPTION_JSON);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, BenchMsg.EXIT_MEASURED),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, BenchMsg.EXIT_INCOMPLETE),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, BenchMsg.AGE_FOOTER);
    return command;
  }

  private int measure(ParseResult parsed) throws UserMistakeException {
    Ageing.Plan plan =
        new Ageing.Plan(
            Grammar.number(parsed, WRITES, LEAST_WRITES, MOST_WRITES, DEFAULT_WRITES),
            Grammar.number(parsed, RATE, LEAST_RATE, MOST_RATE, DEFAULT_RATE));
    ClusterConfig config =
        ClusterConfig.defaults(Grammar.anySeed())
            .withAlgorithm(AlgorithmOption.of(parsed, Algorithm.RAFT));
    boolean json = Grammar.isSet(parsed, Grammar.JSON);
    long seconds = plan.writes() / plan.rate() + (Ageing.STEPS + 1L) * SECONDS_TO_MEASURE;
    terminal
        .err()
        .println(
            messages.get(
                BenchMsg.AGE_RUNNING, Math.ceilDiv(seconds, 60), String.valueOf(config.seed())));

    List<AgeStep> steps = new CopyOnWriteArrayList<>();
    ConsoleOptions.Bench bench =
        new ConsoleOptions.Bench.Age(
            plan,
            step -> {
              if (!json) {
                lines(step).stream().skip(steps.isEmpty() ? 0 : 1).forEach(terminal.out()::println);
              }
              steps.add(step);
            });
    int code =
        opener.applyAsInt(
            new ConsoleOptions(config, Grammar.language(parsed), null).withBench(bench));
    if (json) {
      terminal.out().println(JsonOutput.of(steps));
    }
    if (code == ExitCode.HOLDS && steps.size() <= Ageing.STEPS) {
      terminal.err().println(messages.get(BenchMsg.AGE_INCOMPLETE));
      return ExitCode.NOT_KNOWN;
    }
    return code;
  }

  /** The head of the table and one row. The head is wider than any figure, so all rows align. */
  private List<String> lines(AgeStep step) {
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
            Columns.right(whole(step.writes()), whole(MOST_WRITES).length()),
            whole(step.failoverMs()),
            whole(step.afterDetectionMs()),
            whole(step.terms()),
            whole(step.restartMs()),
            whole(step.clusterRestartMs()),
            mib(step.heapBytes()),
            mib(step.diskBytes()),
            whole(step.threads()),
            openFiles == null ? messages.get(BenchMsg.NOT_KNOWN) : whole(openFiles),
            mib(step.recordingBytes()));
    return Columns.table(List.of(head, row));
  }

  private String whole(Number number) {
    return messages.get(BenchMsg.WHOLE, number);
  }

  private String mib(long bytes) {
    return messages.get(BenchMsg.COUNT, bytes / BYTES_PER_MIB);
  }
}
