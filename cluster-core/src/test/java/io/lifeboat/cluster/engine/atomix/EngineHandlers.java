package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.protocol.RaftMessage;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.awaitility.Awaitility;

/** A network that delivers only what the test sends. That includes responses. */
final class EngineHandlers {
  private final Map<String, Object> handlers = new ConcurrentHashMap<>();
  private final Map<Object, CompletableFuture<Object>> pending = new ConcurrentHashMap<>();

  ClusterCommunicationService network() {
    return (ClusterCommunicationService)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ClusterCommunicationService.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("subscribe")) {
                handlers.put((String) arguments[0], arguments[2]);
              }
              CompletableFuture<Object> response = new CompletableFuture<>();
              if (method.getName().equals("send")) {
                pending.put(arguments[0], response);
              }
              return method.getReturnType() == void.class ? null : response;
            });
  }

  /** Delivers a request and waits for the response. */
  @SuppressWarnings("unchecked") // The handler is chosen by the name of the request's class.
  <R extends RaftResponse> CompletableFuture<R> sendAsync(RaftRequest request, Class<R> response) {
    var handler =
        (Function<RaftRequest, CompletableFuture<?>>)
            Objects.requireNonNull(handlers.get(subjectOf(request)));
    return handler.apply(request).thenApply(response::cast);
  }

  <R extends RaftResponse> R send(RaftRequest request, Class<R> response) {
    return sendAsync(request, response).join();
  }

  /** Waits until the node has sent a request of this kind, and responds to the latest one. */
  void respond(RaftResponse response) {
    Awaitility.await()
        .until(() -> pending.remove(subjectOf(response)), Objects::nonNull)
        .complete(response);
  }

  private static String subjectOf(RaftMessage message) {
    String kind = message.getClass().getSimpleName().replaceAll("Request|Response", "");
    return RaftProtocolNamespace.PREFIX + "-" + kind.toLowerCase(Locale.ROOT);
  }
}
