package io.lifeboat.cluster.history;

import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.cluster.text.GzipInput;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** The content of a history, read by position. Thread-safe. */
interface HistoryBytes extends Closeable {
  /**
   * Opens a file, and unpacks it if it is in gzip.
   *
   * @param mostUnpacked the limit for the content of a compressed file
   */
  static HistoryBytes open(Path file, long mostUnpacked) throws IOException {
    HistoryBytes bytes = new OfFile(FileChannel.open(file, StandardOpenOption.READ));
    try {
      return Gzip.isCompressed(bytes.read(0, 2)) ? new UnpackedBytes(bytes, mostUnpacked) : bytes;
    } catch (IOException e) {
      bytes.close();
      throw e;
    }
  }

  long size() throws IOException;

  /** Reads this many bytes, or fewer at the end. */
  byte[] read(long from, int most) throws IOException;

  /** How the compressed data ends; whole if the file is not compressed. */
  GzipInput.End end();

  /** Reads from the start. Closing the stream leaves this open. */
  default InputStream stream() {
    return new InputStream() {
      private long position;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
      }

      @Override
      public int read(byte[] into, int from, int most) throws IOException {
        byte[] got = HistoryBytes.this.read(position, most);
        System.arraycopy(got, 0, into, from, got.length);
        position += got.length;
        return got.length == 0 && most > 0 ? -1 : got.length;
      }
    };
  }

  /** A new file that only its owner can read, and that is deleted when it is closed. */
  static FileChannel temporaryFile() throws IOException {
    Path file = Files.createTempFile("lifeboat-unpacked-", ".jsonl");
    return FileChannel.open(
        file,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  /** The bytes of a file, which may still grow. */
  record OfFile(FileChannel file) implements HistoryBytes {
    @Override
    public GzipInput.End end() {
      return GzipInput.End.WHOLE;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public byte[] read(long from, int most) throws IOException {
      ByteBuffer buffer = ByteBuffer.allocate(Math.clamp(file.size() - from, 0, most));
      while (buffer.hasRemaining()) {
        int got = file.read(buffer, from + buffer.position());
        if (got < 0) {
          break;
        }
      }
      return buffer.hasRemaining()
          ? Arrays.copyOf(buffer.array(), buffer.position())
          : buffer.array();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
