package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RequestOutcomes;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates between HTTP and the port for clients. */
record KeyRequests(ClientPort clients, Supplier<ConsoleState> state, Messages messages) {
  static final String PATH = "/kv/";

  /** Bounds the memory of a request. The cluster may have a lower limit. */
  static final int MAX_BODY_BYTES = 1 << 20;

  /** Stands for bytes of a path that are not UTF-8. */
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  Response answer(HttpExchange exchange) throws IOException {
    URI uri = exchange.getRequestURI();
    String key = uri.getPath().substring(PATH.length());
    if (key.isEmpty()
        || key.indexOf(REPLACEMENT_CHARACTER) >= 0
        || !uri.toASCIIString().equals(uri.toString())) {
      return Response.line(400, messages.get(HttpMsg.WRONG_KEY));
    }
    RequestPriority priority = priorityOf(uri.getQuery());
    if (priority == null) {
      return Response.line(400, messages.get(HttpMsg.WRONG_QUERY));
    }
    return switch (exchange.getRequestMethod()) {
      case "GET", "HEAD" -> send(new ClientRequest.Get(key, priority));
      case "PUT" -> put(key, exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1), priority);
      case "DELETE" -> send(new ClientRequest.Delete(key, priority));
      default -> Response.allowingOnly("GET, HEAD, PUT, DELETE", messages);
    };
  }

  private static @Nullable RequestPriority priorityOf(@Nullable String query) {
    if (query == null || query.isEmpty()) {
      return RequestPriority.NORMAL;
    }
    return Stream.of(RequestPriority.values())
        .filter(each -> query.equalsIgnoreCase("priority=" + each.name()))
        .findFirst()
        .orElse(null);
  }

  private Response put(String key, byte[] body, RequestPriority priority) {
    if (body.length > MAX_BODY_BYTES) {
      return Response.line(413, messages.get(HttpMsg.TOO_LARGE));
    }
    try {
      String value = UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
      return send(new ClientRequest.Put(key, value, priority));
    } catch (CharacterCodingException e) {
      return Response.line(400, messages.get(HttpMsg.WRONG_VALUE));
    }
  }

  private Response send(ClientRequest request) {
    return switch (clients.send(request).toCompletableFuture().join()) {
      case ClientAnswer.Served served -> {
        Response response =
            contentOf(request, served.value())
                .with("Lifeboat-Node", served.node().toString())
                .with("Lifeboat-Index", String.valueOf(served.index()));
        yield served.isStale() ? response.with("Lifeboat-Stale", "true") : response;
      }
      case ClientAnswer.Refused(var cause, var reason) ->
          Response.line(statusOf(cause), messages.get(HttpMsg.REFUSED, explain(reason)));
      case ClientAnswer.NotKnown(var reason) ->
          Response.line(504, messages.get(HttpMsg.NOT_KNOWN, explain(reason)));
    };
  }

  private Object explain(Phrase reason) {
    ConsoleState now = state.get();
    return Phrases.toText(RequestOutcomes.explain(reason, now.topology(), now.ledger()));
  }

  private Response contentOf(ClientRequest request, @Nullable String value) {
    if (value == null) {
      return Response.line(404, messages.get(HttpMsg.NO_VALUE));
    }
    return request instanceof ClientRequest.Get ? Response.of(200, value) : Response.of(204, "");
  }

  private static int statusOf(ClientAnswer.Cause cause) {
    return switch (cause) {
      case UNAVAILABLE -> 503;
      case TOO_LARGE -> 413;
      case STORE_FULL -> 507;
      case FORBIDDEN -> 403;
    };
  }
}
