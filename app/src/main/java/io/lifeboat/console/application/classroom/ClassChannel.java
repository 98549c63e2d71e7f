package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.process.LineChannel;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.security.Identity;
import io.lifeboat.cluster.security.TlsEngines;
import io.lifeboat.cluster.text.JsonMappers;
import java.io.Closeable;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * One TLS connection of a class, with a message on each line. Every step has a deadline, so a peer
 * that sends or reads slowly cannot hold a thread.
 */
final class ClassChannel implements AutoCloseable {
  /** Fits a drill of the largest size, in which JSON doubles some characters. */
  static final int MAX_BYTES = 1024 * 1024;

  private static final Logger log = LoggerFactory.getLogger(ClassChannel.class);
  private static final JsonMapper MAPPER = JsonMappers.strict(MAX_BYTES).build();

  private final Socket plain;
  private final SSLSocket secure;
  private final LineChannel lines;
  private final Duration timeout;

  ClassChannel(Socket plain, TlsEngines tls, boolean connects, Duration timeout)
      throws IOException {
    this.plain = plain;
    this.timeout = timeout;
    plain.setTcpNoDelay(true);
    secure = tls.createSocket(plain, connects);
    lines = new LineChannel(secure.getInputStream(), secure.getOutputStream());
  }

  /** A key for one class. Only its fingerprint is checked, so a wrong clock does no harm. */
  static Identity newIdentity() {
    Instant now = Instant.now();
    return Identity.issue("class", now, now.plus(Duration.ofDays(365)));
  }

  /** Shakes hands, and returns the server's fingerprint as it stands in a {@link JoinLine}. */
  String serverFingerprint() throws IOException {
    return withDeadline(() -> {
      secure.startHandshake();
      X509Certificate shown = (X509Certificate) secure.getSession().getPeerCertificates()[0];
      return JoinLine.shorten(Credentials.PeerCertificate.of(shown).fingerprint());
    });
  }

  void send(ClassMessage message) throws IOException {
    sendLine(MAPPER.writeValueAsString(message));
  }

  void sendLine(String line) throws IOException {
    withDeadline(() -> {
      lines.send(line);
      return line;
    });
  }

  ClassMessage receive(int maxBytes) throws IOException {
    String line = withDeadline(() -> lines.receive(maxBytes));
    try {
      ClassMessage message = MAPPER.readValue(line, ClassMessage.class);
      if (message == null) {
        throw new ProtocolException("an empty message");
      }
      return message;
    } catch (JacksonException e) {
      throw new IOException("not a message of a class", e);
    }
  }

  private interface Step<T> {
    T run() throws IOException;
  }

  private <T> T withDeadline(Step<T> step) throws IOException {
    CompletableFuture<Boolean> inTime = new CompletableFuture<>();
    var _ =
        inTime
            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .thenAccept(met -> {
              if (!met) {
                close();
              }
            });
    try {
      return step.run();
    } finally {
      inTime.complete(true);
    }
  }

  /** Closes the plain socket, because the closing message of TLS could block. */
  @Override
  public void close() {
    close(plain);
  }

  static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      log.debug("A socket was not closed", e);
    }
  }
}
