package io.lifeboat.cluster.network;

import io.atomix.cluster.messaging.MessagingService;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The network of one process of a node. Everything that the engine sends and receives goes through
 * here, below Raft and below sessions. A cut link drops requests and responses silently. A stopped
 * process refuses connections, and neither sends nor receives, even if its threads still run for a
 * while.
 */
public final class FaultyMessaging implements MessagingService {

  private final NodeId self;
  private final ClusterNetwork network;
  private final TcpEndpoint endpoint;
  private final Set<String> handlers = ConcurrentHashMap.newKeySet();
  private volatile boolean ended;

  public FaultyMessaging(NodeId self, ClusterNetwork network, TcpEndpoint endpoint) {
    this.self = self;
    this.network = network;
    this.endpoint = endpoint;
  }

  /** Ends this process: no message goes in or out from now on. */
  public void shutDown() {
    ended = true;
    handlers.forEach(endpoint::unregisterHandler);
    handlers.clear();
  }

  @Override
  public Address address() {
    return endpoint.address();
  }

  @Override
  public CompletableFuture<Void> sendAsync(
      Address address, String type, byte[] payload, boolean keepAlive) {
    NodeId to = network.endpointAt(address);
    if (ended || to == null || network.isRefusing(to)) {
      return refusedFuture();
    }
    if (network.isLinkRefused(self, to)) {
      network.counters().countRefused(self, to);
      return refusedFuture();
    }
    if (isCut(self, to)) {
      return CompletableFuture.completedFuture(null);
    }
    if (network.isDirect(self, to)) {
      return endpoint.sendAsync(address, type, payload);
    }
    Runnable deliver =
        () ->
            endpoint
                .sendAsync(address, type, payload)
                .whenComplete((sent, error) -> {
                  if (error != null) {
                    network.counters().countUnanswered(self, to);
                  }
                });
    if (!network.transmit(
        new MessageEnvelope(
            self, to, network.classifier().classify(type, payload), false, payload.length),
        new MessageGate.Request(type, payload),
        deliver,
        () -> network.counters().countCut(self, to))) {
      network.counters().countCut(self, to);
    }
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address address, String type, byte[] payload, boolean keepAlive) {
    return request(address, type, payload, network.answerTimeoutMs(self), Runnable::run);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address address, String type, byte[] payload, boolean keepAlive, Executor executor) {
    return request(address, type, payload, network.answerTimeoutMs(self), executor);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address address, String type, byte[] payload, boolean keepAlive, Duration timeout) {
    return request(address, type, payload, timeoutMs(timeout), Runnable::run);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address address,
      String type,
      byte[] payload,
      boolean keepAlive,
      Duration timeout,
      Executor executor) {
    return request(address, type, payload, timeoutMs(timeout), executor);
  }

