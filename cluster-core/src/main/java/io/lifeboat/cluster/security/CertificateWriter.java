package io.lifeboat.cluster.security;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Writes a minimal certificate (RFC 5280 §4.1) in DER. The JDK signs and reads certificates, but
 * can create them only with keytool, which needs one process per certificate.
 */
final class CertificateWriter {
  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int UTF8_STRING = 0x0c;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final byte[] ECDSA_WITH_SHA256 =
      HexFormat.of().parseHex("300a06082a8648ce3d040302");
  private static final byte[] COMMON_NAME = HexFormat.of().parseHex("0603550403");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final byte[] VERSION_3 = HexFormat.of().parseHex("a003020102");
  private static final int EXTENSIONS = 0xa3;

  private CertificateWriter() {}

  /** What a certificate may be used for. */
  enum Purpose {
    /** Only its fingerprint counts. */
    PINNED(""),
    /** basicConstraints=critical,CA:true and keyUsage=critical,keyCertSign. */
    AUTHORITY("300f0603551d130101ff040530030101ff" + "300e0603551d0f0101ff040403020204"),
    /** subjectAltName=IP:127.0.0.1 and extendedKeyUsage=serverAuth,clientAuth. */
    LOOPBACK(
        "300f0603551d110408300687047f000001"
            + "301d0603551d250416301406082b0601050507030106082b06010505070302");

    private final String extensions;

    Purpose(String extensions) {
      this.extensions = extensions;
    }
  }

  /**
   * The subject or the issuer of a certificate.
   *
   * @param random for its serial numbers and signatures
   */
  record Party(String name, KeyPair keys, SecureRandom random) {
    static Party withNewKey(String name, SecureRandom random) throws GeneralSecurityException {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), random);
      return new Party(name, generator.generateKeyPair(), random);
    }

    private byte[] encodeName() {
      return encodeValue(
          SEQUENCE,
          encodeValue(SET, encodeValue(SEQUENCE, COMMON_NAME, encodeText(UTF8_STRING, name))));
    }
  }

  static Identity issue(Party subject, Party issuer, Purpose purpose, Instant from, Instant until)
      throws GeneralSecurityException {
    byte[] extensions = HexFormat.of().parseHex(purpose.extensions);
    byte[] none = {};
    long serial = issuer.random.nextLong(1, Long.MAX_VALUE);
    byte[] signed =
        encodeValue(
            SEQUENCE,
            extensions.length == 0 ? none : VERSION_3,
            encodeValue(INTEGER, BigInteger.valueOf(serial).toByteArray()),
            ECDSA_WITH_SHA256,
            issuer.encodeName(),
            encodeValue(
                SEQUENCE,
                encodeText(GENERALIZED_TIME, TIME.format(from)),
                encodeText(GENERALIZED_TIME, TIME.format(until))),
            subject.encodeName(),
            subject.keys.getPublic().getEncoded(),
            extensions.length == 0
                ? none
                : encodeValue(EXTENSIONS, encodeValue(SEQUENCE, extensions)));
    byte[] signature = Identity.sign(issuer.keys.getPrivate(), signed, issuer.random);
    Base64.Encoder base64 = Base64.getEncoder();
    return new Identity(
        base64.encodeToString(subject.keys.getPrivate().getEncoded()),
        base64.encodeToString(
            encodeValue(
                SEQUENCE,
                signed,
                ECDSA_WITH_SHA256,
                encodeValue(BIT_STRING, new byte[1], signature))));
  }

  private static byte[] encodeText(int tag, String text) {
    return encodeValue(tag, text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] encodeValue(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    // For lengths of 128 and above, the first byte gives the number of length bytes.
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> Byte.SIZE);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
