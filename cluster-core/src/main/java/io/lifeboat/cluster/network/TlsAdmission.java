package io.lifeboat.cluster.network;

import io.lifeboat.cluster.environment.Socket;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.security.Credentials;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a new TLS connection may carry messages. After the handshake, the connecting end
 * sends its port and its verdict on the peer's certificate. The accepting end answers with its own
 * verdict, so both know the reason for a refusal.
 */
final class TlsAdmission {
  /** The human-readable answer to a connection without TLS. */
  static final String NEEDS_TLS =
      "Lifeboat: this port accepts only TLS 1.3 with a pinned certificate.\n";

  private static final Logger log = LoggerFactory.getLogger(TlsAdmission.class);
  private static final int VERDICT_BYTES = Integer.BYTES + 1;
  private static final int DISCARDED_BYTES = 16 * 1024;
  private static final byte ACCEPTED = -1;

  private final Socket channel;
  private final TlsChannel tls;
  private final TlsProtection protection;
  private final int ownPort;
  private final boolean isClient;
  private final ByteBuffer theirs = ByteBuffer.allocate(VERDICT_BYTES);
  private int peerPort;
  private Credentials.@Nullable PeerCertificate shown;
  private @Nullable RefusedException plainTextRefusal;

  /** Starts an admission. The peer's port is 0 at the accepting end. */
  TlsAdmission(
      Socket channel, TlsChannel tls, TlsProtection protection, int ownPort, int peerPort) {
    this.channel = channel;
    this.tls = tls;
    this.protection = protection;
    this.ownPort = ownPort;
    this.peerPort = peerPort;
    this.isClient = peerPort != 0;
  }

  int peerPort() {
    return peerPort;
  }

  /**
   * Whether a certificate that was accepted has since expired or been removed from the address
   * book.
   */
  boolean isRevoked(TlsProtection now) {
    return shown != null && now.verifyPeer(peerPort, shown) != null;
  }

  /**
   * Continues as far as possible, and returns whether both ends have accepted each other.
   *
   * @throws RefusedException when one of them has not
   */
  boolean advance() throws IOException {
    if (plainTextRefusal != null) {
      return discardInput(plainTextRefusal);
    }
    try {
      return tls.handshake() && exchangeVerdicts();
    } catch (TlsChannel.PlainTextException e) {
      channel.write(StandardCharsets.US_ASCII.encode(NEEDS_TLS));
      plainTextRefusal = protection.reportRefusalOfPeer(peerPort, RefusalReason.NOT_TLS);
      channel.shutdownOutput();
      return false;
    } catch (SSLException e) {
      log.debug("A handshake failed", e);
      sendAlert();
      // The JDK identifies an alert from the peer only by this text.
      boolean byPeer = isClient && String.valueOf(e.getMessage()).contains("Received fatal alert");
      throw byPeer
          ? protection.reportRefusalByPeer(peerPort, RefusalReason.HANDSHAKE_FAILED)
          : protection.reportRefusalOfPeer(peerPort, RefusalReason.HANDSHAKE_FAILED);
    }
  }

  /** Lets the caller close first, because a reset would break its writes before it reads why. */
  private boolean discardInput(RefusedException refusal) throws IOException {
    if (channel.read(ByteBuffer.allocate(DISCARDED_BYTES)) < 0) {
      throw refusal;
    }
    return false;
  }

  private void sendAlert() {
    try {
      tls.sendAlert();
    } catch (IOException e) {
      log.trace("The session has ended with its alert", e);
    }
  }

  private boolean exchangeVerdicts() throws IOException {
    if (isClient && shown == null) {
      verifyPeer();
    }
    while (theirs.hasRemaining()) {
      if (tls.read(theirs) == 0) {
        return false;
      }
    }
    if (!isClient) {
      peerPort = theirs.getInt(0);
    }
    int verdict = theirs.get(Integer.BYTES);
    if (verdict != ACCEPTED) {
      // Only a member may make this end report a refusal in that member's name.
      RefusalReason mine = protection.verifyPeer(peerPort, tls.peerCertificate());
      throw mine != null
          ? protection.reportRefusalOfPeer(peerPort, mine)
          : protection.reportRefusalByPeer(
              peerPort,
              RefusalReason.values()[
                  Math.clamp(verdict, 0, RefusalReason.HANDSHAKE_FAILED.ordinal())]);
    }
    if (!isClient) {
      verifyPeer();
    }
    return true;
  }

  private void verifyPeer() throws IOException {
    shown = tls.peerCertificate();
    RefusalReason reason = protection.verifyPeer(peerPort, shown);
    tls.write(
        ByteBuffer.allocate(VERDICT_BYTES)
            .putInt(ownPort)
            .put(reason == null ? ACCEPTED : (byte) reason.ordinal())
            .flip());
    if (reason != null) {
      throw protection.reportRefusalOfPeer(peerPort, reason);
    }
  }
}
