package io.lifeboat.cluster.recovery.backup;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and lists the backups in a cluster's data directory. */
record BackupCatalog(ClusterContext context, Path folder) {
  private static final Logger LOG = LoggerFactory.getLogger(BackupCatalog.class);

  /** A backup with a damaged manifest is listed too, since it can be the latest. */
  void publishList() {
    List<BackupInfo> backups = new ArrayList<>();
    List<String> beforeRestore = new ArrayList<>();
    Map<String, Long> sharedIndices = new HashMap<>();
    for (String name : names()) {
      backups.add(describe(name));
      if (marksOf(name).isBeforeRestore()) {
        beforeRestore.add(name);
      }
      marksOf(name).sharedIndex().ifPresent(index -> sharedIndices.put(name, index));
    }
    context.publish(new Fact.BackupsListed(backups, beforeRestore, sharedIndices), null);
  }

  private BackupInfo describe(String name) {
    try {
      return BackupFolder.open(folder.resolve(name)).info();
    } catch (IOException unreadable) {
      return new BackupInfo(name, 0, 0, 0, "");
    }
  }

  /** Lists and verifies what earlier runs have left, the newest first. */
  void publishEarlierBackups() {
    List<String> names = names();
    if (!names.isEmpty()) {
      publishList();
    }
    for (String name : names.reversed()) {
      try {
        BackupFolder.verify(folder.resolve(name));
      } catch (IOException e) {
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        context.publish(new Fact.BackupChecked(name, Outcomes.reasonOf(e).toString()), null);
      }
    }
  }

  BackupMarks marksOf(String name) {
    return new BackupMarks(folder.resolve(name));
  }

  void onLogAbandoned(long keptIndex) {
    names().stream()
        .filter(name -> describe(name).index() > keptIndex)
        .forEach(name -> marksOf(name).markSharedUpTo(keptIndex));
  }

  /**
   * Finds a backup: one of this cluster's by its name, the newest with {@link
   * OperatorCommand#LATEST_BACKUP}, or any other by the path of its folder.
   */
  Optional<Path> find(String name) {
    if (name.equals(OperatorCommand.LATEST_BACKUP)) {
      List<String> names = names();
      return names.isEmpty() ? Optional.empty() : Optional.of(folder.resolve(names.getLast()));
    }
    try {
      Path path = BackupFolder.isBackupName(name) ? folder.resolve(name) : Path.of(name);
      return Optional.of(path.normalize())
          .filter(Path::isAbsolute)
          .filter(found -> found.getFileName() != null && Files.isDirectory(found));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  CompletableFuture<Outcome> rejectUnknownBackup(String name) {
    publishList(); // a listed backup may have been moved away
    List<String> names = names();
    return names.isEmpty()
        ? Outcomes.fail(FailReason.BAD_ARGUMENT, Explanation.NO_BACKUP, name)
        : Outcomes.fail(FailReason.BAD_ARGUMENT, Explanation.NO_SUCH_BACKUP, name, names);
  }

  private List<String> names() {
    try {
      return BackupFolder.list(folder);
    } catch (IOException e) {
      LOG.warn("The backups in {} cannot be listed", folder, e);
      return List.of();
    }
  }
}
