package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.atomix.RaftMessageClassifier;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.LinkFaultRule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plain sockets play n1 and n2. A post that fails after the streams have opened would leave a
 * connected peer inactive, and etcd would refuse every new member (etcd-io/etcd#14523).
 */
class PeerProxyTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final int READ_MS = 30_000;
  private static final String EMPTY_MESSAGE_CHUNK = "8\r\n" + "\0".repeat(8) + "\r\n";

  private final SerialExecutor timer = Environment.system().newExecutor("timer");
  private final ClusterNetwork network =
      new ClusterNetwork(Map.of(), timer, new RaftMessageClassifier(), () -> 0, 1_000, 1);
  private volatile Runnable onPost = () -> {};
  private EtcdPorts ports;
  private PeerProxy proxy;

  @BeforeEach
  void open(@TempDir Path data) throws IOException {
    ports = EtcdPorts.claim(data, false);
    MessageMonitor monitor =
        new MessageMonitor(
            network,
            node -> {
              onPost.run();
              return null;
            });
    proxy = new PeerProxy(ports, network, monitor, Optional::empty, node -> Optional.empty());
  }

  @AfterEach
  void close() {
    proxy.close();
    timer.shutdownNow();
  }

  @Test
  void postRefusedJustBeforePeerStartsClosesStream() throws IOException {
    try (ServerSocket listener = listenAsN2();
        Socket stream = callN2("GET /raft/stream/message/1 HTTP/1.1");
        Socket member = listener.accept()) {
      openStream(member, stream);
      network.refuseConnections(N2);
      onPost = () -> network.acceptConnections(N2);

      assertPostFails();
      assertThat(stream.getInputStream().readAllBytes()).isEmpty();
    }
  }

  @Test
  void streamStaysOpenWhileConnectionsAreRefused() throws IOException {
    try (ServerSocket listener = listenAsN2();
        Socket stream = callN2("GET /raft/stream/message/1 HTTP/1.1");
        Socket member = listener.accept()) {
      openStream(member, stream);
      network.refuseConnections(N2);

      assertPostFails();
      member.getOutputStream().write(EMPTY_MESSAGE_CHUNK.getBytes(StandardCharsets.US_ASCII));
      assertThat(stream.getInputStream().read()).isNotNegative();
    }
  }

  @Test
  void stalledPostSucceedsWhenItsLinkHeals() throws IOException {
    network.updateMatrix(matrix -> matrix.with("f1", Set.of(new Link(N1, N2))));
    onPost = () -> network.updateMatrix(matrix -> matrix.without("f1"));
    try (Socket post = callN2("POST /raft HTTP/1.1")) {
      assertThat(Http.Head.read(post.getInputStream()).subject()).isEqualTo("204");
    }
  }

  @Test
  @Tag("integration")
  void postFailsWhileItsLinkStaysCut() throws IOException {
    network.updateMatrix(matrix -> matrix.with("f1", Set.of(new Link(N1, N2))));
    assertPostFails();
  }

  @Test
  void appendIsRepeatedOnlyAfterItsLinkHasDeliveredSomething() throws IOException {
    delayLinkToN2();
    postAppend(7);
    postAppend(7);
    assertThat(network.inFlight().oldest()).hasSize(1);

    postAppend(8);
    assertThat(network.inFlight().oldest()).hasSize(2);

    assertThat(network.release(network.inFlight().oldest().getFirst().id())).isPresent();
    postAppend(8);
    assertThat(network.inFlight().oldest()).hasSize(2);
  }

  private void delayLinkToN2() {
    LinkEffect delay = LinkEffect.NONE.withDelay(READ_MS, 0, DelayShape.UNIFORM);
    LinkFaultRule rule = new LinkFaultRule("f1", Set.of(new Link(N1, N2)), Set.of(), delay, false);
    network.updateMatrix(matrix -> matrix.with(rule));
  }

  private void postAppend(int index) throws IOException {
    // The protobuf fields type, from, term, index and one empty entry.
    byte[] append = {0x08, RaftMessage.APPEND, 0x18, 1, 0x20, 2, 0x30, (byte) index, 0x3a, 0};
    try (Socket post = callN2("POST /raft HTTP/1.1", "Content-Length: " + append.length)) {
      post.getOutputStream().write(append);
      assertThat(Http.Head.read(post.getInputStream()).subject()).isEqualTo("204");
    }
  }

  private void assertPostFails() throws IOException {
    try (Socket post = callN2("POST /raft HTTP/1.1")) {
      assertThat(post.getInputStream().readAllBytes()).isEmpty();
    }
  }

  private ServerSocket listenAsN2() throws IOException {
    return new ServerSocket(ports.peerPort(N2), 1, InetAddress.ofLiteral(EtcdPorts.HOST));
  }

  private static void openStream(Socket member, Socket stream) throws IOException {
    Http.Head response = new Http.Head("HTTP/1.1 200 OK", List.of("Transfer-Encoding: chunked"));
    member.getOutputStream().write(response.toClosingBytes());
    assertThat(Http.Head.read(stream.getInputStream()).subject()).isEqualTo("200");
  }

  /** Sends a request of n1 to the proxy of n2. */
  private Socket callN2(String requestLine, String... headers) throws IOException {
    Socket socket = Http.connect(URI.create(ports.peerUrl(N2)).getPort());
    socket.setSoTimeout(READ_MS);
    List<String> all = new ArrayList<>(List.of(headers));
    all.add("X-PeerURLs: " + ports.peerUrl(N1));
    socket.getOutputStream().write(new Http.Head(requestLine, all).toClosingBytes());
    return socket;
  }
}
