package io.lifeboat.cluster.network;

import io.atomix.utils.net.Address;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * The network of one process, for an algorithm that addresses nodes by name. Messages and requests
 * are bytes, and all faults on links apply to them.
 */
public record PeerMessaging(NodeId self, ClusterNetwork network, FaultyMessaging messaging) {

  public static PeerMessaging of(NodeId self, ClusterNetwork network, TcpEndpoints tcp) {
    return new PeerMessaging(self, network, new FaultyMessaging(self, network, tcp.get(self)));
  }

  /** Counts a message that is about to be sent. */
  public void count(NodeId to, MessageKind kind) {
    network.counters().countSent(self, to, kind);
  }

  /** Sends a one-way message. It may be lost. */
  public void send(NodeId to, String type, byte[] payload) {
    messaging.sendAsync(network.address(to), type, payload);
  }

  /** Sends a request. The future fails when there is no answer in time. */
  public CompletableFuture<byte[]> request(NodeId to, String type, byte[] payload) {
    return messaging.sendAndReceive(network.address(to), type, payload);
  }

  /**
   * Registers a handler for messages of a type.
   *
   * @param handler called on a network thread; it must not block
   */
  public void registerHandler(String type, BiConsumer<NodeId, byte[]> handler) {
    messaging.registerHandler(
        type,
        (Address sender, byte[] payload) -> {
          NodeId from = network.endpointAt(sender);
          if (from != null) {
            handler.accept(from, payload);
          }
        },
        Runnable::run);
  }

  /** Registers a handler that answers requests of a type. It must not block. */
  public void registerRequestHandler(
      String type, BiFunction<NodeId, byte[], CompletableFuture<byte[]>> handler) {
    messaging.registerHandler(
        type,
        (Address sender, byte[] payload) -> {
          NodeId from = network.endpointAt(sender);
          return from == null ? new CompletableFuture<>() : handler.apply(from, payload);
        });
  }

  /** Ends this process: no message goes in or out from now on. */
  public void shutDown() {
    messaging.shutDown();
  }
}
