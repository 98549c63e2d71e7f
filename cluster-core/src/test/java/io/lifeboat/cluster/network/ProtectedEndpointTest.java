package io.lifeboat.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.security.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ProtectedEndpointTest {
  private static TlsProtection protection() {
    NodeId node = NodeId.of(1);
    Identity identity = Identity.issue("n1", Instant.EPOCH, Instant.now().plusSeconds(3_600));
    return new TlsProtection(
        node,
        new Credentials(identity, Map.of(identity.fingerprint(), node), 0),
        port -> node,
        refusal -> {});
  }

  /** Encoding a large request takes so long that the refusal arrives before it is written. */
  @Test
  void requestNamesRefusalThatOvertakesIt() throws Exception {
    TcpEndpoint plain = TcpEndpoint.open(Environment.system());
    TcpEndpoint guarded = TcpEndpoint.open(Environment.system());
    try {
      guarded.setProtection(protection());
      byte[] large = new byte[6_000_000];
      for (int attempt = 0; attempt < 30; attempt++) {
        // Forgets the last refusal, so that each attempt connects.
        plain.setProtection(null);
        assertThat(plain.request(guarded.address(), "echo", large, 60_000, Runnable::run))
            .failsWithin(Duration.ofSeconds(60))
            .withThrowableThat()
            .havingCause()
            .isInstanceOfSatisfying(
                RefusedException.class,
                refused -> assertThat(refused.reason()).isEqualTo(RefusalReason.NOT_TLS));
      }
    } finally {
      plain.close();
      guarded.close();
    }
  }

  @Test
  void messagesOfAnySizeArriveIntactAndInOrder() throws Exception {
    TcpEndpoint one = TcpEndpoint.open(Environment.system());
    TcpEndpoint other = TcpEndpoint.open(Environment.system());
    try {
      TlsProtection protection = protection();
      one.setProtection(protection);
      other.setProtection(protection);
      List<Integer> arrived = new CopyOnWriteArrayList<>();
      other.registerHandler(
          "echo",
          (from, bytes) -> {
            arrived.add(bytes.length);
            return CompletableFuture.completedFuture(bytes);
          });
      List<Integer> sizes = List.of(0, 1, 16_384, 6_000_000, 7, 70_000, 3);
      List<CompletableFuture<Boolean>> echoes = new ArrayList<>();
      for (int size : sizes) {
        byte[] sent = new byte[size];
        new Random(size).nextBytes(sent);
        echoes.add(
            one.request(other.address(), "echo", sent, 60_000, Runnable::run)
                .thenApply(back -> Arrays.equals(back, sent)));
      }
      assertThat(echoes).allMatch(CompletableFuture::join);
      assertThat(arrived).isEqualTo(sizes);
    } finally {
      one.close();
      other.close();
    }
  }
}
