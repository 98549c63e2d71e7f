package io.lifeboat.console.application.http;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import com.sun.net.httpserver.HttpExchange;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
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
    return messages.forEngine(state.get().run().engine()).forSystem(state.get().system());
  }

  Response answer(HttpExchange exchange, Messages messages) throws IOException {
    if (isHidden.getAsBoolean()) {
      return Response.line(403, messages.get(TerminalMsg.CLUSTER_HIDDEN));
    }
    String path = exchange.getRequestURI().getPath();
    boolean reads = Set.of("GET", "HEAD").contains(exchange.getRequestMethod());
    return switch (Route.of(path)) {
      case KEYS -> new KeyRequests(clients, state, messages).answer(exchange);
      case LEDGER -> new LedgerRequests(clients, messages).answer(exchange);
      case HEALTH -> reads ? health(state.get(), messages) : readOnly(messages);
      case METRICS -> reads ? Metrics.of(state.get(), counters) : readOnly(messages);
      case UNKNOWN -> Response.line(404, messages.get(HttpMsg.WRONG_PATH));
    };
  }

  private enum Route {
    KEYS,
    LEDGER,
    HEALTH,
    METRICS,
    UNKNOWN;

    static Route of(String path) {
      return switch (path) {
        case "/ledger" -> LEDGER;
        case "/health" -> HEALTH;
        case "/metrics" -> METRICS;
        default -> path.startsWith(KeyRequests.PATH) ? KEYS : UNKNOWN;
      };
    }
  }

  private static Response readOnly(Messages messages) {
    return Response.allowingOnly("GET, HEAD", messages);
  }

  private static Response health(ConsoleState state, Messages messages) {
    ServiceState service = state.service();
    ServiceStatus status = state.clock().isPaused() ? ServiceStatus.UNKNOWN : service.status();
    NodeId leader = service.leader();
    String json =
        JsonMappers.ONE_LINE
            .createObjectNode()
            .put("status", kebabCase(status))
            .put("leader", leader == null ? null : leader.toString())
            .put("term", service.term())
            .put("summary", messages.format(Headline.of(state).sentence()))
            .toString();
    int code =
        switch (status) {
          case UP, DEGRADED -> 200;
          case DOWN, UNKNOWN -> 503;
        };
    return Response.line(code, json).with("Content-Type", "application/json");
  }
}
