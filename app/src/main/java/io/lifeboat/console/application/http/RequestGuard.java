package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps out web pages, and clients without the token. */
final class RequestGuard {
  /**
   * This machine, also as the containers of Docker, Podman, Lima and minikube call it. No public
   * DNS has these names. Another one may be a web page's, by DNS rebinding.
   */
  private static final List<String> LOCAL_HOSTS =
      List.of(
          HttpGateway.HOST,
          "localhost",
          "host.docker.internal",
          "host.containers.internal",
          "host.lima.internal",
          "host.minikube.internal");

  /** Another port than ours may be a tunnel's. */
  private static final Pattern PORT = Pattern.compile(":\\d+$");

  private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(\\S+)");

  private final String token = UUID.randomUUID().toString().replace("-", "");

  String token() {
    return token;
  }

  /** Null if the request may pass. */
  @Nullable Response refusal(Headers headers, boolean needsToken, Messages messages) {
    String host = PORT.matcher(valueOf(headers, "Host")).replaceFirst("");
    if (!LOCAL_HOSTS.contains(host.toLowerCase(Locale.ROOT))) {
      return Response.line(403, messages.get(HttpMsg.FOREIGN_HOST, String.join(", ", LOCAL_HOSTS)));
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

  static String valueOf(Headers headers, String name) {
    return String.join(",", headers.getOrDefault(name, List.of()));
  }
}
