package io.lifeboat.cluster.process;

import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A shell that sends signals, and cleans up when this process dies. A node exits when its input
 * closes, but a suspended one cannot notice that.
 */
final class Reaper {
  private static final Path SHELL = Path.of("/bin/sh");

  private static final String SCRIPT =
      """
      trap '' HUP INT TERM PIPE
      while read -r verb rest; do
        case $verb in
          PIDS) pids=$rest ;;
          STOP | CONT) kill -s "$verb" "$rest" ;;
          DONE) exit ;;
        esac
      done
      [ -z "$pids" ] || kill -s KILL $pids
      sleep 1
      [ -z "$1" ] || rm -rf -- "$1"
      """;

  private final ChildProcess shell;

  /**
   * Starts the shell. It deletes the directory if this process dies and the directory is temporary.
   */
  Reaper(DataDirectory data) throws IOException {
    shell =
        new ChildProcess(
            "reaper",
            List.of(
                SHELL.toString(),
                "-c",
                SCRIPT,
                "lifeboat-reaper",
                data.isKept() ? "" : data.root().toString()),
            line -> {});
  }

  static boolean isSupported() {
    return File.separatorChar == '/' && Files.isExecutable(SHELL);
  }

  /** Replaces the list, so that the PID of an exited process is never signalled. */
  void watch(Collection<ProcessHandle> processes) {
    shell
        .input()
        .send(
            processes.stream()
                .map(each -> Long.toString(each.pid()))
                .collect(Collectors.joining(" ", "PIDS ", "")));
  }

  void signal(ProcessHandle process, Machine.Signal signal) {
    shell.input().send(signal + " " + process.pid());
  }

  void close() {
    shell.input().send("DONE");
    shell.close(Duration.ofSeconds(5));
  }
}