  /** The timeout to use. The engine passes null for its default, which would be five seconds. */
  @SuppressWarnings("ReferenceEquality")
  private long timeoutMs(@Nullable Duration timeout) {
    return timeout == null ? network.answerTimeoutMs(self) : timeout.toMillis();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the nested future is composed, not ignored
  private CompletableFuture<byte[]> request(
      Address address, String type, byte[] payload, long timeoutMs, Executor executor) {
    NodeId to = network.endpointAt(address);
    if (ended || to == null) {
      return refusedFuture();
    }
    if (network.isRefusing(to) || network.isLinkRefused(self, to)) {
      network.counters().countRefused(self, to);
      return refusedFuture();
    }
    if (isCut(self, to)) {
      return network.timeoutFuture(timeoutMs);
    }
    Call call =
        new Call(
            to,
            new MessageGate.Request(type, payload),
            () -> network.classifier().classify(type, payload),
            network.environment().nanoTime(),
            timeoutMs,
            executor);
    CompletableFuture<byte[]> exchange;
    boolean plain = network.isDirect(self, to);
    if (plain) {
      exchange = endpoint.request(address, type, payload, timeoutMs, executor);
    } else {
      exchange = new CompletableFuture<>();
      Runnable deliver =
          () ->
              Futures.forward(
                  endpoint.request(address, type, payload, timeoutMs, executor), exchange);
      if (!network.transmit(
          new MessageEnvelope(self, to, call.what().get(), false, payload.length),
          call.request(),
          deliver,
          FaultyMessaging::countAtTimeout)) {
        network.counters().countCut(self, to);
        return network.timeoutFuture(timeoutMs);
      }
      network.scheduleTimeout(exchange, timeoutMs);
    }
    return exchange
        .handle((answer, error) -> handleResponse(call, plain, answer, error))
        .thenCompose(future -> future);
  }

  /** Drops a message on a cut link. */
  private boolean isCut(NodeId from, NodeId to) {
    LinkMatrix.State link = network.matrix().faultsOn(from, to);
    if (link == null || !link.cut()) {
      return false;
    }
    link.countCut();
    network.counters().countCut(from, to);
    return true;
  }

  private CompletableFuture<byte[]> handleResponse(
      Call call, boolean plain, byte @Nullable [] answer, @Nullable Throwable error) {
    if (ended) {
      return refusedFuture();
    }
    NodeId to = call.to();
    if (error != null || answer == null) {
      recordTimeout(to, plain);
      return CompletableFuture.failedFuture(
          error == null ? new IllegalStateException("an answer without a body") : error);
    }
    if (isCut(to, self)) {
      return network.timeoutFuture(remainingMs(call));
    }
    if (network.isDirect(to, self)) {
      recordRoundTrip(call);
      return CompletableFuture.completedFuture(answer);
    }
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    Runnable deliver = () -> call.executor().execute(() -> result.complete(answer));
    if (!network.transmit(
        new MessageEnvelope(to, self, call.what().get(), true, answer.length),
        call.request(),
        deliver,
        FaultyMessaging::countAtTimeout)) {
      network.counters().countCut(to, self);
      return network.timeoutFuture(remainingMs(call));
    }
    network.scheduleTimeout(result, remainingMs(call));
    return result.whenComplete((late, tooLate) -> {
      if (tooLate == null) {
        recordRoundTrip(call);
      } else {
        recordTimeout(to, false);
      }
    });
  }

  /**
   * Counts a timeout. One that a link fault caused is counted as late, because the peer is not to
   * blame.
   */
  private void recordTimeout(NodeId to, boolean plain) {
    if (plain || network.isOnlyPaced(self, to)) {
      network.counters().countUnanswered(self, to);
    } else {
      network.counters().countLate(self, to);
    }
  }

  private void recordRoundTrip(Call call) {
    if (network.classifier().isRaft(call.request().type())) {
      long micros = TimeUnit.NANOSECONDS.toMicros(elapsedNanos(call));
      network.counters().recordRoundTrip(self, call.to(), micros);
    }
  }

  /** A request, with the data needed to complete its response. */
  private record Call(
      NodeId to,
      MessageGate.Request request,
      Supplier<MessageClassifier.Classification> what,
      long sinceNanos,
      long timeoutMs,
      Executor executor) {}

  private long elapsedNanos(Call call) {
    return network.environment().nanoTime() - call.sinceNanos();
  }

  private long remainingMs(Call call) {
    return Math.max(1, call.timeoutMs() - TimeUnit.NANOSECONDS.toMillis(elapsedNanos(call)));
  }

  @Override
  public void registerHandler(String type, BiConsumer<Address, byte[]> handler, Executor executor) {
    if (register(type)) {
      endpoint.registerHandler(
          type,
          (sender, payload) -> {
            if (canReceiveFrom(sender)) {
              handler.accept(sender, payload);
            }
          },
          executor);
    }
  }

  @Override
  public void registerHandler(
      String type, BiFunction<Address, byte[], byte[]> handler, Executor executor) {
    registerHandler(
        type,
        (sender, payload) ->
            CompletableFuture.supplyAsync(() -> handler.apply(sender, payload), executor));
  }

  @Override
  public void registerHandler(
      String type, BiFunction<Address, byte[], CompletableFuture<byte[]>> handler) {
    if (register(type)) {
      endpoint.registerHandler(
          type,
          (sender, payload) ->
              canReceiveFrom(sender) ? handler.apply(sender, payload) : new CompletableFuture<>());
    }
  }

  @Override
  public void unregisterHandler(String type) {
    // A stopped process must not remove the handlers of its successor.
    if (handlers.remove(type)) {
      endpoint.unregisterHandler(type);
    }
  }

  private boolean register(String type) {
    if (ended) {
      return false;
    }
    handlers.add(type);
    return true;
  }

  private boolean canReceiveFrom(Address sender) {
    NodeId from = network.endpointAt(sender);
    if (ended || from == null) {
      return false;
    }
    return !isCut(from, self);
  }

  private static <T> CompletableFuture<T> refusedFuture() {
    return CompletableFuture.failedFuture(new RefusedException());
  }

  /** A lost request or response is counted when its caller gives up. */
  private static void countAtTimeout() {}
}
