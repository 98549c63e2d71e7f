package io.lifeboat.console.application.recording;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The locks of recordings for tests in other packages, and in another process. */
public final class RecordingLocks {
  private RecordingLocks() {}

  public static boolean isInUse(Path recording) {
    return RecordingLock.isInUse(recording.getParent(), recording);
  }

  /** Holds a recording's lock, or else the folder's, and then creates the file "locked". */
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    try (var _ =
        arguments.length > 1
            ? new Recordings(folder).lock(folder.resolve(arguments[1]))
            : RecordingLock.tryCleanup(folder).orElseThrow()) {
      Files.createFile(folder.resolve("locked"));
      System.in.read();
    }
  }
}
