package io.lifeboat.cluster.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.atomix.cluster.messaging.MessagingException;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.environment.Environment;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class TcpEndpointTest {
  private static final Duration PATIENCE = Duration.ofSeconds(50);
  private static final String TYPE = "append";

  private TcpEndpoint one;
  private TcpEndpoint two;

  @BeforeEach
  void open() throws IOException {
    one = TcpEndpoint.open(Environment.system());
    two = TcpEndpoint.open(Environment.system());
  }

  @AfterEach
  void close() {
    one.close().join();
    two.close().join();
  }

  private CompletableFuture<byte[]> ask(byte[] what) {
    return one.request(two.address(), TYPE, what, PATIENCE.toMillis(), Runnable::run);
  }

  private static byte[] result(CompletableFuture<byte[]> answer) throws Exception {
    return answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private void echo(TcpEndpoint at) {
    at.registerHandler(TYPE, (from, asked) -> CompletableFuture.completedFuture(asked));
  }

  @Test
  void handlerReceivesSenderAndReturnsResponse() throws Exception {
    two.registerHandler(
        TYPE,
        (from, asked) ->
            CompletableFuture.completedFuture(
                (new String(asked, UTF_8) + " from " + from.equals(one.address()))
                    .getBytes(UTF_8)));

    assertThat(result(ask("vote".getBytes(UTF_8)))).asString(UTF_8).isEqualTo("vote from true");
  }

  @Test
  void messagesFromOneThreadArriveInOrder() throws Exception {
    List<Integer> arrived = new CopyOnWriteArrayList<>();
    two.registerHandler(
        TYPE,
        (from, asked) -> {
          arrived.add(Byte.toUnsignedInt(asked[0]));
          return CompletableFuture.completedFuture(asked);
        });

    List<CompletableFuture<byte[]>> answers = new ArrayList<>();
    IntStream.range(0, 200).forEach(number -> answers.add(ask(new byte[] {(byte) number})));
    for (CompletableFuture<byte[]> answer : answers) {
      result(answer);
    }

    assertThat(arrived).isEqualTo(IntStream.range(0, 200).boxed().toList());
  }

  /** Far more than the system takes at once: the rest is sent when the other side has read. */
  @Test
  void deliversInterleavedLargeAndSmallMessagesBothWays() throws Exception {
    echo(one);
    echo(two);
    byte[] snapshot = new byte[12_000_000];
    new Random(7).nextBytes(snapshot);

    var large = ask(snapshot);
    var small = ask(new byte[] {1});
    var back = two.request(one.address(), TYPE, snapshot, PATIENCE.toMillis(), Runnable::run);

    assertThat(Arrays.equals(result(large), snapshot)).isTrue();
    assertThat(result(small)).containsExactly(1);
    assertThat(Arrays.equals(result(back), snapshot)).isTrue();
  }

  @Test
  void unansweredRequestTimesOut() {
    two.registerHandler(TYPE, (from, asked) -> new CompletableFuture<>());

    assertFails(
        one.request(two.address(), TYPE, new byte[0], 30, Runnable::run), TimeoutException.class);
  }

  @Test
  void reportsMissingAndFailingHandlers() {
    assertFails(ask(new byte[0]), MessagingException.NoRemoteHandler.class);

    two.registerHandler(
        TYPE,
        (from, asked) -> {
          throw new IllegalStateException("broken");
        });
    assertFails(ask(new byte[0]), MessagingException.RemoteHandlerFailure.class);
  }

  @Test
  void requestFailsWhenRemoteEndpointCloses() {
    two.registerHandler(TYPE, (from, asked) -> new CompletableFuture<>());
    CompletableFuture<byte[]> open = ask(new byte[0]);

    two.close().join();

    assertFails(open, ConnectException.class);
    assertFails(ask(new byte[0]), ConnectException.class);
  }

  @Test
  void disconnectsForeignClientWithoutAffectingPeers() throws Exception {
    echo(two);
    Address port = two.address();
    try (Socket stranger = new Socket(port.host(), port.port())) {
      stranger.getOutputStream().write(new byte[64]);
      stranger.setSoTimeout((int) PATIENCE.toMillis());
      assertThat(readsEnd(stranger)).isTrue();
    }

    assertThat(result(ask(new byte[] {7}))).containsExactly(7);
  }

  private static boolean readsEnd(Socket socket) {
    try {
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return e instanceof java.net.SocketException;
    }
  }

  /** Waking a thread for each request was what the engine's own service spent its time on. */
  @Test
  void typicalTimeoutDoesNotWakeWatchdogThread() {
    PendingRequests pending = new PendingRequests(Environment.system());
    assertThat(pending.add(1, call(), 1_000)).isFalse();
    assertThat(pending.add(2, call(), 1_000)).isFalse();

    assertThat(pending.add(3, call(), 1)).as("it would wait too long").isTrue();
  }

  private PendingRequests.Call call() {
    return new PendingRequests.Call(new CompletableFuture<>(), Runnable::run, null);
  }

  private static void assertFails(
      CompletableFuture<byte[]> answer, Class<? extends Exception> why) {
    assertThatThrownBy(() -> result(answer))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(why);
  }

  @Test
  void blockedEndpointRefusesNewConnectionsAndLosesNothing() throws Exception {
    CompletableFuture<Void> blocked = new CompletableFuture<>();
    CompletableFuture<byte[]> released = new CompletableFuture<>();
    one.registerHandler(
        TYPE,
        (from, asked) -> {
          blocked.complete(null);
          return CompletableFuture.completedFuture(released.join());
        });
    var _ = two.request(one.address(), TYPE, new byte[0], PATIENCE.toMillis(), Runnable::run);
    blocked.join();
    echo(two);
    List<ServerSocket> peers = new ArrayList<>();
    List<CompletableFuture<byte[]>> answers = new ArrayList<>();
    try {
      // Any number of messages to one peer take one place.
      IntStream.range(0, 1_000).forEach(number -> answers.add(ask(new byte[] {1})));
      CompletableFuture<Void> sent;
      do {
        peers.add(new ServerSocket(0, 1, InetAddress.getByName(one.address().host())));
        Address peer = Address.from(one.address().host(), peers.getLast().getLocalPort());
        sent = one.sendAsync(peer, TYPE, new byte[0]);
      } while (!sent.isCompletedExceptionally() && peers.size() <= TcpEndpoint.MAX_SCHEDULED);

      assertThat(peers).hasSize(TcpEndpoint.MAX_SCHEDULED);
      assertThat(sent.exceptionNow()).hasMessageContaining("does not keep up");
    } finally {
      released.complete(new byte[0]);
      for (ServerSocket peer : peers) {
        peer.close();
      }
    }
    for (CompletableFuture<byte[]> answer : answers) {
      assertThat(result(answer)).containsExactly(1);
    }
  }
}
