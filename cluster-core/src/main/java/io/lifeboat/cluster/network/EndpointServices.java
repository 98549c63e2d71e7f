package io.lifeboat.cluster.network;

import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.cluster.messaging.UnicastService;
import io.atomix.cluster.messaging.impl.DefaultClusterCommunicationService;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * The engine's services for communication from one node. All messages go through {@link
 * FaultyMessaging}.
 */
public record EndpointServices(
    FaultyMessaging messaging,
    ClusterMembershipService membership,
    ClusterCommunicationService communication) {

  public static EndpointServices of(NodeId self, ClusterNetwork network, TcpEndpoints tcp) {
    FaultyMessaging messaging = new FaultyMessaging(self, network, tcp.get(self));
    StaticMembership membership = new StaticMembership(self, network);
    DefaultClusterCommunicationService communication =
        new DefaultClusterCommunicationService(membership, messaging, new NoUnicast());
    var _ = communication.start(); // completes at once
    return new EndpointServices(messaging, membership, communication);
  }

  /** The engine would use UDP for events, but this store publishes none. */
  private static final class NoUnicast implements UnicastService {
    @Override
    public void unicast(Address address, String subject, byte[] message) {}

    @Override
    public void addListener(
        String subject, BiConsumer<Address, byte[]> listener, Executor executor) {}

    @Override
    public void removeListener(String subject, BiConsumer<Address, byte[]> listener) {}
  }
}
