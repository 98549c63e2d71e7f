package io.lifeboat.console.cli.shell;

import io.lifeboat.cluster.process.ChildProcess;
import io.lifeboat.cluster.process.LineQueue;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a shell with its jobs and deletes its folder, also when this process is killed. */
final class ShellReaper {
  private static final Logger log = LoggerFactory.getLogger(ShellReaper.class);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /**
   * It acts when its input closes. On Linux, a variable identifies the jobs that have lost their
   * parent. A daemon such as tmux has left the session, and is spared. If this process was killed,
   * the shell gets no SIGHUP, because it would take the terminal from the outer shell as it exits.
   */
  private static final String SCRIPT =
      """
      exec 2>/dev/null
      trap '' HUP INT QUIT TERM TSTP PIPE
      folder=$1 shell= gently=
      while read -r verb rest; do
        case $verb in
          SHELL) shell=$rest ;;
          CLOSE) gently=yes ;;
        esac
      done
      tree() {
        for pid; do echo "$pid"; tree $(pgrep -P "$pid"); done
      }
      read_session() {
        read -r stat <"$1/stat" && set -- ${stat##*) } && session=$4
      }
      marked() {
        read_session /proc/$$ || return
        own=$session
        for each in /proc/[0-9]*; do
          read_session "$each" && [ "$session" = "$own" ] &&
            tr '\\0' '\\n' <"$each/environ" | grep -qxF "LIFEBOAT_SHELL=$folder" && echo "${each#/proc/}"
        done
      }
      pids=$(tree $shell; marked)
      if [ -n "$pids" ]; then
        if [ -n "$gently" ]; then
          kill -s HUP $pids
          kill -s CONT $pids
          sleep 1
        fi
        kill -s KILL $pids
        kill -s KILL $(marked)
      fi
      rm -rf -- "$folder"
      """;

  private final Path folder;
  private final @Nullable ChildProcess script;
  private @Nullable Process shell;

  ShellReaper(Path folder) throws IOException {
    this.folder = folder;
    script =
        UserShell.IS_POSIX
            ? new ChildProcess(
                "shell-reaper",
                List.of(UserShell.SH, "-c", SCRIPT, "lifeboat-reaper", folder.toString()),
                _ -> {})
            : null;
  }

  Process start(ProcessBuilder builder) throws IOException {
    builder.environment().put("LIFEBOAT_SHELL", folder.toString());
    Process started = builder.start();
    shell = started;
    if (script != null) {
      LineQueue input = script.input();
      input.send("SHELL " + started.pid());
      // Another process may get the id of one that has exited.
      started.onExit().thenRun(() -> input.send("SHELL"));
    }
    return started;
  }

  void close() {
    if (script != null) {
      script.input().send("CLOSE");
      script.input().close();
      // An interrupt must not cut the cleanup short.
      script
          .onExit()
          .thenRun(() -> {})
          .completeOnTimeout(null, LIMIT.toSeconds(), TimeUnit.SECONDS)
          .join();
      return;
    }
    if (shell != null) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
    try {
      DataDirectory.deleteRecursively(folder);
    } catch (IOException e) {
      log.warn("{} could not be removed", folder, e);
    }
  }
}
