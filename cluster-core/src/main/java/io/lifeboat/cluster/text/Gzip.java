package io.lifeboat.cluster.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Files in gzip. The content decides how a file is read, and the name how it is written. A file may
 * have an attachment in the extra field of its header, which other programs skip.
 */
public final class Gzip {
  public static final String SUFFIX = ".gz";
  public static final int MAX_ATTACHMENT_BYTES = 16 * 1024 * 1024;

  static final int MAGIC = 0x8B1F;
  static final int DEFLATE = 8;
  static final int HAS_EXTRA = 4;

  /** The two letters that name a part of the extra field, and its length. */
  static final int FIELD_HEADER_BYTES = 4;

  private static final byte[] FIELD_NAME = {'L', 'B'};
  private static final int MAX_FIELD_BYTES = 0xFFFF - FIELD_HEADER_BYTES;
  private static final int UNKNOWN_SYSTEM = 0xFF;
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

  static boolean isAttachment(byte[] extra) {
    return extra.length >= FIELD_HEADER_BYTES
        && extra[0] == FIELD_NAME[0]
        && extra[1] == FIELD_NAME[1];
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
      writeHeader(attachment, from, MAX_FIELD_BYTES, out);
      writeBody(InputStream.nullInputStream(), out);
    }
    writeHeader(attachment, from, attachment.length - from, out);
    writeBody(content, out);
  }

  private static void writeHeader(byte[] attachment, int from, int length, OutputStream out)
      throws IOException {
    writeNumber(MAGIC, 2, out);
    out.write(
        new byte[] {
          DEFLATE, (byte) (length == 0 ? 0 : HAS_EXTRA), 0, 0, 0, 0, 0, (byte) UNKNOWN_SYSTEM
        });
    if (length > 0) {
      writeNumber(FIELD_HEADER_BYTES + (long) length, 2, out);
      out.write(FIELD_NAME);
      writeNumber(length, 2, out);
      out.write(attachment, from, length);
    }
  }

  private static void writeBody(InputStream content, OutputStream out) throws IOException {
    CRC32 checksum = new CRC32();
    try (Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
      DeflaterOutputStream body = new DeflaterOutputStream(out, deflater, PIECE);
      long size = new CheckedInputStream(content, checksum).transferTo(body);
      body.finish();
      writeNumber(checksum.getValue(), 4, out);
      writeNumber(size, 4, out);
    }
  }

  private static void writeNumber(long value, int bytes, OutputStream out) throws IOException {
    for (int i = 0; i < bytes; i++) {
      out.write((int) (value >> (8 * i)));
    }
  }
}
