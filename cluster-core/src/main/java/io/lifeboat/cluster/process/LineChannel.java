package io.lifeboat.cluster.process;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lines of UTF-8 text over two streams. Processes, classes, exercises and the terminal send each
 * message as one line. Calls block; a sender that must not block uses a {@link LineQueue}.
 */
public final class LineChannel {
  private static final Logger LOG = LoggerFactory.getLogger(LineChannel.class);
  private static final int MAX_LINE_BYTES = 8 * 1024 * 1024;

  private final InputStream in;
  private final OutputStream out;
  private final byte[] buffer = new byte[8_192];
  private int position;
  private int limit;

  public LineChannel(InputStream in, OutputStream out) {
    this.in = in;
    this.out = out;
  }

  public static LineChannel of(SocketChannel socket) {
    return new LineChannel(Channels.newInputStream(socket), Channels.newOutputStream(socket));
  }

  /** Writes a line. If the stream is buffered, its owner flushes it. */
  public void send(String line) throws IOException {
    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Waits for the next line.
   *
   * @throws EOFException if the stream ends first; an incomplete line is dropped
   * @throws ProtocolException if the line is too long
   */
  public String receive(int maxBytes) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    while (true) {
      fillBuffer();
      int start = position;
      while (position < limit && buffer[position] != '\n') {
        position++;
      }
      line.write(buffer, start, position - start);
      if (line.size() > maxBytes) {
        throw new ProtocolException("a line of more than " + maxBytes + " bytes");
      }
      if (position < limit) {
        position++;
        return line.toString(StandardCharsets.UTF_8);
      }
    }
  }

  private void fillBuffer() throws IOException {
    if (position == limit) {
      int count = in.read(buffer);
      if (count < 0) {
        throw new EOFException();
      }
      position = 0;
      limit = count;
    }
  }

  /** Reads on the calling thread until the stream ends or a line is too long, and closes it. */
  public static void read(InputStream stream, Consumer<String> lines) {
    try (stream) {
      LineChannel channel = new LineChannel(stream, OutputStream.nullOutputStream());
      while (true) {
        dispatch(channel.receive(MAX_LINE_BYTES), lines);
      }
    } catch (IOException e) {
      LOG.debug("The other end has gone: {}", e.toString());
    }
  }

  private static void dispatch(String line, Consumer<String> lines) {
    try {
      lines.accept(line);
    } catch (RuntimeException e) {
      LOG.warn("A line of another process is skipped", e);
    }
  }
}
