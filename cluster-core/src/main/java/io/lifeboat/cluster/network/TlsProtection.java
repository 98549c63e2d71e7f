package io.lifeboat.cluster.network;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.security.Credentials;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * How an endpoint protects its connections.
 *
 * @param ownerOfPort the member that listens on a port, or null
 * @param refusals receives the refusals by this endpoint and by its peers, on a network thread
 */
public record TlsProtection(
    NodeId self,
    Credentials credentials,
    IntFunction<@Nullable NodeId> ownerOfPort,
    Consumer<Fact.ConnectionRefused> refusals) {
  @Nullable RefusalReason verifyPeer(int port, Credentials.PeerCertificate shown) {
    return credentials.refusalReason(
        ownerOfPort.apply(port), shown, Environment.current().instant());
  }

  RefusedException reportRefusalOfPeer(int port, RefusalReason reason) {
    refusals.accept(new Fact.ConnectionRefused(self, ownerOfPort.apply(port), reason));
    return new RefusedException(reason);
  }

  RefusedException reportRefusalByPeer(int port, RefusalReason reason) {
    NodeId other = ownerOfPort.apply(port);
    if (other != null) {
      refusals.accept(new Fact.ConnectionRefused(other, self, reason));
    }
    return new RefusedException(reason);
  }
}
