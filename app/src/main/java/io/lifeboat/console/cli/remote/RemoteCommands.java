package io.lifeboat.console.cli.remote;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.process.Agent;
import io.lifeboat.cluster.scenario.HostsFile;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.training.join.ExerciseSocket;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.application.training.join.Relay;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code agent}, {@code relay} and {@code join}. */
public final class RemoteCommands {
  private RemoteCommands() {}

  @Command(description = "${deployment.agent-about}")
  public static final class AgentCommand extends BaseCommand {
    public AgentCommand(CommandContext context) {
      super(context);
    }

    @Override
    protected boolean ignores(String option) {
      return true;
    }

    @Override
    protected int run() {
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
  }

  @Command(description = "${deployment.relay-about}")
  public static final class RelayCommand extends BaseCommand {
    public RelayCommand(CommandContext context) {
      super(context);
    }

    @Override
    protected boolean ignores(String option) {
      return true;
    }

    @Override
    protected int run() throws UserErrorException {
      if (!Relay.run(ExerciseSocket.pathIn(UserDirectories.ofCurrentUser().data()))) {
        throw new UserErrorException(DeploymentMsg.NO_EXERCISE);
      }
      return ExitCode.HOLDS;
    }
  }

  @Command(description = "${classroom.join-command}")
  public static final class Join extends BaseCommand {
    @Parameters(paramLabel = "LINE|HOST", description = "${classroom.parameter-join}")
    private String requested = "";

    @Option(names = "--lifeboat", paramLabel = "PATH", description = "${deployment.option-program}")
    private String program = "lifeboat";

    @Mixin private final EngineOptions.Programs programs = new EngineOptions.Programs();

    @Option(names = "--theme", paramLabel = "THEME", description = "${cli.option-theme}")
    private @Nullable ThemeChoice theme;

    @Option(names = "--name", paramLabel = "NAME", description = "${classroom.option-name}")
    private @Nullable String name;

    public Join(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      programs.apply();
      if (JoinLine.isIntended(requested)) {
        JoinLine line =
            JoinLine.parse(requested).orElseThrow(() -> new UserErrorException(ClassMsg.BAD_LINE));
        return open(new ConsoleOptions.JoinClass(line), anySeed());
      }
      String host = requested.strip();
      List<String> relay = new ArrayList<>(HostsFile.ssh(host, program, "relay"));
      // A window must not keep showing a cluster that it has lost contact with.
      relay.addAll(1, List.of("-o", "ServerAliveInterval=3"));
      return open(new ConsoleOptions.JoinExercise(new JoinedExercise.Target(host, relay)), 0);
    }

    private int open(ConsoleOptions.Start start, long seed) {
      return open(new ConsoleOptions(start, ClusterConfig.defaults(seed), language, theme, name));
    }
  }
}
