package io.lifeboat.cluster.engine;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Starts programs so that none outlives this process. */
public interface ProgramLauncher {
  /** A program that was started. */
  interface Running {
    long pid();

    /** Asks it to end. */
    void terminate();

    void kill();

    /** Whether this system can suspend a process. */
    boolean canSuspend();

    void setSuspended(boolean suspended);

    /** Completes with the exit code, after its last line of output. */
    CompletableFuture<Integer> onExit();
  }

  /**
   * Starts the program.
   *
   * @param output receives each line of both its output streams, on one thread
   */
  Running launch(String name, ProcessBuilder program, Consumer<String> output) throws IOException;
}
