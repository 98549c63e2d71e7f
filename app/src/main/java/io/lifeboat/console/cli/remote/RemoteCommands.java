package io.lifeboat.console.cli.remote;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.process.Agent;
import io.lifeboat.cluster.scenario.HostsFile;
import io.lifeboat.console.application.settings.Places;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.application.training.join.ExerciseSocket;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.application.training.join.Relay;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleTheme;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The commands {@code agent}, {@code relay} and {@code join}. */
public record RemoteCommands(Grammar grammar, ToIntFunction<ConsoleOptions> opener) {
  private static final String PROGRAM = "--lifeboat";

  public CommandSpec agent() {
    CommandSpec command = grammar.command("agent", SurroundingsMsg.AGENT_ABOUT, parsed -> serve());
    grammar.common(command);
    return command;
  }

  private static int serve() {
    try {
      Agent.main(new String[0]);
      return ExitCode.HOLDS;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }

  public CommandSpec relay() {
    CommandSpec command =
        grammar.command(
            "relay",
            SurroundingsMsg.RELAY_ABOUT,
            parsed -> {
              if (!Relay.run(ExerciseSocket.in(Places.ofThisUser().data()))) {
                throw new UserMistakeException(SurroundingsMsg.NO_EXERCISE);
              }
              return ExitCode.HOLDS;
            });
    grammar.common(command);
    return command;
  }

  public CommandSpec join() {
    CommandSpec command = grammar.command("join", SurroundingsMsg.JOIN_ABOUT, this::open);
    grammar.parameter(command, "HOST", SurroundingsMsg.PARAMETER_HOST);
    grammar.value(command, PROGRAM, "PATH", SurroundingsMsg.OPTION_PROGRAM);
    grammar.value(command, ConsoleTheme.OPTION, "THEME", CliMsg.OPTION_THEME);
    grammar.common(command);
    return command;
  }

  private int open(ParseResult parsed) throws UserMistakeException {
    String host = parsed.matchedPositionalValue(0, "").strip();
    List<String> relay =
        new ArrayList<>(
            HostsFile.ssh(host, parsed.matchedOptionValue(PROGRAM, "lifeboat"), "relay"));
    // A window must not keep showing a cluster that it has lost contact with.
    relay.addAll(1, List.of("-o", "ServerAliveInterval=3"));
    return opener.applyAsInt(
        new ConsoleOptions(
                ClusterConfig.defaults(0), Grammar.language(parsed), ConsoleTheme.asked(parsed))
            .joining(new JoinedExercise.Target(host, relay)));
  }
}
