package io.lifeboat.cluster.security;

import com.google.common.hash.Hashing;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;

/**
 * A private key (EC P-256) and its certificate.
 *
 * @param key PKCS #8 in Base64
 * @param certificate DER in Base64
 */
public record Identity(String key, String certificate) {
  static final String SIGNATURE = "SHA256withECDSA";

  /** Creates a new key with a self-signed certificate. */
  public static Identity issue(String owner, Instant from, Instant until) {
    return issue(owner, from, until, new SecureRandom());
  }

  static Identity issue(String owner, Instant from, Instant until, SecureRandom random) {
    try {
      CertificateWriter.Party self = CertificateWriter.Party.withNewKey(owner, random);
      return CertificateWriter.issue(self, self, CertificateWriter.Purpose.PINNED, from, until);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has the curve P-256", e);
    }
  }

  PrivateKey privateKey() {
    try {
      return KeyFactory.getInstance("EC")
          .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(key)));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("not a private key", e);
    }
  }

  public X509Certificate x509() {
    return x509(certificate);
  }

  static X509Certificate x509(String base64) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(Base64.getDecoder().decode(base64)));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("not a certificate", e);
    }
  }

  public Instant notAfter() {
    return x509().getNotAfter().toInstant();
  }

  public String fingerprint() {
    return sha256(Base64.getDecoder().decode(certificate));
  }

  static String sha256(byte[] bytes) {
    return Hashing.sha256().hashBytes(bytes).toString();
  }

  static byte[] sign(PrivateKey key, byte[] content, SecureRandom random)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance(SIGNATURE);
    signature.initSign(key, random);
    signature.update(content);
    return signature.sign();
  }

  /** Leaves the private key out, so that it cannot get into a log. */
  @Override
  public String toString() {
    return fingerprint();
  }
}
