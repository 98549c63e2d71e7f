package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import java.security.MessageDigest;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps out web pages, and clients without the token. */
final class RequestGuard {
  /** Another name may be a web page's, by DNS rebinding. Another port may be a tunnel's. */
  private static final Pattern LOCAL_HOST =
      Pattern.compile("(?i)(localhost|" + Pattern.quote(HttpGateway.HOST) + ")(:\\d+)?");

  private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(\\S+)");

  private final String token = UUID.randomUUID().toString().replace("-", "");

  String token() {
    return token;
  }

  /** Null if the request may pass. */
  @Nullable Response refusal(Headers headers, boolean needsToken, Messages messages) {
    if (!LOCAL_HOST.matcher(valueOf(headers, "Host")).matches()) {
      return Response.line(403, messages.get(HttpMsg.FOREIGN_HOST));
    }
    // A browser sends no Origin for an image or a script, and "none" for a typed address.
    String site = valueOf(headers, "Sec-Fetch-Site");
    if (headers.containsKey("Origin") || !(site.isEmpty() || site.equals("none"))) {
      return Response.line(403, messages.get(HttpMsg.WEB_PAGE));
    }
    return needsToken && !hasToken(headers)
        ? Response.line(401, messages.get(HttpMsg.NEEDS_TOKEN)).with("WWW-Authenticate", "Bearer")
        : null;
  }

  private boolean hasToken(Headers headers) {
    Matcher bearer = BEARER.matcher(valueOf(headers, "Authorization"));
    return bearer.matches()
        && MessageDigest.isEqual(token.getBytes(UTF_8), bearer.group(1).getBytes(UTF_8));
  }

  private static String valueOf(Headers headers, String name) {
    return String.join(",", headers.getOrDefault(name, List.of()));
  }
}
