package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RequestOutcomes;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates between HTTP and the port for clients. */
record KeyRequests(ClientPort clients, Supplier<ConsoleState> state, Messages messages) {
  static final String PATH = "/kv/";

  /** Bounds the memory of a request. No cluster takes more. */
  static final int MAX_BODY_BYTES = KeyLimits.MAX_BYTES;

  private static final Pattern UNENCODED = Pattern.compile("(?i)[ \t,]*(identity)?[ \t,]*");
  private static final Pattern MULTIPART = Pattern.compile("(?i)^\\s*multipart/");
  private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\";,\\s]*)");

  Response answer(HttpExchange exchange) throws IOException {
    URI uri = exchange.getRequestURI();
    String key = keyOf(uri);
    if (key == null || key.isEmpty()) {
      return Response.line(400, messages.get(HttpMsg.WRONG_KEY));
    }
    RequestPriority priority = priorityOf(uri.getQuery());
    if (priority == null) {
      return Response.line(400, messages.get(HttpMsg.WRONG_QUERY));
    }
    Conditions conditions = Conditions.of(exchange.getRequestHeaders());
    if (!conditions.areValid()) {
      return Response.line(400, messages.get(HttpMsg.WRONG_CONDITION));
    }
    return switch (exchange.getRequestMethod()) {
      case "GET", "HEAD" -> get(key, priority, conditions);
      case "PUT" -> put(key, priority, conditions, exchange);
      case "DELETE" -> delete(key, priority, conditions);
      default -> Response.allowingOnly("GET, HEAD, PUT, DELETE", messages);
    };
  }

  /** Null unless it is percent-encoded UTF-8. The URI's own decoder would replace other bytes. */
  private static @Nullable String keyOf(URI uri) {
    if (uri.getRawFragment() != null || !uri.toASCIIString().equals(uri.toString())) {
      return null;
    }
    String bytes = URLDecoder.decode(uri.getRawPath().replace("+", "%2B"), ISO_8859_1);
    return decode(bytes.substring(PATH.length()).getBytes(ISO_8859_1));
  }

  private static @Nullable String decode(byte[] bytes) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return null;
    }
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

  private Response get(String key, RequestPriority priority, Conditions conditions) {
    return send(
        new ClientRequest.Get(key, priority),
        value -> {
          if (conditions.holdWithValue()) {
            return Response.of(200, value);
          }
          return conditions.ifMatch() == Conditions.Match.TAGS
              ? conditionFailed()
              : Response.of(304, "");
        });
  }

  private Response delete(String key, RequestPriority priority, Conditions conditions) {
    // Without a value the answer is 404 whatever the conditions, so a read decides.
    return conditions.holdWithValue()
        ? write(new ClientRequest.Delete(key, priority))
        : send(new ClientRequest.Get(key, priority), _ -> conditionFailed());
  }

  private Response put(
      String key, RequestPriority priority, Conditions conditions, HttpExchange exchange)
      throws IOException {
    Headers headers = exchange.getRequestHeaders();
    if (headers.containsKey("Content-Range")) {
      return Response.line(400, messages.get(HttpMsg.PARTIAL_VALUE));
    }
    if (!UNENCODED.matcher(RequestGuard.valueOf(headers, "Content-Encoding")).matches()) {
      return Response.line(415, messages.get(HttpMsg.ENCODED_VALUE))
          .with("Accept-Encoding", "identity");
    }
    byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
    if (body.length > MAX_BODY_BYTES) {
      return refused(ClientAnswer.Cause.TOO_LARGE, clients.limits().tooLarge());
    }
    if (!readsAsUtf8(RequestGuard.valueOf(headers, "Content-Type"), body)) {
      return Response.line(415, messages.get(HttpMsg.WRONG_TYPE));
    }
    String value = decode(body);
    if (value == null) {
      return Response.line(400, messages.get(HttpMsg.WRONG_VALUE));
    }
    if (conditions.holdWithoutValue()) {
      return write(
          conditions.holdWithValue()
              ? new ClientRequest.Put(key, value, priority)
              : new ClientRequest.PutIfAbsent(key, value, priority));
    }
    // The store has no atomic write for a key with any value.
    return conditions.holdWithValue()
        ? Response.line(501, messages.get(HttpMsg.CONDITION_NOT_OFFERED))
        : conditionFailed();
  }

  /** Some clients declare ISO-8859-1 for every text, which does no harm to ASCII. */
  private static boolean readsAsUtf8(String contentType, byte[] body) {
    if (MULTIPART.matcher(contentType).find()) {
      return false;
    }
    Matcher declared = CHARSET.matcher(contentType);
    if (!declared.find()) {
      return true;
    }
    Charset charset = Charset.forName(declared.group(1), null);
    return charset != null && new String(body, charset).equals(new String(body, UTF_8));
  }

  private Response write(ClientRequest request) {
    return send(request, _ -> Response.of(204, ""));
  }

  /**
   * @param withValue the response if a value was read, written or deleted
   */
  private Response send(ClientRequest request, Function<String, Response> withValue) {
    return switch (clients.send(request).toCompletableFuture().join()) {
      case ClientAnswer.Served served -> {
        String value = served.value();
        Response response =
            (value == null
                    ? Response.line(404, messages.get(HttpMsg.NO_VALUE))
                    : withValue.apply(value))
                .with("Lifeboat-Node", served.node().toString())
                .with("Lifeboat-Index", String.valueOf(served.index()));
        yield served.isStale() ? response.with("Lifeboat-Stale", "true") : response;
      }
      case ClientAnswer.Refused(var cause, var reason) -> refused(cause, reason);
      case ClientAnswer.NotKnown(var reason) ->
          Response.line(504, messages.get(HttpMsg.NOT_KNOWN, explain(reason)));
    };
  }

  private Response refused(ClientAnswer.Cause cause, Phrase reason) {
    return Response.line(statusOf(cause), messages.get(HttpMsg.REFUSED, explain(reason)));
  }

  private Response conditionFailed() {
    return Response.line(412, messages.get(HttpMsg.CONDITION_FAILED));
  }

  private Object explain(Phrase reason) {
    ConsoleState now = state.get();
    return Phrases.toText(RequestOutcomes.explain(reason, now.topology(), now.ledger()));
  }

  static int statusOf(ClientAnswer.Cause cause) {
    return switch (cause) {
      case UNAVAILABLE -> 503;
      case TOO_LARGE -> 413;
      case STORE_FULL -> 507;
      case FORBIDDEN -> 403;
      case KEY_HAS_VALUE -> 412;
      case OLDER_TOKEN -> 409;
      case TOO_MANY -> 429;
    };
  }
}
