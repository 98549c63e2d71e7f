package io.lifeboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Adoptium's API on loopback. It redirects to the archive of the latest release, which has its
 * checksum next to it. Both redirect once more, as the files of a GitHub release do.
 */
final class MockAdoptium implements AutoCloseable {
  static final String ARCHIVE = "/jdk.tar.gz";
  static final String CHECKSUM = ".sha256.txt";
  static final String LATEST = "/jdk/hotspot/normal/eclipse";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final Map<String, HttpHandler> faults = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
  private volatile String latest = "";

  MockAdoptium() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  String archivePath() {
    return "/releases" + latest;
  }

  List<String> requests() {
    return List.copyOf(requests);
  }

  void release(byte[] archive) throws Exception {
    String path = "/jdk-25%2B" + files.size() + ARCHIVE;
    String sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive));
    files.put(path, archive);
    files.put(path + CHECKSUM, (sum + "  jdk.tar.gz\n").getBytes(UTF_8));
    latest = path;
  }

  /** Replaces the next response for a path with this ending. */
  void once(String ending, HttpHandler handler) {
    faults.put(ending, handler);
  }

  /** Sends half of the next such file, completes the result, and waits for {@link #resume}. */
  CompletableFuture<Boolean> pause(String ending) {
    CompletableFuture<Boolean> paused = new CompletableFuture<>();
    once(
        ending,
        exchange -> {
          byte[] file = files.get(exchange.getRequestURI().getRawPath());
          int half = file.length / 2;
          exchange.sendResponseHeaders(200, file.length);
          exchange.getResponseBody().write(file, 0, half);
          exchange.getResponseBody().flush();
          paused.complete(true);
          resumed.join();
          exchange.getResponseBody().write(file, half, file.length - half);
        });
    return paused;
  }

  /** Leaves the next such request without a response. */
  void stall(String ending) {
    once(ending, _ -> resumed.join());
  }

  void resume() {
    resumed.complete(true);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getRawPath();
      requests.add(path);
      Optional<String> fault = faults.keySet().stream().filter(path::endsWith).findFirst();
      if (path.startsWith("/releases/")) {
        redirect(exchange, address() + path.substring("/releases".length()) + "?signed=1&until=2");
      } else if (fault.isPresent()) {
        faults.remove(fault.get()).handle(exchange);
      } else if (path.startsWith("/v3/binary/latest/25/ga/") && path.endsWith(LATEST)) {
        redirect(exchange, address() + archivePath());
      } else {
        send(exchange, files.containsKey(path) ? 200 : 404, files.getOrDefault(path, new byte[0]));
      }
    }
  }

  static void redirect(HttpExchange exchange, String location) throws IOException {
    exchange.getResponseHeaders().add("Location", location);
    exchange.sendResponseHeaders(307, -1);
  }

  static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length);
    // The server would copy the array into a buffer of twice its size.
    new ByteArrayInputStream(body).transferTo(exchange.getResponseBody());
  }

  @Override
  public void close() {
    resume();
    server.stop(0);
    threads.close();
  }
}
