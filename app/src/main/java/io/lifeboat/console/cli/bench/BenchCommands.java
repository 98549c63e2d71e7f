package io.lifeboat.console.cli.bench;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.diagnostics.bench.ConsoleCost;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CommandGroup;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.Range;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Defines {@code bench}, which measures the console's resource use. */
@Command(description = "${bench.about}")
public final class BenchCommands extends CommandGroup {
  private static final int DEFAULT_SECONDS = 5;
  private static final int MOST_SECONDS = 600;

  /** Covers the first half minute and the time to switch panels. */
  private static final int FIXED_SECONDS = 47;

  /** The cluster's page counts for three, and the overload for four; the other rows for one. */
  private static final int MEASURED = 18;

  public BenchCommands(CommandContext context) {
    super(context);
  }

  @Override
  protected List<BaseCommand> subcommands() {
    return List.of(new Idle(context), new AgeCommand(context));
  }

  @Command(
      name = "console",
      description = "${bench.console-about}",
      exitCodeList = {"0:${bench.exit-measured}", "3:${cli.exit-not-started}"},
      footer = "${bench.console-footer}")
  private static final class Idle extends BaseCommand {
    @Option(names = "--seconds", paramLabel = "SECONDS", description = "${bench.option-seconds}")
    @Range(min = 1, max = MOST_SECONDS)
    private int seconds = DEFAULT_SECONDS;

    @Option(names = "--json", arity = "0", description = "${cli.option-json}")
    private boolean json;

    Idle(CommandContext context) {
      super(context);
    }

    @Override
    protected List<Text> helpArguments() {
      return List.of(Text.of(BenchMsg.OPTION_SECONDS, MOST_SECONDS, DEFAULT_SECONDS));
    }

    @Override
    protected int run() {
      if (!json) {
        int about = FIXED_SECONDS + seconds * MEASURED;
        terminal.err().println(messages.get(BenchMsg.RUNNING, String.valueOf(about)));
      }
      var bench = new ConsoleOptions.Bench.Idle(Duration.ofSeconds(seconds), this::print);
      return open(
          new ConsoleOptions(
              bench,
              ClusterConfig.defaults(anySeed()).withWorkload(WorkloadSettings.SHOP),
              language,
              null));
    }

    private void print(ConsoleCost cost) {
      if (json) {
        terminal.out().println(JsonMappers.INDENTED.writeValueAsString(cost));
      } else {
        new CostTable(messages).lines(cost).forEach(terminal.out()::println);
      }
    }
  }
}
