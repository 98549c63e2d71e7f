package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.security.TlsEngines;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A trainee's connection whose every message the test writes. */
final class ScriptedSeat implements AutoCloseable {
  private static final TlsEngines TLS = new TlsEngines(ClassChannel.newIdentity());

  final ClassChannel channel;

  ScriptedSeat(JoinLine line) throws IOException {
    channel =
        new ClassChannel(new Socket(line.host(), line.port()), TLS, true, Duration.ofMinutes(1));
  }

  /** Connects and takes a seat. */
  static ScriptedSeat of(JoinLine line, String ticket, String name) throws IOException {
    ScriptedSeat seat = new ScriptedSeat(line);
    assertThat(seat.ask(new ClassMessage.Hello(ClassMessage.VERSION, line.secret(), ticket, name)))
        .isInstanceOf(ClassMessage.Welcome.class);
    return seat;
  }

  ClassMessage ask(ClassMessage message) throws IOException {
    channel.send(message);
    return channel.receive(ClassChannel.MAX_BYTES);
  }

  ClassMessage report(@Nullable TraineeProgress progress) throws IOException {
    return ask(new ClassMessage.Report(0, Stream.ofNullable(progress).toList(), null, true));
  }

  /** Returns how much the instructor has of this recording. */
  long upload(String run, long offset, byte[] bytes) throws IOException {
    ClassMessage.Chunk chunk =
        new ClassMessage.Chunk(run, 1, offset, Base64.getEncoder().encodeToString(bytes));
    return ((ClassMessage.Orders) ask(new ClassMessage.Report(1, List.of(), chunk, false)))
        .storedBytes();
  }

  @Override
  public void close() {
    channel.close();
  }
}
