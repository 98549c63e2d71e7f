package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.JsonMappers;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Calls one etcd process with JSON over HTTP. No request is sent twice. Keys and values are base64,
 * 64-bit numbers are strings or unsigned, and zeros are left out. Every call blocks. Thread-safe.
 */
final class EtcdApi implements AutoCloseable {
  private static final int MAX_ANSWER_BYTES = 16 << 20;
  private static final int MAX_IDLE = 40;

  private final Port client;
  private final Port peer;
  private volatile boolean closed;

  private record Port(int number, Deque<Connection> idle) {}

  private record Connection(Socket socket, InputStream in) {}

  static final class ErrorAnswer extends ExplainedIOException {
    private static final long serialVersionUID = 1L;

    private final EtcdError error;
    private final String text;

    ErrorAnswer(int code, String text) {
      this(EtcdError.of(code, text), text);
    }

    private ErrorAnswer(EtcdError error, String text) {
      super(error.describe(text));
      this.error = error;
      this.text = text;
    }

    EtcdError error() {
      return error;
    }

    boolean says(String message) {
      return text.contains(message);
    }

    /** Whether the request may have had an effect all the same, as after a timeout. */
    boolean isIndefinite() {
      return !error.isDefinite();
    }
  }

  EtcdApi(int clientPort, int peerPort) {
    client = new Port(clientPort, new ConcurrentLinkedDeque<>());
    peer = new Port(peerPort, new ConcurrentLinkedDeque<>());
  }

  /** Calls the gRPC gateway. A member serves it only once it has been part of a quorum. */
  JsonNode post(String path, Map<String, ?> request, long timeoutMs) throws IOException {
    return call(client, "POST /v3/" + path, request, timeoutMs, EtcdApi::decode);
  }

  /** Reads a page for monitoring. */
  JsonNode get(String path, long timeoutMs) throws IOException {
    return call(client, "GET /" + path, Map.of(), timeoutMs, EtcdApi::decode);
  }

  /** Asks as a peer would. That needs no quorum, and is the same in all versions. */
  JsonNode getAsPeer(String path, Map<String, ?> request, long timeoutMs) throws IOException {
    return call(peer, "GET /" + path, request, timeoutMs, EtcdApi::decode);
  }

  /** Reads the page for Prometheus. */
  String metrics(long timeoutMs) throws IOException {
    return call(
        client,
        "GET /metrics",
        Map.of(),
        timeoutMs,
        (_, body) -> new String(body, StandardCharsets.UTF_8));
  }

  private interface Decoder<T> {
    T decode(String status, byte[] body) throws IOException;
  }

  private <T> T call(
      Port port, String line, Map<String, ?> request, long timeoutMs, Decoder<T> decoder)
      throws IOException {
    if (closed) {
      throw new Http.NotSentException(null);
    }
    Connection connection = port.idle.pollFirst();
    if (connection == null) {
      Socket socket = Http.connect(port.number);
      connection = new Connection(socket, new BufferedInputStream(socket.getInputStream()));
    }
    boolean isReusable = false;
    try {
      connection.socket.setSoTimeout(Math.clamp(timeoutMs, 1, Integer.MAX_VALUE));
      connection.socket.getOutputStream().write(encode(line, request));
      Http.Head head = Http.Head.read(connection.in);
      byte[] body = head.body(connection.in).readNBytes(MAX_ANSWER_BYTES);
      isReusable = body.length < MAX_ANSWER_BYTES && head.header("Connection").isEmpty();
      return decoder.decode(head.subject(), body);
    } finally {
      release(port, connection, isReusable);
    }
  }

  private void release(Port port, Connection connection, boolean isReusable) {
    if (!isReusable || port.idle.size() >= MAX_IDLE) {
      Http.close(connection.socket);
      return;
    }
    port.idle.addFirst(connection);
    if (closed) {
      close();
    }
  }

  private static byte[] encode(String line, Map<String, ?> request) {
    String body = JsonMappers.ONE_LINE.writeValueAsString(request);
    String head =
        line + " HTTP/1.1\r\nHost: " + EtcdPorts.HOST + "\r\nContent-Length: " + body.length();
    return (head + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII);
  }

  private static JsonNode decode(String status, byte[] body) throws IOException {
    JsonNode answer;
    try {
      answer = JsonMappers.ONE_LINE.readTree(body);
    } catch (JacksonException e) {
      IOException plain = new ErrorAnswer(0, new String(body, StandardCharsets.UTF_8).strip());
      plain.addSuppressed(e);
      throw plain;
    }
    if (!status.equals("200")) {
      throw new ErrorAnswer(
          (int) number(answer.path("code")), answer.path("message").asString(status));
    }
    return answer;
  }

  /** A signed or unsigned number, with the same 64 bits. */
  static long number(JsonNode value) {
    String text = value.asString("");
    return text.isEmpty() ? 0 : new BigInteger(text).longValue();
  }

  static String toBase64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  static String fromBase64(JsonNode value) {
    return new String(Base64.getDecoder().decode(value.asString("")), StandardCharsets.UTF_8);
  }

  /** The end of the range of all keys with this prefix. No byte of UTF-8 is 0xff. */
  static String rangeEnd(String prefix) {
    byte[] start = prefix.getBytes(StandardCharsets.UTF_8);
    byte[] end = Arrays.copyOf(start, start.length + 1);
    end[start.length] = (byte) 0xff;
    return Base64.getEncoder().encodeToString(end);
  }

  /** etcd's {@code version} counts the writes of a key, like Lifeboat's revision. */
  static Versioned toEntry(JsonNode pair) {
    return new Versioned(
        fromBase64(pair.path("value")),
        number(pair.path("mod_revision")),
        number(pair.path("version")));
  }

  /** Refuses all further calls, because the next process on these ports may not be ours. */
  @Override
  public void close() {
    closed = true;
    for (Port port : List.of(client, peer)) {
      for (Connection each = port.idle.poll(); each != null; each = port.idle.poll()) {
        Http.close(each.socket);
      }
    }
  }
}
