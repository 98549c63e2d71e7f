package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A network that delivers only what the test sends. The node's own requests get no answer. */
final class EngineHandlers {
  private final Map<String, Object> handlers = new ConcurrentHashMap<>();

  RaftServerProtocol protocol() {
    return (RaftServerProtocol)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RaftServerProtocol.class},
            (proxy, method, arguments) -> {
              if (method.getName().startsWith("register")) {
                handlers.put(method.getName(), arguments[0]);
              }
              return method.getReturnType() == void.class ? null : new CompletableFuture<>();
            });
  }

  /** Delivers a request and waits for the response. */
  @SuppressWarnings("unchecked") // The handler is chosen by the name of the request's class.
  <R extends RaftResponse> R send(RaftRequest request, Class<R> response) {
    String kind = request.getClass().getSimpleName().replace("Request", "");
    var handler =
        (Function<RaftRequest, CompletableFuture<?>>)
            Objects.requireNonNull(handlers.get("register" + kind + "Handler"));
    return response.cast(handler.apply(request).join());
  }
}
