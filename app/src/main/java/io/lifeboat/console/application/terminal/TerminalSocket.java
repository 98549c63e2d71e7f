package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TerminalMsg;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a terminal reach a console, through a socket file that only this account can open. A
 * connection carries a greeting, one request and its reply.
 */
public final class TerminalSocket implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TerminalSocket.class);
  private static final int MAX_CALLERS = 64;
  private static final Duration REQUEST_LIMIT = Duration.ofSeconds(30);

  private final SocketFile server;

  TerminalSocket(Path data, String engine, Function<TerminalRequest, TerminalReply> handler)
      throws IOException {
    for (ConsoleAddress other : ConsoleAddress.newestFirst(data)) {
      // A connection to a suspended console could block.
      if (!other.hasProcess()) {
        SocketFile.deleteIfAbandoned(other.file());
      }
    }
    server = new SocketFile(ConsoleAddress.next(data, engine));
    server.serve("terminal-socket", MAX_CALLERS, socket -> serve(new WordChannel(socket), handler));
  }

  /** Refuses every request, which would otherwise reach an older console. */
  public static TerminalSocket ofJoinedExercise(Path data) throws IOException {
    return new TerminalSocket(
        data,
        "join",
        request ->
            TerminalReply.of(
                TerminalReply.Result.REFUSED,
                Messages.of(request.language()).get(TerminalMsg.JOINED)));
  }

  /** Answers every request with an empty JSON object, for the training of a start cache. */
  public static TerminalSocket stub(Path data, EngineKind engine) throws IOException {
    return new TerminalSocket(data, EnumNames.kebabCase(engine), _ -> TerminalReply.done("{}"));
  }

  private static void serve(WordChannel channel, Function<TerminalRequest, TerminalReply> handler) {
    try {
      channel.send(List.of());
      TerminalRequest request =
          WordChannel.within(REQUEST_LIMIT, () -> channel.receive(TerminalRequest::decode));
      channel.send(handler.apply(request).encode());
    } catch (IOException e) {
      log.debug("A terminal has not been answered: {}", e.toString());
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
