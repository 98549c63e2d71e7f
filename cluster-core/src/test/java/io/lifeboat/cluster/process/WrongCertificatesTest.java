package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.messaging.MessagingException;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.network.Binding;
import io.lifeboat.cluster.network.NetworkMap;
import io.lifeboat.cluster.network.RefusedException;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.network.TlsProtection;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.security.Identity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node in a real process, and this process as its peer with wrong certificates and keys. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class WrongCertificatesTest {
  private static final Logger LOG = LoggerFactory.getLogger(WrongCertificatesTest.class);
  private static final NodeId NODE = NodeId.of(1);
  private static final NodeId PEER = NodeId.of(2);
  private static final Identity OF_NODE = valid(-1, 1);
  private static final Identity OF_PEER = valid(-1, 1);
  private static final Identity OF_THIRD = valid(-1, 1);
  private static final Identity UNKNOWN = valid(-1, 1);
  private static final Identity OLD = valid(-2, -1);
  private static final Identity EARLY = valid(1, 2);
  private final BlockingQueue<FromNode> fromNode = new LinkedBlockingQueue<>();
  private ChildProcess node;
  private int port;

  private static Identity valid(int fromHours, int untilHours) {
    return Identity.issue(
        "n",
        Instant.now().plusSeconds(3_600L * fromHours),
        Instant.now().plusSeconds(3_600L * untilHours));
  }

  record Case(
      String name,
      Identity ofNode,
      @Nullable Identity ofPeer,
      long nodeAhead,
      NodeId by,
      RefusalReason reason) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Case> cases() {
    return Stream.of(
        new Case("unknown caller", OF_NODE, UNKNOWN, 0, NODE, RefusalReason.UNKNOWN_KEY),
        new Case("expired caller", OF_NODE, OLD, 0, NODE, RefusalReason.EXPIRED),
        new Case("caller from the future", OF_NODE, EARLY, 0, NODE, RefusalReason.NOT_YET_VALID),
        new Case(
            "caller with the key of n3", OF_NODE, OF_THIRD, 0, NODE, RefusalReason.WRONG_OWNER),
        new Case(
            "caller with the node's key", OF_NODE, OF_NODE, 0, NODE, RefusalReason.WRONG_OWNER),
        new Case(
            "copied certificate",
            OF_NODE,
            new Identity(UNKNOWN.key(), OF_PEER.certificate()),
            0,
            NODE,
            RefusalReason.HANDSHAKE_FAILED),
        new Case("no TLS", OF_NODE, null, 0, NODE, RefusalReason.NOT_TLS),
        new Case("clock ahead", OF_NODE, OF_PEER, 7_200, NODE, RefusalReason.EXPIRED),
        new Case("clock behind", OF_NODE, OF_PEER, -7_200, NODE, RefusalReason.NOT_YET_VALID),
        new Case("unknown node", UNKNOWN, OF_PEER, 0, PEER, RefusalReason.UNKNOWN_KEY),
        new Case("expired node", OLD, OF_PEER, 0, PEER, RefusalReason.EXPIRED),
        new Case("node from the future", EARLY, OF_PEER, 0, PEER, RefusalReason.NOT_YET_VALID),
        new Case("node with the key of n3", OF_THIRD, OF_PEER, 0, PEER, RefusalReason.WRONG_OWNER));
  }

  @BeforeAll
  void startTheNodeWhichAcceptsTheRightKey(@TempDir Path root) throws Exception {
    node =
        new ChildProcess(
            "n1",
            JavaCommand.of(NodeMain.class, "n1", 160 << 20),
            line -> fromNode.add(LineJson.read(line, FromNode.class)));
    send(
        new ToNode.Open(
            NODE,
            NodeSettings.of(Driven.three().withAlgorithm(Algorithm.PAXOS)),
            root.toString(),
            Binding.LOOPBACK,
            Binding.LOOPBACK.host(),
            System.nanoTime(),
            false,
            false,
            null,
            null,
            new NetworkMap(Set.of(), Set.of(), Set.of(), Set.of()),
            new Credentials(OF_NODE, Map.of(), 0)));
    port = ((FromNode.Opened) fromNode.take()).port();
    TcpEndpoints plain = TcpEndpoints.open(Environment.system(), PEER, Binding.LOOPBACK);
    try {
      assertThat(request(plain))
          .as("before any further message")
          .isInstanceOf(RefusedException.class);
      assertThat(fromNode.take()).isInstanceOf(FromNode.Observed.class);
    } finally {
      plain.close().join();
    }
    assertThat(call(new Case("right", OF_NODE, OF_PEER, 0, NODE, RefusalReason.EXPIRED)))
        .isInstanceOf(MessagingException.NoRemoteHandler.class);
  }

  @AfterAll
  void stop() {
    node.close(Duration.ofSeconds(10));
  }

  private void send(ToNode message) {
    node.input().send(LineJson.write(message));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void bothEndsReportRejectionReason(Case wrong) throws Exception {
    assertThat(call(wrong))
        .isInstanceOfSatisfying(
            RefusedException.class,
            refused -> assertThat(refused.reason()).isEqualTo(wrong.reason()));
    Fact.ConnectionRefused atNode =
        (Fact.ConnectionRefused) ((FromNode.Observed) fromNode.take()).fact().fact();
    assertThat(atNode.by()).isEqualTo(wrong.by());
    assertThat(atNode.reason()).isEqualTo(wrong.reason());
  }

  private Throwable call(Case with) throws Exception {
    NodeId suspect = with.by().equals(NODE) ? PEER : NODE;
    Map<String, NodeId> book =
        Map.of(
            OF_NODE.fingerprint(),
            NODE,
            OF_PEER.fingerprint(),
            PEER,
            OF_THIRD.fingerprint(),
            NodeId.of(3),
            OLD.fingerprint(),
            suspect,
            EARLY.fingerprint(),
            suspect);
    TcpEndpoints peer = TcpEndpoints.open(Environment.system(), PEER, Binding.LOOPBACK);
    try {
      peer.setProtection(
          PEER,
          with.ofPeer() == null
              ? null
              : new TlsProtection(
                  PEER, new Credentials(with.ofPeer(), book, 0), any -> NODE, refusal -> {}));
      send(
          new ToNode.Network(
              new NetworkMap(
                  Set.of(
                      new NetworkMap.Entry(PEER, Binding.LOOPBACK.host(), peer.port(PEER), false)),
                  Set.of(),
                  Set.of(),
                  Set.of())));
      send(new ToNode.Protect(new Credentials(with.ofNode(), book, with.nodeAhead())));
      send(new ToNode.Ask(1, new NodeRequest.Ping()));
      assertThat(fromNode.take()).isInstanceOf(FromNode.Answer.class);
      long start = System.nanoTime();
      Throwable error = request(peer);
      LOG.warn("{}: answered after {} ms", with, (System.nanoTime() - start) / 1_000_000);
      return error;
    } finally {
      peer.close().join();
    }
  }

  private Throwable request(TcpEndpoints peer) throws Exception {
    return peer.get(PEER)
        .request(
            Address.from(Binding.LOOPBACK.host(), port),
            "none",
            new byte[0],
            Driven.PATIENCE.toMillis(),
            Runnable::run)
        .handle((answer, failure) -> failure)
        .get();
  }
}
