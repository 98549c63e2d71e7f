package io.lifeboat.cluster.text;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** The checksum with which Lifeboat's small text files end. */
public final class TextChecksum {
  private TextChecksum() {}

  /** The CRC-32C of the text in ISO 8859-1, as eight hexadecimal digits. */
  public static String crc32c(String text) {
    CRC32C checksum = new CRC32C();
    checksum.update(text.getBytes(StandardCharsets.ISO_8859_1));
    return HexFormat.of().toHexDigits((int) checksum.getValue());
  }
}
