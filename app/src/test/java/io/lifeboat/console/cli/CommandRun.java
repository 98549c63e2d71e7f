package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.cli.common.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;

/** A command line that ran in English on real clusters, with all that it printed. */
public record CommandRun(List<String> arguments, int code, String output) {
  public static CommandRun of(String... arguments) {
    StringWriter out = new StringWriter();
    PrintWriter printer = new PrintWriter(out, true);
    int code =
        new LifeboatCommand(
                options -> 7,
                EmbeddedCluster::new,
                RunLimits.DEFAULT,
                new Terminal(printer, printer))
            .execute(Stream.concat(Stream.of("--lang", "en"), Stream.of(arguments)).toList());
    return new CommandRun(List.of(arguments), code, out.toString());
  }

  /** What a command prints; it must succeed. */
  static String outputOf(String... arguments) {
    CommandRun run = of(arguments);
    assertThat(run.code()).as(run.output()).isZero();
    return run.output();
  }
}
