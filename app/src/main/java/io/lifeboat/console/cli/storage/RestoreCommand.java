package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.recovery.backup.BackupDamagedException;
import io.lifeboat.cluster.recovery.backup.BackupFolder;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.Range;
import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.WriteProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Verifies a backup and restores it into a new cluster. Starts the cluster in an empty directory
 * without load, restores through its log, and stops it gracefully.
 */
@Command(
    description = "${cli.restore-about}",
    exitCodeList = {
      "0:${cli.exit-restored}",
      "1:${cli.exit-not-restored}",
      "3:${cli.exit-restore-not-known}"
    },
    footer = "${cli.restore-footer}")
public final class RestoreCommand extends BaseCommand {
  private static final String DATA = "--data";
  private static final long START_LIMIT_S = 60;
  private static final long RESTORE_LIMIT_S = 3_600;

  private static final Logger log = LoggerFactory.getLogger(RestoreCommand.class);

  @Parameters(paramLabel = "BACKUP", description = "${cli.parameter-restore}")
  private String backupArgument = "";

  @Option(names = DATA, paramLabel = "DIR", description = "${cli.option-restore-data}")
  private @Nullable String data;

  @Option(names = "--nodes", paramLabel = "N", description = "${cli.option-nodes}")
  @Range(min = 1, max = ClusterConfig.MAX_SIZE)
  private int nodes = ClusterConfig.DEFAULT_SIZE;

  public RestoreCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected List<Text> helpArguments() {
    return List.of(Text.of(CliMsg.OPTION_NODES, ClusterConfig.DEFAULT_SIZE));
  }

  @Override
  protected int run() throws UserErrorException {
    Path backup = requireBackup();
    if (data == null) {
      throw new UserErrorException(CliMsg.MISTAKE_MISSING, DATA + " DIR");
    }
    Path directory = WriteProbe.requireFolder(data).toAbsolutePath().normalize();
    try {
      requireEmpty(directory, data);
      BackupInfo info = BackupFolder.verify(backup);
      ClusterConfig config =
          ClusterConfig.defaults(anySeed())
              .withSize(nodes)
              .withDataDirectory(directory)
              .withFlushOnCommit(true)
              .withTolerance(
                  ToleranceLevel.MEDIUM) // the console's default, which the directory keeps
              .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));
      return restore(backup, config, info, data);
    } catch (BackupDamagedException e) {
      terminal
          .err()
          .println(
              messages.get(
                  CliMsg.RESTORE_REFUSED,
                  backupArgument,
                  e.file(),
                  BackupCommand.describeDamage(e)));
      return ExitCode.BROKEN;
    } catch (IOException e) {
      throw UserErrorException.cannotRead(backupArgument, e);
    }
  }

  /** For a folder with backups in it, the error names them: the choice is the user's. */
  private Path requireBackup() throws UserErrorException {
    try {
      List<Path> found = BackupCommand.backups(backupArgument);
      Path newest = found.getLast();
      if (Files.isSameFile(newest, PathArgument.of(backupArgument))) {
        return newest;
      }
      String command =
          "lifeboat restore %s --data %s"
              .formatted(
                  ShellQuoter.quote(newest.toString()),
                  data == null ? "DIR" : ShellQuoter.quote(data));
      // A text is never abbreviated, so the command can be pasted.
      throw new UserErrorException(
          CliMsg.MISTAKE_BACKUPS_INSIDE,
          backupArgument,
          found.stream().map(each -> String.valueOf(each.getFileName())).toList(),
          Text.of(DeploymentMsg.PLAIN, command));
    } catch (IOException e) {
      throw UserErrorException.cannotRead(backupArgument, e);
    }
  }

  private static void requireEmpty(Path directory, String data)
      throws IOException, UserErrorException {
    if (Files.notExists(directory)) {
      return;
    }
    try (Stream<Path> held = Files.list(directory)) {
      if (held.findAny().isPresent()) {
        throw new UserErrorException(CliMsg.MISTAKE_NOT_EMPTY, data);
      }
    }
  }

  private int restore(Path backup, ClusterConfig config, BackupInfo info, String data) {
    try (Cluster cluster = context.clusters().apply(config)) {
      CompletableFuture<Void> ready = new CompletableFuture<>();
      cluster.subscribe(record -> {
        if (record.fact() instanceof Fact.LeaderReady) {
          ready.complete(null);
        }
      });
      cluster.start().toCompletableFuture().get(START_LIMIT_S, TimeUnit.SECONDS);
      ready.get(START_LIMIT_S, TimeUnit.SECONDS);
      Outcome outcome =
          cluster
              .submit(new OperatorCommand.RestoreBackup(backup.toString(), null))
              .outcome()
              .toCompletableFuture()
              .get(RESTORE_LIMIT_S, TimeUnit.SECONDS);
      return reportOutcome(outcome, info, data, config.size());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return reportUnknownOutcome(data, Text.of(CliMsg.RESTORE_INTERRUPTED));
    } catch (TimeoutException e) {
      log.debug("Not restored in time", e);
      return reportUnknownOutcome(data, Text.of(CliMsg.RESTORE_TOO_SLOW));
    } catch (ExecutionException e) {
      log.debug("Not restored", e);
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return reportUnknownOutcome(
          data, cause.getMessage() == null ? cause.toString() : cause.getMessage());
    }
  }

  private int reportOutcome(Outcome outcome, BackupInfo info, String data, int nodes) {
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
                    ShellQuoter.quote(data.toString())));
        yield ExitCode.HOLDS;
      }
      case Outcome.Fail fail -> {
        terminal
            .err()
            .println(messages.get(CliMsg.RESTORE_FAILED, data, Phrases.toText(fail.explanation())));
        yield ExitCode.BROKEN;
      }
      case Outcome.Info unknown ->
          reportUnknownOutcome(data, Phrases.toText(unknown.explanation()));
    };
  }

  private int reportUnknownOutcome(String data, Object reason) {
    terminal.err().println(messages.get(CliMsg.RESTORE_NOT_KNOWN, data, reason));
    return ExitCode.NOT_KNOWN;
  }
}
