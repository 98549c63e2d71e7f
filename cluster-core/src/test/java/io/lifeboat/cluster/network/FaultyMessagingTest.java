package io.lifeboat.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class FaultyMessagingTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final String TYPE = "greeting";
  private static final long LIMIT_MS = 20_000;

  private final SerialExecutor timer = Environment.system().newExecutor("timer");
  private TcpEndpoints tcp;
  private ClusterNetwork network;
  private FaultyMessaging one;
  private FaultyMessaging two;

  @BeforeEach
  void open() throws IOException {
    tcp = TcpEndpoints.open(Environment.system(), List.of(N1, N2));
    network =
        new ClusterNetwork(
            tcp.addresses(),
            timer,
            new EverythingIsRaft(),
            () -> System.nanoTime() / 1_000,
            LIMIT_MS,
            1);
    network.acceptConnections(N1);
    network.acceptConnections(N2);
    one = new FaultyMessaging(N1, network, tcp.get(N1));
    two = new FaultyMessaging(N2, network, tcp.get(N2));
  }

  private static final class EverythingIsRaft implements MessageClassifier {
    @Override
    public Classification classify(String type, byte[] payload) {
      return new Classification(MessageKind.APPEND, 1L);
    }

    @Override
    public boolean isRaft(String type) {
      return true;
    }
  }

  @AfterEach
  void close() {
    timer.shutdownNow();
    assertThat(tcp.close()).isNotNull();
  }

  private CompletableFuture<byte[]> ask(long timeoutMs) {
    return one.sendAndReceive(
        tcp.get(N2).address(), TYPE, new byte[] {1}, true, Duration.ofMillis(timeoutMs));
  }

  private LinkFaultRule.Impact deedsOf(String fault) {
    return network.matrix().rule(fault).orElseThrow().impact();
  }

  @Test
  void transportErrorPropagatesImmediatelyAndIsNotAttributedToCut() {
    network.updateMatrix(matrix -> matrix.with("f1", Set.of(new Link(N2, N1))));

    // nobody has registered for it there
    assertThatThrownBy(() -> ask(LIMIT_MS).get(LIMIT_MS / 2, TimeUnit.MILLISECONDS))
        .isInstanceOf(ExecutionException.class)
        .hasMessageContaining("NoRemoteHandler");
    assertThat(deedsOf("f1").hasAny()).isFalse();
  }

  @Test
  void cutDropsAndCountsResponse() {
    network.updateMatrix(matrix -> matrix.with("f1", Set.of(new Link(N2, N1))));
    two.registerHandler(TYPE, (sender, asked) -> CompletableFuture.completedFuture(asked));

    CompletableFuture<byte[]> answer = ask(LIMIT_MS);
    await().until(() -> deedsOf("f1").lost() == 1);
    assertThat(answer).isNotDone();
  }

  @Test
  void deliversMessageOverHealthyLink() throws Exception {
    network.updateMatrix(matrix -> matrix.with("f1", LinkShapes.between(Set.of(N1), Set.of(N2))));
    network.updateMatrix(matrix -> matrix.without("f1"));
    two.registerHandler(TYPE, (sender, asked) -> CompletableFuture.completedFuture(asked));

    assertThat(ask(LIMIT_MS).get(LIMIT_MS, TimeUnit.MILLISECONDS)).containsExactly(1);
  }
}
