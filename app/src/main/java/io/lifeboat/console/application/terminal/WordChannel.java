package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.process.LineChannel;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends each list of words as one line. A JSON mapper would slow the start of every command. */
final class WordChannel {
  private static final int MAX_BYTES = 2 * 1024 * 1024;

  private final LineChannel lines;

  WordChannel(SocketChannel socket) {
    lines = LineChannel.of(socket);
  }

  void send(List<String> words) throws IOException {
    lines.send(
        words.stream()
            .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
            .collect(Collectors.joining(" ")));
  }

  <T> T receive(Function<List<String>, T> parser) throws IOException {
    try {
      return parser.apply(
          Stream.of(lines.receive(MAX_BYTES).split(" ", -1))
              .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
              .toList());
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("a malformed line", e);
    }
  }

  /** Gives up after the limit. The interrupt then closes the socket on which the call blocks. */
  static <T> T within(Duration limit, Callable<T> call) throws IOException {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.ofPlatform().daemon().name("terminal-call").start(task);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(e);
    } finally {
      task.cancel(true);
    }
  }
}
