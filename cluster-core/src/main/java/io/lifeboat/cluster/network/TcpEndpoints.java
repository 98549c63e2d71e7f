package io.lifeboat.cluster.network;

import io.atomix.cluster.messaging.MessagingException;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.security.Credentials;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The real TCP ports, on 127.0.0.1 by default: one for each node and one for the client. A port
 * outlives the processes of its node. A killed node leaves the network at once, however long its
 * threads take to end.
 */
public final class TcpEndpoints {
  private static final long PROBE_TIMEOUT_MS = 5_000;

  private final Environment environment;
  private final Map<NodeId, TcpEndpoint> tcp;

  private TcpEndpoints(Environment environment, Map<NodeId, TcpEndpoint> tcp) {
    this.environment = environment;
    this.tcp = tcp;
  }

  /** Opens a port for each node and the client. If one fails, all are closed. */
  public static TcpEndpoints open(Environment environment, Collection<NodeId> endpoints)
      throws IOException {
    Map<NodeId, TcpEndpoint> tcp = new ConcurrentHashMap<>();
    for (NodeId endpoint : endpoints) {
      try {
        tcp.put(endpoint, TcpEndpoint.open(environment));
      } catch (IOException e) {
        new TcpEndpoints(environment, tcp).close();
        throw e;
      }
    }
    return new TcpEndpoints(environment, tcp);
  }

  /** Opens the port of one endpoint. */
  public static TcpEndpoints open(Environment environment, NodeId endpoint, Binding binding)
      throws IOException {
    return new TcpEndpoints(environment, Map.of(endpoint, TcpEndpoint.open(environment, binding)));
  }

  public boolean has(NodeId endpoint) {
    return tcp.containsKey(endpoint);
  }

  public int port(NodeId endpoint) {
    return get(endpoint).address().port();
  }

  /** Protects the connections of an endpoint, or stops doing so. */
  public void setProtection(NodeId endpoint, @Nullable TlsProtection protection) {
    get(endpoint).setProtection(protection);
  }

  /** Connects each endpoint to all running nodes, unless it is connected. */
  public void connectAll(ClusterNetwork network) {
    tcp.forEach((self, wire) -> {
      for (NodeId other : network.endpoints()) {
        if (!other.equals(self)
            && !other.isClient()
            && !network.isRefusing(self)
            && !network.isRefusing(other)
            && !network.isLinkRefused(self, other)) {
          wire.connect(network.address(other));
        }
      }
    });
  }

  /**
   * Connects to a node from a separate port. The result is whether the connection was accepted.
   *
   * @param credentials null for an unprotected connection with the cluster's greeting
   */
  public static CompletableFuture<Boolean> probeAsStranger(
      ClusterNetwork network, NodeId node, @Nullable Credentials credentials) throws IOException {
    TcpEndpoint stranger = TcpEndpoint.open(network.environment());
    stranger.setProtection(
        credentials == null
            ? null
            : new TlsProtection(NodeId.CLIENT, credentials, network::endpointAt, refusal -> {}));
    return stranger
        .request(network.address(node), "knock", new byte[0], PROBE_TIMEOUT_MS, Runnable::run)
        .handle((answer, error) -> {
          stranger.close();
          return switch (error) {
            case MessagingException.NoRemoteHandler _ -> true;
            case RefusedException refused when refused.reason() != null -> false;
            default -> throw new CompletionException(error);
          };
        });
  }

  /** Opens another port. */
  public Address add(NodeId endpoint) throws IOException {
    TcpEndpoint wire = TcpEndpoint.open(environment);
    tcp.put(endpoint, wire);
    return wire.address();
  }

  public TcpEndpoint get(NodeId endpoint) {
    TcpEndpoint wire = tcp.get(endpoint);
    if (wire == null) {
      throw new IllegalArgumentException("no endpoint " + endpoint);
    }
    return wire;
  }

  public Map<NodeId, Address> addresses() {
    Map<NodeId, Address> addresses = new LinkedHashMap<>();
    tcp.forEach((endpoint, wire) -> addresses.put(endpoint, wire.address()));
    return addresses;
  }

  /** Closes all ports and ends their threads. */
  public CompletableFuture<Void> close() {
    return Futures.allOf(tcp.values().stream().map(TcpEndpoint::close));
  }
}
