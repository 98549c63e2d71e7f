package io.lifeboat.cluster.network;

import io.lifeboat.cluster.security.Credentials;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/** TLS over a non-blocking socket. Not thread-safe. */
final class TlsChannel {
  /** The first byte of every TLS connection. */
  private static final byte HANDSHAKE_RECORD = 0x16;

  private final ByteChannel channel;
  private final SSLEngine engine;
  private final ByteBuffer received;
  private final ByteBuffer decrypted;
  private final ByteBuffer encrypted;
  private boolean isFirstByte;

  /** Thrown when the other end does not speak TLS. */
  static final class PlainTextException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  TlsChannel(ByteChannel channel, SSLEngine engine) throws SSLException {
    this.channel = channel;
    this.engine = engine;
    int packet = engine.getSession().getPacketBufferSize();
    received = ByteBuffer.allocate(packet);
    decrypted = ByteBuffer.allocate(packet).flip();
    encrypted = ByteBuffer.allocate(packet).flip();
    isFirstByte = !engine.getUseClientMode();
    engine.beginHandshake();
  }

  /** Continues the handshake as far as possible, and returns whether it is complete. */
  boolean handshake() throws IOException {
    while (true) {
      switch (engine.getHandshakeStatus()) {
        case NEED_TASK -> engine.getDelegatedTask().run();
        case NEED_WRAP -> {
          if (!flush()) {
            return false;
          }
          wrap(ByteBuffer.allocate(0));
        }
        case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
          if (!unwrap()) {
            return false;
          }
        }
        case FINISHED, NOT_HANDSHAKING -> {
          return true;
        }
      }
    }
  }

  Credentials.PeerCertificate peerCertificate() throws SSLException {
    return Credentials.PeerCertificate.of(
        (X509Certificate) engine.getSession().getPeerCertificates()[0]);
  }

  /**
   * Writes as much as the socket accepts. The last record may stay buffered until {@link #flush}.
   */
  void write(ByteBuffer from) throws IOException {
    while (from.hasRemaining() && flush()) {
      wrap(from);
    }
  }

  private void wrap(ByteBuffer from) throws IOException {
    SSLEngineResult result;
    try {
      result = engine.wrap(from, encrypted.clear());
    } finally {
      encrypted.flip();
    }
    flush();
    if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesProduced() == 0) {
      throw new EOFException("the TLS session has ended");
    }
  }

  /** Writes buffered bytes, and returns whether none are left. */
  boolean flush() throws IOException {
    if (encrypted.hasRemaining()) {
      channel.write(encrypted);
    }
    return !encrypted.hasRemaining();
  }

  /** Sends the alert of a failed handshake. */
  void sendAlert() throws IOException {
    if (flush()) {
      wrap(ByteBuffer.allocate(0));
    }
  }

  /** Reads what has arrived, and returns the number of bytes. */
  int read(ByteBuffer into) throws IOException {
    while (!decrypted.hasRemaining()) {
      if (!handshake() || !unwrap()) {
        return 0;
      }
    }
    int count = Math.min(into.remaining(), decrypted.remaining());
    into.put(decrypted.slice(decrypted.position(), count));
    decrypted.position(decrypted.position() + count);
    return count;
  }

  /** Whether bytes are buffered here. The selector does not know about them. */
  boolean hasBuffered() {
    return decrypted.hasRemaining() || received.position() > 0;
  }

  /** Decrypts one record; false when it has not arrived completely. */
  private boolean unwrap() throws IOException {
    while (received.position() == 0 || !decrypt()) {
      int count = channel.read(received);
      if (count < 0 || (count == 0 && !received.hasRemaining())) {
        throw new EOFException("closed by the other endpoint");
      }
      if (count == 0) {
        return false;
      }
      if (isFirstByte && received.get(0) != HANDSHAKE_RECORD) {
        throw new PlainTextException();
      }
      isFirstByte = false;
    }
    return true;
  }

  private boolean decrypt() throws IOException {
    try {
      return switch (engine.unwrap(received.flip(), decrypted.compact()).getStatus()) {
        case OK -> true;
        case BUFFER_UNDERFLOW -> false;
        case CLOSED, BUFFER_OVERFLOW -> throw new EOFException("the TLS session has ended");
      };
    } finally {
      received.compact();
      decrypted.flip();
    }
  }
}
