package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.recovery.backup.BackupDamagedException;
import io.lifeboat.cluster.recovery.backup.BackupFolder;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists and verifies backups without changing them. */
@Command(exitCodeList = {"0:${cli.exit-sound}", "1:${cli.exit-not-sound}"})
abstract class BackupCommand extends BaseCommand {
  /** Where a cluster keeps its backups, in its data directory. */
  private static final String BACKUPS = "backups";

  private final boolean verifies;

  @Parameters(paramLabel = "DIR", description = "${cli.parameter-backups}")
  private String directoryArgument = "";

  BackupCommand(CommandContext context, boolean verifies) {
    super(context);
    this.verifies = verifies;
  }

  /** Prints each backup's manifest. With {@code verifies}, also verifies every file's checksum. */
  @Override
  protected int run() throws UserErrorException {
    int damaged = 0;
    try {
      List<Path> backups = backups(directoryArgument);
      for (Path backup : backups) {
        damaged += printBackup(backup) ? 0 : 1;
      }
      if (verifies && backups.size() > 1) {
        terminal
            .out()
            .println(messages.get(CliMsg.BACKUP_TOTAL, backups.size() - damaged, backups.size()));
      }
    } catch (IOException e) {
      throw UserErrorException.cannotRead(directoryArgument, e);
    }
    return damaged == 0 ? ExitCode.HOLDS : ExitCode.BROKEN;
  }

  /** Describes the file's problem without naming the file. */
  static String describeDamage(BackupDamagedException e) {
    return String.valueOf(e.getMessage()).substring(e.file().length()).strip();
  }

  private boolean printBackup(Path backup) throws IOException {
    String name = String.valueOf(backup.getFileName());
    try {
      BackupInfo info = verifies ? BackupFolder.verify(backup) : BackupFolder.open(backup).info();
      terminal
          .out()
          .println(
              messages.get(
                  verifies ? CliMsg.BACKUP_SOUND : CliMsg.BACKUP_LISTED,
                  name,
                  info.keys(),
                  info.index(),
                  info.bytes(),
                  info.createdAt()));
      return true;
    } catch (BackupDamagedException e) {
      terminal
          .out()
          .println(messages.get(CliMsg.BACKUP_DAMAGED, name, e.file(), describeDamage(e)));
      return false;
    }
  }

  /**
   * The folder itself if it is a backup. Otherwise the backups in it, or those of a data directory.
   */
  static List<Path> backups(String requested) throws IOException, UserErrorException {
    Path directory = PathArgument.of(requested);
    if (!Files.isDirectory(directory)) {
      throw new UserErrorException(CliMsg.MISTAKE_DATA_NOT_A_DIRECTORY, requested);
    }
    directory = directory.toRealPath();
    if (BackupFolder.isBackup(directory)) {
      return List.of(directory);
    }
    Path folder =
        Files.isDirectory(directory.resolve(BACKUPS)) ? directory.resolve(BACKUPS) : directory;
    List<Path> backups = BackupFolder.list(folder).stream().map(folder::resolve).toList();
    if (backups.isEmpty()) {
      throw new UserErrorException(CliMsg.MISTAKE_NO_BACKUP, requested);
    }
    return backups;
  }
}
