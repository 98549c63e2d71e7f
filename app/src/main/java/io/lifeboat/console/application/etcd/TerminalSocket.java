package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.console.application.engine.EngineAdapter;
import io.lifeboat.console.application.files.OwnerOnly;
import io.lifeboat.console.application.state.ConsoleState;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lets {@code lifeboat env} and {@code lifeboat member} reach a console's etcd cluster, through a
 * socket file that only this account can open. Of several clusters, the newest one answers. A
 * connection carries one request and its answer.
 */
public final class TerminalSocket implements EngineAdapter.Terminal {
  private static final Logger log = LoggerFactory.getLogger(TerminalSocket.class);
  private static final JsonMapper MAPPER = FactJson.with();
  private static final int MOST_BYTES = 64 * 1024;
  private static final int MOST_CALLERS = 16;
  private static final long LIMIT_SECONDS = 120;

  private final Path file;
  private final ServerSocketChannel server;
  private final Cluster cluster;
  private final Supplier<ConsoleState> latest;
  private final Semaphore callers = new Semaphore(MOST_CALLERS);

  /**
   * @param command null to ask only for the environment
   */
  record Request(@Nullable Command command) {}

  /**
   * The console's answer to a request.
   *
   * @param environment null while the cluster has not reported it
   * @param outcome null without a command
   */
  public record Answer(@Nullable EtcdEnvironment environment, @Nullable Outcome outcome) {}

  /**
   * @param data the user's data folder
   */
  public TerminalSocket(Path data, Cluster cluster, Supplier<ConsoleState> latest)
      throws IOException {
    this.cluster = cluster;
    this.latest = latest;
    Path folder = Files.createDirectories(folderIn(data));
    OwnerOnly.restrict(folder);
    for (Path old : newestFirst(data)) {
      try (SocketChannel other = connect(old)) {
        if (other == null) {
          Files.deleteIfExists(old);
        }
      }
    }
    file = folder.resolve(Long.toString(System.currentTimeMillis(), Character.MAX_RADIX));
    server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(file));
    Thread.ofPlatform().daemon().name("terminal-socket").start(this::accept);
  }

  private static Path folderIn(Path data) {
    return data.resolve("etcd");
  }

  private static List<Path> newestFirst(Path data) throws IOException {
    try (Stream<Path> files =
        Files.isDirectory(folderIn(data)) ? Files.list(folderIn(data)) : Stream.empty()) {
      return files
          .filter(each -> !Files.isRegularFile(each) && !Files.isDirectory(each))
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }

  private static @Nullable SocketChannel connect(Path file) {
    try {
      return SocketChannel.open(UnixDomainSocketAddress.of(file));
    } catch (IOException e) {
      log.trace("No console listens at {}", file, e);
      return null;
    }
  }

  /** Asks the newest etcd cluster of this user's consoles; empty if there is none. */
  public static Optional<Answer> ask(Path data, @Nullable Command command) throws IOException {
    for (Path file : newestFirst(data)) {
      try (SocketChannel channel = connect(file)) {
        if (channel != null) {
          write(channel, new Request(command));
          return Optional.of(read(channel, Answer.class));
        }
      }
    }
    return Optional.empty();
  }

  private static void write(SocketChannel channel, Object message) throws IOException {
    Channels.newOutputStream(channel).write(MAPPER.writeValueAsBytes(message));
    channel.shutdownOutput();
  }

  private static <T> T read(SocketChannel channel, Class<T> type) throws IOException {
    try {
      return MAPPER.readValue(Channels.newInputStream(channel).readNBytes(MOST_BYTES), type);
    } catch (JacksonException e) {
      throw new ExplainedIOException(Explanation.NO_ANSWER.of(), e);
    }
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel channel = server.accept();
        if (callers.tryAcquire()) {
          Thread.ofVirtual().name("terminal-request").start(() -> serve(channel));
        } else {
          channel.close();
        }
      }
    } catch (IOException e) {
      log.debug("The terminal's socket is closed: {}", e.toString());
    }
  }

  private void serve(SocketChannel channel) {
    try (channel) {
      Command command = read(channel, Request.class).command();
      Outcome outcome = command == null ? null : submit(command);
      write(channel, new Answer(EtcdEnvironment.of(latest.get()).orElse(null), outcome));
    } catch (IOException e) {
      log.debug("A terminal has not been answered: {}", e.toString());
    } finally {
      callers.release();
    }
  }

  private Outcome submit(Command command) {
    if (!(command instanceof OperatorCommand.StartWithFlags
        || command instanceof OperatorCommand.StopNode
        || command instanceof NemesisCommand.KillNode)) {
      return new Outcome.Fail(FailReason.NOT_ALLOWED, Explanation.NEEDS_INSTRUCTOR.of());
    }
    return cluster
        .submit(command)
        .outcome()
        .toCompletableFuture()
        .copy()
        .completeOnTimeout(
            new Outcome.Info(Explanation.NO_ANSWER_IN_SECONDS.of(LIMIT_SECONDS)),
            LIMIT_SECONDS,
            TimeUnit.SECONDS)
        .join();
  }

  @Override
  public void close() {
    try {
      server.close();
      Files.deleteIfExists(file);
    } catch (IOException e) {
      log.warn("{} was not removed", file, e);
    }
  }
}
