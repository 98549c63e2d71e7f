package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A network that delivers only what the test sends. The node's own requests get no answer. */
final class EngineHandlers {
  private final Map<String, Object> handlers = new ConcurrentHashMap<>();

  ClusterCommunicationService network() {
    return (ClusterCommunicationService)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ClusterCommunicationService.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("subscribe")) {
                handlers.put((String) arguments[0], arguments[2]);
              }
              return method.getReturnType() == void.class ? null : new CompletableFuture<>();
            });
  }

  /** Delivers a request and waits for the response. */
  @SuppressWarnings("unchecked") // The handler is chosen by the name of the request's class.
  <R extends RaftResponse> R send(RaftRequest request, Class<R> response) {
    String kind =
        request.getClass().getSimpleName().replace("Request", "").toLowerCase(Locale.ROOT);
    var handler =
        (Function<RaftRequest, CompletableFuture<?>>)
            Objects.requireNonNull(handlers.get(RaftProtocolNamespace.PREFIX + "-" + kind));
    return response.cast(handler.apply(request).join());
  }
}
