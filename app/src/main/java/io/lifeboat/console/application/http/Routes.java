package io.lifeboat.console.application.http;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import com.sun.net.httpserver.HttpExchange;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TerminalMsg;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The paths of one cluster. */
final class Routes {
  private final ClientPort clients;
  private final Supplier<ConsoleState> state;
  private final ToleranceLevel initial;
  private final BooleanSupplier isHidden;
  private final Counters counters;

  Routes(
      ClientPort clients,
      Supplier<ConsoleState> state,
      ToleranceLevel initial,
      BooleanSupplier isHidden) {
    this.clients = clients;
    this.state = state;
    this.initial = initial;
    this.isHidden = isHidden;
    this.counters = new Counters(state.get());
  }

  boolean needsToken() {
    return Objects.requireNonNullElse(state.get().degradation().tolerance(), initial).isSecure();
  }

  Messages inEngineTerms(Messages messages) {
    return messages.forEngine(state.get().run().engine());
  }

  Response answer(HttpExchange exchange, Messages messages) throws IOException {
    if (isHidden.getAsBoolean()) {
      return Response.line(403, messages.get(TerminalMsg.CLUSTER_HIDDEN));
    }
    String path = exchange.getRequestURI().getPath();
    if (path.startsWith(KeyRequests.PATH)) {
      return new KeyRequests(clients, state, messages).answer(exchange);
    }
    if (!path.equals("/health") && !path.equals("/metrics")) {
      return Response.line(404, messages.get(HttpMsg.WRONG_PATH));
    }
    if (!Set.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
      return Response.allowingOnly("GET, HEAD", messages);
    }
    ConsoleState now = state.get();
    return path.equals("/health") ? health(now, messages) : Metrics.of(now, counters);
  }

  private static Response health(ConsoleState state, Messages messages) {
    ServiceState service = state.service();
    NodeId leader = service.leader();
    String json =
        JsonMappers.ONE_LINE
            .createObjectNode()
            .put("status", kebabCase(service.status()))
            .put("leader", leader == null ? null : leader.toString())
            .put("term", service.term())
            .put("summary", messages.format(Headline.of(state).sentence()))
            .toString();
    int status =
        switch (service.status()) {
          case UP, DEGRADED -> 200;
          case DOWN, UNKNOWN -> 503;
        };
    return Response.line(status, json).with("Content-Type", "application/json");
  }
}
