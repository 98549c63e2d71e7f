package io.lifeboat.cluster.security;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Writes a minimal self-signed certificate (RFC 5280 §4.1) in DER. The JDK signs and reads
 * certificates, but can create them only with keytool, which needs one process per certificate.
 */
final class SelfSignedCertificate {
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

  private SelfSignedCertificate() {}

  static byte[] create(String owner, KeyPair keys, Instant from, Instant until)
      throws GeneralSecurityException {
    byte[] name =
        encodeValue(
            SEQUENCE,
            encodeValue(SET, encodeValue(SEQUENCE, COMMON_NAME, encodeText(UTF8_STRING, owner))));
    byte[] validity =
        encodeValue(
            SEQUENCE,
            encodeText(GENERALIZED_TIME, TIME.format(from)),
            encodeText(GENERALIZED_TIME, TIME.format(until)));
    byte[] signed =
        encodeValue(
            SEQUENCE,
            encodeValue(INTEGER, new byte[] {1}),
            ECDSA_WITH_SHA256,
            name,
            validity,
            name,
            keys.getPublic().getEncoded());
    return encodeValue(
        SEQUENCE,
        signed,
        ECDSA_WITH_SHA256,
        encodeValue(BIT_STRING, new byte[1], Identity.sign(keys.getPrivate(), signed)));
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
