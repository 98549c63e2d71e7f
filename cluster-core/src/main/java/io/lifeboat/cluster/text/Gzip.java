package io.lifeboat.cluster.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.apache.commons.compress.compressors.gzip.ExtraField;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.apache.commons.io.output.CloseShieldOutputStream;

/**
 * Files in gzip. The content decides how a file is read, and the name how it is written. A file may
 * have an attachment in the extra field of its header, which other programs skip.
 */
public final class Gzip {
  public static final String SUFFIX = ".gz";
  public static final int MAX_ATTACHMENT_BYTES = 16 * 1024 * 1024;

  static final int MAGIC = 0x8B1F;

  /** Names the attachment's part of the extra field. */
  static final String FIELD_NAME = "LB";

  /** The name of a part, and its length. */
  static final int FIELD_HEADER_BYTES = 4;

  private static final int MAX_FIELD_BYTES = 0xFFFF - FIELD_HEADER_BYTES;
  private static final int PIECE = 64 * 1024;

  private Gzip() {}

  /** Whether a file of this name is to be written in gzip. */
  public static boolean isAskedFor(String fileName) {
    return fileName.toLowerCase(Locale.ROOT).endsWith(SUFFIX);
  }

  public static String withoutSuffix(String fileName) {
    return isAskedFor(fileName)
        ? fileName.substring(0, fileName.length() - SUFFIX.length())
        : fileName;
  }

  /** Whether these first bytes of a file are those of gzip. No text starts like that. */
  public static boolean isCompressed(byte[] head) {
    return head.length >= 2 && head[0] == (byte) MAGIC && head[1] == (byte) (MAGIC >> 8);
  }

  /** False for a pipe, because it can be read only once. */
  public static boolean isCompressed(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return isCompressed(in.readNBytes(2));
    }
  }

  /**
   * The content of a file: a {@link GzipInput} if it is compressed. The caller limits how much it
   * reads.
   */
  public static InputStream open(Path file) throws IOException {
    PushbackInputStream in = new PushbackInputStream(Files.newInputStream(file), 2);
    try {
      byte[] head = in.readNBytes(2);
      in.unread(head);
      return isCompressed(head) ? new GzipInput(in) : in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Empty if the file has none, is not compressed, or does not exist. */
  public static byte[] attachment(Path file) throws IOException {
    if (!isCompressed(file)) {
      return new byte[0];
    }
    try (GzipInput in = new GzipInput(Files.newInputStream(file))) {
      in.read();
      return in.attachment();
    }
  }

  /**
   * Compresses the content, and leaves both streams open.
   *
   * @param attachment may be empty
   */
  public static void write(InputStream content, byte[] attachment, OutputStream out)
      throws IOException {
    int from = 0;
    // What does not fit into one header goes into members without content.
    for (; attachment.length - from > MAX_FIELD_BYTES; from += MAX_FIELD_BYTES) {
      byte[] part = Arrays.copyOfRange(attachment, from, from + MAX_FIELD_BYTES);
      writeMember(InputStream.nullInputStream(), part, out);
    }
    writeMember(content, Arrays.copyOfRange(attachment, from, attachment.length), out);
  }

  private static void writeMember(InputStream content, byte[] attachment, OutputStream out)
      throws IOException {
    GzipParameters parameters = new GzipParameters();
    parameters.setBufferSize(PIECE);
    if (attachment.length > 0) {
      parameters.setExtraField(new ExtraField().addSubField(FIELD_NAME, attachment));
    }
    try (var member =
        new GzipCompressorOutputStream(CloseShieldOutputStream.wrap(out), parameters)) {
      content.transferTo(member);
    }
  }
}
