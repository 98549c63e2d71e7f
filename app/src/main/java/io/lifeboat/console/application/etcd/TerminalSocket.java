package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.process.LineChannel;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.console.application.engine.EngineAdapter;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.state.ConsoleState;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
  private static final int MAX_BYTES = 64 * 1024;
  private static final int MAX_CALLERS = 16;
  private static final long LIMIT_SECONDS = 120;

  private final SocketFile server;
  private final Cluster cluster;
  private final Supplier<ConsoleState> latest;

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
    for (Path old : newestFirst(data)) {
      SocketFile.deleteIfAbandoned(old);
    }
    String name = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
    server = new SocketFile(folderIn(data).resolve(name));
    server.serve("terminal-socket", MAX_CALLERS, socket -> serve(LineChannel.of(socket)));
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

  /** Asks the newest etcd cluster of this user's consoles; empty if there is none. */
  public static Optional<Answer> ask(Path data, @Nullable Command command) throws IOException {
    for (Path file : newestFirst(data)) {
      try (SocketChannel socket = SocketFile.connect(file)) {
        if (socket != null) {
          LineChannel channel = LineChannel.of(socket);
          channel.send(MAPPER.writeValueAsString(new Request(command)));
          socket.shutdownOutput();
          return Optional.of(read(channel, Answer.class));
        }
      }
    }
    return Optional.empty();
  }

  private static <T> T read(LineChannel channel, Class<T> type) throws IOException {
    try {
      return MAPPER.readValue(channel.receive(MAX_BYTES), type);
    } catch (EOFException | ProtocolException | JacksonException e) {
      throw new ExplainedIOException(Explanation.NO_ANSWER.of(), e);
    }
  }

  private void serve(LineChannel channel) {
    try {
      Command command = read(channel, Request.class).command();
      Outcome outcome = command == null ? null : submit(command);
      Answer answer = new Answer(EtcdEnvironment.of(latest.get()).orElse(null), outcome);
      channel.send(MAPPER.writeValueAsString(answer));
    } catch (IOException e) {
      log.debug("A terminal has not been answered: {}", e.toString());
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
    server.close();
  }
}
