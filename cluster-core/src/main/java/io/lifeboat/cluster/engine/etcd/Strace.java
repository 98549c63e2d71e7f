package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The program strace, which can delay the system calls of a running process.
 *
 * @param needsConsent whether a process can be traced only if it has agreed to that, as on Ubuntu
 */
record Strace(String program, boolean needsConsent, Optional<Explanation> unavailableReason) {
  private static final Logger LOG = LoggerFactory.getLogger(Strace.class);
  private static final long ANSWER_SECONDS = 5;

  private static final class Holder {
    static final Strace INSTALLED =
        find(System.getProperty("os.name"), EtcdProgram.searchFolders());
  }

  /** The first call tries it on a small process. */
  static Strace installed() {
    return Holder.INSTALLED;
  }

  static Strace find(String system, List<String> folders) {
    if (!system.startsWith("Linux")) {
      return unavailable(Explanation.ETCD_NEEDS_LINUX);
    }
    Optional<Path> path = EtcdProgram.search("strace", folders);
    if (path.isEmpty()) {
      return unavailable(Explanation.ETCD_NO_STRACE);
    }
    return Stream.of(false, true)
        .map(consent -> new Strace(path.get().toString(), consent, Optional.empty()))
        .filter(Strace::canAttach)
        .findFirst()
        .orElse(unavailable(Explanation.ETCD_CANNOT_TRACE));
  }

  private static Strace unavailable(Explanation reason) {
    return new Strace("strace", false, Optional.of(reason));
  }

  /**
   * Changes the command so that its process can be traced later. With -D, strace calls
   * PR_SET_PTRACER in the process that becomes the program. It detaches at the shell's exec, so the
   * program runs untraced, with the same process id.
   */
  ProcessBuilder traceable(ProcessBuilder command) {
    if (needsConsent) {
      command
          .command()
          .addAll(
              0,
              List.of(
                  program,
                  "-Dqq",
                  "-bexecve",
                  "-o/dev/null",
                  "/bin/sh",
                  "-c",
                  "exec \"$@\"",
                  "sh"));
    }
    return command;
  }

  /** It prints a line for each delayed call, which ends with its seconds in angle brackets. */
  ProcessBuilder delayFlushes(long pid, int delayMs) {
    return new ProcessBuilder(
        program,
        "-fT",
        "-p" + pid,
        "-esignal=none",
        "-etrace=fdatasync",
        "-einject=fdatasync:delay_enter=" + delayMs * 1_000L);
  }

  boolean canAttach() {
    List<Process> started = new ArrayList<>();
    try {
      return firstLine(
                  traceable(new ProcessBuilder("/bin/sh", "-c", "echo ready; read line")), started)
              .equals("ready")
          && firstLine(delayFlushes(started.getFirst().pid(), 1), started).endsWith(" attached");
    } catch (IOException e) {
      LOG.debug("strace cannot be used", e);
      return false;
    } finally {
      started.forEach(Process::destroyForcibly);
    }
  }

  private static String firstLine(ProcessBuilder command, List<Process> started)
      throws IOException {
    Process process = command.redirectErrorStream(true).start();
    started.add(process);
    CompletableFuture.delayedExecutor(ANSWER_SECONDS, TimeUnit.SECONDS)
        .execute(process::destroyForcibly);
    return Objects.requireNonNullElse(process.inputReader(StandardCharsets.UTF_8).readLine(), "");
  }
}
