package io.lifeboat.cluster.security;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The data that one end of a connection needs to authenticate itself and its peer.
 *
 * @param book the owner of each pinned fingerprint; during a renewal an owner has two
 * @param clockAheadSeconds the skew of this end's wall clock
 */
public record Credentials(Identity identity, Map<String, NodeId> book, long clockAheadSeconds) {
  public Credentials {
    book = ImmutableMap.copyOf(book);
  }

  /** The fields of a certificate that are checked. */
  public record PeerCertificate(String fingerprint, Instant from, Instant until) {
    public static PeerCertificate of(X509Certificate certificate) {
      try {
        return new PeerCertificate(
            Identity.sha256(certificate.getEncoded()),
            certificate.getNotBefore().toInstant(),
            certificate.getNotAfter().toInstant());
      } catch (GeneralSecurityException e) {
        throw new IllegalArgumentException("a certificate that was read can be written", e);
      }
    }
  }

  /**
   * Why the other end is refused; null when it is accepted.
   *
   * @param claimed who the other end should be; null when that is not a member
   */
  public @Nullable RefusalReason refusalReason(
      @Nullable NodeId claimed, PeerCertificate shown, Instant trueTime) {
    NodeId owner = book.get(shown.fingerprint());
    if (owner == null) {
      return RefusalReason.UNKNOWN_KEY;
    }
    if (!owner.equals(claimed)) {
      return RefusalReason.WRONG_OWNER;
    }
    Instant now = trueTime.plusSeconds(clockAheadSeconds);
    if (now.isBefore(shown.from())) {
      return RefusalReason.NOT_YET_VALID;
    }
    return now.isAfter(shown.until()) ? RefusalReason.EXPIRED : null;
  }
}
