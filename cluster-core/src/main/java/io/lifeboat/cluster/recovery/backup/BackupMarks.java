package io.lifeboat.cluster.recovery.backup;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes for later runs, as small files in a backup's folder. A restore does not need them. */
record BackupMarks(Path backup) {
  private static final Logger LOG = LoggerFactory.getLogger(BackupMarks.class);
  private static final String BEFORE_RESTORE = "before-restore";
  private static final String SHARED_INDEX = "shared-index";
  private static final int MAX_BYTES = 32;

  boolean isBeforeRestore() {
    return Files.exists(backup.resolve(BEFORE_RESTORE));
  }

  void markBeforeRestore() {
    write(BEFORE_RESTORE, "");
  }

  /** The lowest index after which a later quorum recovery gave up the log. */
  Optional<Long> sharedIndex() {
    Path file = backup.resolve(SHARED_INDEX);
    try {
      return Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES
          ? Optional.ofNullable(Longs.tryParse(Files.readString(file).strip()))
          : Optional.empty();
    } catch (IOException e) {
      LOG.warn("{} cannot be read: {}", file, e.toString());
      return Optional.empty();
    }
  }

  void markSharedUpTo(long index) {
    if (index < sharedIndex().orElse(Long.MAX_VALUE)) {
      write(SHARED_INDEX, Long.toString(index));
    }
  }

  private void write(String name, String text) {
    try {
      Files.writeString(backup.resolve(name), text);
    } catch (IOException e) {
      LOG.warn("{} cannot be written in {}: {}", name, backup, e.toString());
    }
  }
}
