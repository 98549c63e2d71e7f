package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.InterruptHandler;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the console's cluster without a window. */
@Command(
    description = "${http.serve-about}",
    exitCodeList = {"3:${cli.exit-not-started}", "130:${http.exit-stopped}"})
final class ServeCommand extends BaseCommand {
  @Mixin private final ClusterOptions options = new ClusterOptions(anySeed());

  ServeCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected List<Text> helpArguments() {
    return ClusterOptions.helpArguments();
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    ClusterConfig config = options.prepare(terminal.err(), messages);
    try (HttpGateway http = Objects.requireNonNullElseGet(options.openHttp(), HttpGateway::new)) {
      http.setLanguage(messages.language());
      ConsoleOptions.Serve serve =
          new ConsoleOptions.Serve(
              options.isRecorded(),
              http,
              line -> terminal.out().println(messages.format(line)),
              problem -> UserErrorPrinter.print(terminal, messages.format(problem)));
      return InterruptHandler.runInterruptibly(
          () -> open(new ConsoleOptions(serve, config, language, null, options.operator())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }
}
