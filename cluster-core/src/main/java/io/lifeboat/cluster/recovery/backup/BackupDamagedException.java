package io.lifeboat.cluster.recovery.backup;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when a backup was changed. The message names the file and the problem. */
public final class BackupDamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String file;

  BackupDamagedException(String file, String what) {
    this(file, what, null);
  }

  BackupDamagedException(String file, String what, @Nullable Throwable cause) {
    super(file + " " + what, cause);
    this.file = file;
  }

  /** The name of the file in the backup's folder. */
  public String file() {
    return file;
  }
}
