package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.recovery.BackupDamagedException;
import io.lifeboat.cluster.recovery.BackupFolder;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.ShellWord;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ParseResult;

/**
 * Verifies a backup and restores it into a new cluster. Starts the cluster in an empty directory
 * without load, restores through its log, and stops it gracefully.
 */
final class RestoreCommand {
  static final String DATA = "--data";
  static final String NODES = "--nodes";
  private static final int MAX_NODES = 9;
  private static final long START_LIMIT_S = 60;
  private static final long RESTORE_LIMIT_S = 3_600;

  private static final Logger log = LoggerFactory.getLogger(RestoreCommand.class);

  private final Function<ClusterConfig, ? extends Cluster> clusters;
  private final Terminal terminal;
  private final Messages messages;

  RestoreCommand(
      Function<ClusterConfig, ? extends Cluster> clusters, Terminal terminal, Messages messages) {
    this.clusters = clusters;
    this.terminal = terminal;
    this.messages = messages;
  }

  int run(ParseResult parsed, long seed) throws UserMistakeException {
    String asked = parsed.matchedPositionalValue(0, "");
    String data = Grammar.text(parsed, DATA);
    if (data == null) {
      throw new UserMistakeException(CliMsg.MISTAKE_MISSING, DATA + " DIR");
    }
    int nodes = Grammar.number(parsed, NODES, 1, MAX_NODES, ClusterConfig.DEFAULT_SIZE);
    Path backup = GivenPath.of(asked);
    if (!Files.isDirectory(backup)) {
      throw new UserMistakeException(CliMsg.MISTAKE_DATA_NOT_A_DIRECTORY, asked);
    }
    Path directory = GivenPath.of(data).toAbsolutePath().normalize();
    try {
      demandEmpty(directory, data);
      backup = backup.toRealPath();
      BackupInfo info = BackupFolder.verify(backup);
      ClusterConfig config =
          ClusterConfig.defaults(seed)
              .withSize(nodes)
              .withDataDirectory(directory)
              .withTolerance(
                  ToleranceLevel.MEDIUM) // the console's default, which the directory keeps
              .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));
      return restored(backup, config, info, data);
    } catch (BackupDamagedException e) {
      terminal
          .err()
          .println(messages.get(CliMsg.RESTORE_REFUSED, asked, e.file(), BackupCommand.what(e)));
      return ExitCode.BROKEN;
    } catch (IOException e) {
      throw BackupCommand.unreadable(asked, e);
    }
  }

  private static void demandEmpty(Path directory, String data)
      throws IOException, UserMistakeException {
    if (Files.notExists(directory)) {
      return;
    }
    if (!Files.isDirectory(directory)) {
      throw new UserMistakeException(CliMsg.MISTAKE_DATA_NOT_A_DIRECTORY, data);
    }
    try (Stream<Path> held = Files.list(directory)) {
      if (held.findAny().isPresent()) {
        throw new UserMistakeException(CliMsg.MISTAKE_NOT_EMPTY, data);
      }
    }
  }

  private int restored(Path backup, ClusterConfig config, BackupInfo info, String data) {
    try (Cluster cluster = clusters.apply(config)) {
      CompletableFuture<Void> ready = new CompletableFuture<>();
      cluster.subscribe(
          record -> {
            if (record.fact() instanceof Fact.LeaderReady) {
              ready.complete(null);
            }
          });
      cluster.start().toCompletableFuture().get(START_LIMIT_S, TimeUnit.SECONDS);
      ready.get(START_LIMIT_S, TimeUnit.SECONDS);
      Outcome outcome =
          cluster
              .submit(new OperatorCommand.RestoreBackup(backup.toString()))
              .outcome()
              .toCompletableFuture()
              .get(RESTORE_LIMIT_S, TimeUnit.SECONDS);
      return told(outcome, info, data, config.size());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return notKnown(data, Text.of(CliMsg.RESTORE_INTERRUPTED));
    } catch (TimeoutException e) {
      log.debug("Not restored in time", e);
      return notKnown(data, Text.of(CliMsg.RESTORE_TOO_SLOW));
    } catch (ExecutionException e) {
      log.debug("Not restored", e);
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return notKnown(data, cause.getMessage() == null ? cause.toString() : cause.getMessage());
    }
  }

  private int told(Outcome outcome, BackupInfo info, String data, int nodes) {
    return switch (outcome) {
      case Outcome.Ok ok -> {
        terminal
            .out()
            .println(
                messages.get(
                    CliMsg.RESTORED,
                    info.name(),
                    info.keys(),
                    info.index(),
                    nodes,
                    ShellWord.of(data.toString())));
        yield ExitCode.HOLDS;
      }
      case Outcome.Fail fail -> {
        terminal.err().println(messages.get(CliMsg.RESTORE_FAILED, data, fail.detail()));
        yield ExitCode.BROKEN;
      }
      case Outcome.Info unknown -> notKnown(data, unknown.detail());
    };
  }

  private int notKnown(String data, Object why) {
    terminal.err().println(messages.get(CliMsg.RESTORE_NOT_KNOWN, data, why));
    return ExitCode.NOT_KNOWN;
  }
}
