package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A child process that communicates in lines of text. */
public final class ChildProcess {
  private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);
  private static final int MAX_ERROR_CHARS = 300;
  private final Process process;
  private final LineQueue input;
  private final CompletableFuture<Exit> exit = new CompletableFuture<>();
  private volatile String lastError = "";

  /**
   * How a process ended.
   *
   * @param lastError the last line of its standard error that is not part of a stack trace
   */
  public record Exit(int code, String lastError) {
    private static final int OUT_OF_MEMORY = 3;
    private static final int NOT_FOUND = 127;
    private static final int SIGNALS = 128;

    /** Describes why a node's process ended. */
    Phrase describeNodeExit() {
      if (code == OUT_OF_MEMORY) {
        return Explanation.EXIT_OUT_OF_MEMORY.of();
      }
      return code > SIGNALS
          ? Explanation.EXIT_BY_SIGNAL.of(code - SIGNALS)
          : Explanation.EXIT_WITH_CODE.of(code, lastError);
    }

    /** Describes why ssh failed to start Lifeboat on a host. */
    public Phrase describeSshFailure(String host) {
      return code == NOT_FOUND
          ? Explanation.HOST_WITHOUT_LIFEBOAT.of(host)
          : Explanation.HOST_NOT_REACHED.of(host, lastError);
    }
  }

  /**
   * Starts a program. Only its lines of JSON are passed on, because login scripts may print other
   * text, also without a final newline.
   */
  public ChildProcess(String name, List<String> command, Consumer<String> output)
      throws IOException {
    process = new ProcessBuilder(command).start();
    input = new LineQueue(name, process.getOutputStream());
    CompletableFuture<?> errors =
        read(name + "-log", process.getErrorStream(), line -> logErrorLine(name, line));
    CompletableFuture<?> lines =
        read(
            name + "-in",
            process.getInputStream(),
            line -> {
              int json = line.indexOf("{\"");
              if (json >= 0) {
                output.accept(line.substring(json));
              }
            });
    // A shared ssh connection can keep standard error open.
    lines
        .thenCompose(read -> process.onExit())
        .thenCompose(ended -> errors.completeOnTimeout(null, 1, TimeUnit.SECONDS))
        .thenRun(() -> {
          input.close();
          exit.complete(new Exit(process.exitValue(), lastError));
        });
  }

  private static CompletableFuture<?> read(
      String thread, InputStream stream, Consumer<String> lines) {
    return CompletableFuture.runAsync(
        () -> LineChannel.read(stream, lines),
        task -> Thread.ofPlatform().daemon().name(thread).start(task));
  }

  private void logErrorLine(String name, String line) {
    LOG.info("{}: {}", name, line);
    if (!line.isBlank() && !line.startsWith("\t")) {
      lastError = line.substring(0, Math.min(line.length(), MAX_ERROR_CHARS)).strip();
    }
  }

  public LineQueue input() {
    return input;
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  /** Completes after its last line. */
  public CompletableFuture<Exit> onExit() {
    return exit;
  }

  /** Closes its input, and kills it if it does not exit within this time. */
  public void close(Duration timeout) {
    input.close();
    try {
      if (!process.waitFor(timeout)) {
        handle().destroyForcibly();
      }
    } catch (InterruptedException e) {
      handle().destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
