package io.lifeboat.console.application.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP port of a console. It stays open while one cluster replaces another. Thread-safe. */
public final class HttpGateway implements AutoCloseable {
  public static final int MAX_PORT = 65_535;
  static final String HOST = "127.0.0.1";
  static final int MAX_CONNECTIONS = 256;
  private static final int USUAL_PORT = 7379;

  /** The JDK's server has no API for these, and reads them once. Times are in seconds. */
  private static final Map<String, Object> SERVER_PROPERTIES =
      Map.of(
          "jdk.httpserver.maxConnections",
          MAX_CONNECTIONS,
          // Beyond its default of 200, the server closes a connection after it has answered.
          "sun.net.httpserver.maxIdleConnections",
          MAX_CONNECTIONS,
          "sun.net.httpserver.maxReqHeaderSize",
          16 * 1024,
          "sun.net.httpserver.maxReqTime",
          10,
          "sun.net.httpserver.maxRspTime",
          60,
          // Headers and body are separate writes, and the body would wait for a delayed ACK.
          "sun.net.httpserver.nodelay",
          true);

  private static final Logger log = LoggerFactory.getLogger(HttpGateway.class);

  private final RequestGuard guard = new RequestGuard();
  private volatile Routes routes =
      new Routes(
          ClientPort.unavailable(Explanation.CLUSTER_NOT_RUNNING.of()),
          () -> ConsoleState.BLANK,
          ToleranceLevel.NONE,
          () -> false);
  private volatile Messages messages = Messages.of(Language.ENGLISH);
  private volatile @Nullable HttpServer server;
  private @Nullable Integer chosenPort;

  /**
   * Sends all further requests to this cluster, and starts the counters at zero.
   *
   * @param state only what a client may know
   * @param initial the cluster's level until it reports one
   * @param isHidden whether a drill hides the whole cluster at the moment
   */
  public void follow(
      ClientPort clients,
      Supplier<ConsoleState> state,
      ToleranceLevel initial,
      BooleanSupplier isHidden) {
    routes = new Routes(clients, state, initial, isHidden);
  }

  public void setLanguage(Language language) {
    messages = Messages.of(language);
  }

  /** Opens this port, or any free one for 0. Returns the problem if that fails. */
  public synchronized Optional<Text> open(int port) {
    chosenPort = port;
    return listen(port);
  }

  /** Opens the port that the user chose earlier, or else the usual one or any free one. */
  public synchronized Optional<Text> open() {
    return chosenPort != null ? listen(chosenPort) : listen(USUAL_PORT).flatMap(_ -> listen(0));
  }

  private Optional<Text> listen(int port) {
    close();
    SERVER_PROPERTIES.forEach(
        (name, value) -> System.getProperties().putIfAbsent(name, value.toString()));
    try {
      HttpServer opened =
          HttpServer.create(new InetSocketAddress(HOST, port), MAX_CONNECTIONS, "/", this::handle);
      // Each request has a thread, so a client that stalls delays no other.
      opened.setExecutor(task -> Thread.ofVirtual().name("http-request").start(task));
      opened.start();
      server = opened;
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          Text.of(HttpMsg.PORT_UNAVAILABLE, String.valueOf(port), String.valueOf(e.getMessage())));
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    Routes current = routes;
    try (exchange) {
      Messages words = current.inEngineTerms(messages);
      Response response = guard.refusal(exchange.getRequestHeaders(), current.needsToken(), words);
      (response == null ? current.answer(exchange, words) : response).send(exchange);
    } catch (RuntimeException e) {
      log.error("An HTTP request could not be answered", e);
      throw e;
    }
  }

  /** Empty while the port is closed. */
  public Optional<String> url() {
    return Optional.ofNullable(server)
        .map(open -> "http://" + HOST + ":" + open.getAddress().getPort());
  }

  public boolean needsToken() {
    return routes.needsToken();
  }

  /** The option of curl that sends the token. */
  public String tokenOption() {
    return "-H \"Authorization: Bearer " + guard.token() + "\"";
  }

  /**
   * A write that works at the present tolerance level, and spoils no drill's key; empty while the
   * port is closed.
   */
  public Optional<String> curlLine() {
    String token = needsToken() ? " " + tokenOption() : "";
    // In Windows PowerShell, "curl" is another command.
    String curl = File.separatorChar == '/' ? "curl" : "curl.exe";
    return url()
        .map(url ->
            curl
                + " --noproxy "
                + HOST
                + " -i -X PUT -d world "
                + url
                + KeyRequests.PATH
                + "hello"
                + token);
  }

  /** Closes the port and its connections. It can be opened again. */
  @Override
  public synchronized void close() {
    HttpServer open = server;
    server = null;
    if (open != null) {
      open.stop(0);
    }
  }
}
