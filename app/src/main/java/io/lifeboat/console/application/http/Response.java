package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;

/** An HTTP response. No browser renders it as HTML, embeds it in a page or caches it. */
record Response(int status, String body, Map<String, String> headers) {
  private static final Map<String, String> USUAL_HEADERS =
      Map.of(
          "Content-Type", "text/plain; charset=utf-8",
          "X-Content-Type-Options", "nosniff",
          "Cross-Origin-Resource-Policy", "same-origin",
          "Cache-Control", "no-store");

  static Response of(int status, String body) {
    Response response = new Response(status, body, USUAL_HEADERS);
    return status == 503 ? response.with("Retry-After", "1") : response;
  }

  static Response line(int status, String line) {
    return of(status, line + "\n");
  }

  static Response allowingOnly(String methods, Messages messages) {
    return line(405, messages.get(HttpMsg.WRONG_METHOD, methods)).with("Allow", methods);
  }

  Response with(String header, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(header, value);
    return new Response(status, body, more);
  }

  void send(HttpExchange exchange) throws IOException {
    // Unread input would reset the connection, and the client could miss the response.
    exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
    headers.forEach(exchange.getResponseHeaders()::set);
    if (body.isEmpty() || exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      byte[] bytes = body.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
