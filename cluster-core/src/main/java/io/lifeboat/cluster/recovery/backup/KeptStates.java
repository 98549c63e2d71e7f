package io.lifeboat.cluster.recovery.backup;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.detection.replicas.MarkResult;
import io.lifeboat.cluster.detection.replicas.ReplicaTree;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * The states that a restore replaces when no replica can be trusted. They have the format of
 * backups, but a separate folder, so that none of them becomes the latest backup.
 *
 * @param corrupted the replicas whose memory counts as damaged until they restart
 */
record KeptStates(Path folder, List<NodeId> corrupted) {
  private static final String PREFIX = "before-restore-";

  /** Writes and verifies all states, or leaves nothing. */
  static KeptStates write(Path dataDirectory, MarkResult marked)
      throws IOException, InterruptedException, ExecutionException {
    Map<NodeId, ReplicaTree> replicas = marked.replicas();
    int number = 1;
    while (Files.exists(dataDirectory.resolve(PREFIX + number))) {
      number++;
    }
    Path folder = Files.createDirectory(dataDirectory.resolve(PREFIX + number));
    try {
      for (Map.Entry<NodeId, ReplicaTree> each : replicas.entrySet()) {
        Path own = folder.resolve(each.getKey().value());
        ReplicaTree tree = each.getValue();
        String name =
            new BackupWriter(own)
                .write(
                    tree.index(),
                    tree.root(),
                    marked.readAll(each.getKey()),
                    Environment.current().timeOfDay(),
                    false)
                .name();
        BackupFolder.verify(own.resolve(name));
      }
    } catch (IOException | InterruptedException | ExecutionException e) {
      DataDirectory.deleteRecursively(folder);
      throw e;
    }
    return new KeptStates(
        folder,
        replicas.entrySet().stream()
            .filter(each -> !each.getValue().hasIntactMemory())
            .map(Map.Entry::getKey)
            .sorted()
            .toList());
  }

  /** Adds to the result of the restore where the states are, and what is left to do. */
  Phrase appendTo(Phrase result) {
    Phrase kept = Explanation.DAMAGED_STATE_KEPT.of(result, String.valueOf(folder.getFileName()));
    return corrupted.isEmpty() ? kept : Explanation.RESTART_AFTER_RESTORE.of(kept, corrupted);
  }
}
