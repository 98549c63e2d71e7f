package io.lifeboat.cluster.engine.etcd;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * As much of HTTP/1.1 as etcd uses. The JDK's clients may send a request again, and cannot say
 * whether a failed one was sent at all.
 */
final class Http {
  private static final Logger LOG = LoggerFactory.getLogger(Http.class);
  private static final int MAX_LINE_CHARS = 4_096;
  private static final int MAX_HEADERS = 64;
  private static final int CONNECT_MS = 1_000;

  private Http() {}

  /** The first line of a request or response, and its header lines. */
  record Head(String line, List<String> headers) {
    static Head read(InputStream in) throws IOException {
      String first = readLine(in);
      List<String> headers = new ArrayList<>();
      for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
        if (headers.size() == MAX_HEADERS) {
          throw new IOException("too many headers");
        }
        headers.add(line);
      }
      return new Head(first, headers);
    }

    /** The path of a request, or the status code of a response. */
    String subject() {
      String[] words = line.split(" ", -1);
      return words.length > 1 ? words[1] : "";
    }

    /** The value of a header; empty text if it is missing. */
    String header(String name) {
      return headers.stream()
          .filter(each -> isNamed(each, name))
          .map(each -> each.substring(name.length() + 1).strip())
          .findFirst()
          .orElse("");
    }

    private static boolean isNamed(String header, String name) {
      return header.regionMatches(true, 0, name + ":", 0, name.length() + 1);
    }

    Head without(String name) {
      return new Head(line, headers.stream().filter(each -> !isNamed(each, name)).toList());
    }

    /** This head for a connection that ends with the response. */
    byte[] toClosingBytes() {
      String lines =
          without("Connection").headers.stream()
              .map(each -> each + "\r\n")
              .collect(Collectors.joining());
      return (line + "\r\n" + lines + "Connection: close\r\n\r\n")
          .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The body that follows this head in the stream. */
    InputStream body(InputStream in) throws IOException {
      if (header("Transfer-Encoding").equalsIgnoreCase("chunked")) {
        return new Body(in, 0, true);
      }
      String length = header("Content-Length");
      return new Body(in, length.isEmpty() ? 0 : parseSize(length, 10), false);
    }
  }

  /** A body of known length, or one in chunks. It ends with an exception if it is cut short. */
  private static final class Body extends InputStream {
    private final InputStream in;
    private long remainingBytes;
    private boolean hasMoreChunks;

    Body(InputStream in, long length, boolean chunked) {
      this.in = in;
      this.remainingBytes = length;
      this.hasMoreChunks = chunked;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      if (remainingBytes == 0 && hasMoreChunks) {
        startChunk();
      }
      if (remainingBytes == 0) {
        return -1;
      }
      int count = in.read(into, offset, (int) Math.min(length, remainingBytes));
      if (count < 0) {
        throw new EOFException("the body is incomplete");
      }
      remainingBytes -= count;
      return count;
    }

    private void startChunk() throws IOException {
      String size = readLine(in);
      remainingBytes = parseSize(size.isEmpty() ? readLine(in) : size, 16);
      hasMoreChunks = remainingBytes > 0;
      for (boolean trailers = !hasMoreChunks; trailers; ) {
        trailers = !readLine(in).isEmpty();
      }
    }
  }

  private static long parseSize(String text, int radix) throws IOException {
    try {
      return Integer.toUnsignedLong(Integer.parseUnsignedInt(text, radix));
    } catch (NumberFormatException e) {
      throw new IOException("not a size: " + text, e);
    }
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.length() == MAX_LINE_CHARS) {
        throw new EOFException("the connection ended, or a line is too long");
      }
      line.append((char) next);
    }
    return line.toString().stripTrailing();
  }

  /** Thrown when a request was certainly not sent. */
  static final class NotSentException extends IOException {
    private static final long serialVersionUID = 1L;

    NotSentException(@Nullable Throwable cause) {
      super("connection refused", cause);
    }
  }

  static Socket connect(int port) throws NotSentException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(EtcdPorts.HOST, port), CONNECT_MS);
      return socket;
    } catch (IOException e) {
      close(socket);
      throw new NotSentException(e);
    }
  }

  static void close(Closeable resource) {
    try {
      resource.close();
    } catch (IOException e) {
      LOG.debug("Not closed", e);
    }
  }
}
