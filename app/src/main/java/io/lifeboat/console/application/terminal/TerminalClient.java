package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TerminalMsg;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a request to the newest of this user's consoles. */
public final class TerminalClient {
  /** The variable with the process id of the only console that may answer. */
  public static final String CONSOLE_VARIABLE = "LIFEBOAT_CONSOLE";

  private static final Logger log = LoggerFactory.getLogger(TerminalClient.class);
  private static final Duration GREETING_LIMIT = Duration.ofSeconds(5);

  /** Longer than all waits of a console, so it passes only if the console is suspended. */
  private static final Duration REPLY_LIMIT =
      Duration.ofSeconds(ObservedCluster.OUTCOME_SECONDS + 40);

  private TerminalClient() {}

  /**
   * Empty if no console is open.
   *
   * @param data the user's data folder
   * @param engine the engine that the console must run, or null for any
   */
  public static Optional<TerminalReply> ask(
      Path data, @Nullable EngineKind engine, TerminalRequest request) throws IOException {
    return ask(data, engine, request, System.getenv());
  }

  static Optional<TerminalReply> ask(
      Path data,
      @Nullable EngineKind engine,
      TerminalRequest request,
      Map<String, String> variables)
      throws IOException {
    String process = variables.getOrDefault(CONSOLE_VARIABLE, "").strip();
    Messages messages = Messages.of(request.language());
    List<ConsoleAddress> consoles =
        ConsoleAddress.newestFirst(data).stream()
            .filter(each -> engine == null || each.engine().equals(EnumNames.kebabCase(engine)))
            .filter(each -> process.isEmpty() || process.equals(String.valueOf(each.process())))
            .toList();
    for (ConsoleAddress console : consoles) {
      Optional<TerminalReply> reply = askOne(console, request, messages);
      if (reply.isPresent()) {
        long open =
            1
                + consoles.stream()
                    .skip(consoles.indexOf(console) + 1L)
                    .filter(ConsoleAddress::hasProcess)
                    .count();
        return open == 1 || !process.isEmpty()
            ? reply
            : reply.map(it ->
                it.withNote(
                    messages.get(TerminalMsg.SEVERAL, open, console.engine(), console.process())));
      }
    }
    return Optional.empty();
  }

  private static Optional<TerminalReply> askOne(
      ConsoleAddress console, TerminalRequest request, Messages messages) {
    TerminalMsg failure = TerminalMsg.NOT_RESPONDING;
    try (SocketChannel socket =
        WordChannel.within(
                GREETING_LIMIT, () -> Optional.ofNullable(SocketFile.connect(console.file())))
            .orElse(null)) {
      if (socket == null) {
        return Optional.empty();
      }
      WordChannel channel = new WordChannel(socket);
      // A suspended console would carry out a waiting request whenever it is resumed.
      WordChannel.within(GREETING_LIMIT, () -> channel.receive(List::size));
      failure = TerminalMsg.NO_REPLY;
      return Optional.of(
          WordChannel.within(
              REPLY_LIMIT,
              () -> {
                channel.send(request.encode());
                return channel.receive(TerminalReply::decode);
              }));
    } catch (IOException e) {
      log.trace("{} has not answered", console.file(), e);
      return Optional.of(
          TerminalReply.of(
              TerminalReply.Result.NOT_KNOWN, messages.get(failure, console.process())));
    }
  }
}
