package io.lifeboat.cluster.security;

import io.lifeboat.cluster.security.CertificateWriter.Party;
import io.lifeboat.cluster.security.CertificateWriter.Purpose;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Issues certificates for 127.0.0.1, for programs that check chains and not fingerprints. */
public final class CertificateAuthority {
  private static final Duration LIFE = Duration.ofDays(365);

  private final Party self;
  private final Identity identity;

  public CertificateAuthority(String name, Instant now) throws GeneralSecurityException {
    self = Party.withNewKey(name, new SecureRandom());
    identity =
        CertificateWriter.issue(
            self,
            self,
            Purpose.AUTHORITY,
            now.minus(LIFE.multipliedBy(2)),
            now.plus(LIFE.multipliedBy(8)));
  }

  public Identity identity() {
    return identity;
  }

  /** A certificate for the coming year. */
  public Identity issueAt(String owner, Instant now) {
    return issueUntil(owner, now.plus(LIFE));
  }

  /** A certificate for the year before this time. */
  public Identity issueUntil(String owner, Instant until) {
    try {
      return CertificateWriter.issue(
          Party.withNewKey(owner, new SecureRandom()),
          self,
          Purpose.LOOPBACK,
          until.minus(LIFE).minus(IdentityFiles.BACKDATED),
          until);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the authority's own certificate was issued the same way", e);
    }
  }

  /** The context of a client that shows this identity, and trusts only this authority. */
  public SSLContext contextOf(Identity client) throws GeneralSecurityException, IOException {
    char[] password = {};
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, password);
    store.setCertificateEntry("authority", identity.x509());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    store.setKeyEntry(
        "client", client.privateKey(), password, new X509Certificate[] {client.x509()});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
