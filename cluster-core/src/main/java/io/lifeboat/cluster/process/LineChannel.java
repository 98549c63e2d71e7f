package io.lifeboat.cluster.process;

import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lines of text over two streams. Sending never blocks, even when the other process is suspended.
 */
public final class LineChannel {
  private static final Logger LOG = LoggerFactory.getLogger(LineChannel.class);
  private static final int MOST_CHARS = 8 * 1024 * 1024;
  private static final int MOST_WAITING = 16_384;
  private static final long MOST_WAITING_CHARS = 16L * 1024 * 1024;

  /** No message is empty, so this can mark the end. */
  private static final String END = "";

  private final BlockingQueue<String> waiting = new LinkedBlockingQueue<>(MOST_WAITING + 1);
  private final AtomicLong waitingChars = new AtomicLong();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  public LineChannel(String name, OutputStream out) {
    Thread.ofPlatform().daemon().name(name + "-out").start(() -> write(out));
  }

  /** Reserves standard output for lines. Anything else that is printed goes to standard error. */
  public static LineChannel ofStandardOutput() {
    System.setOut(
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    return new LineChannel("standard", new FileOutputStream(FileDescriptor.out));
  }

  /**
   * Queues a line. Returns false if it is dropped because the queue is full or the stream has
   * ended.
   */
  public synchronized boolean send(String line) {
    if (line.isEmpty()
        || ended.isDone()
        || waiting.size() >= MOST_WAITING
        || waitingChars.get() > MOST_WAITING_CHARS) {
      return false;
    }
    waitingChars.addAndGet(line.length());
    return waiting.offer(line);
  }

  /** Waits until few lines are queued, so that a long answer does not displace others. */
  public synchronized void awaitCapacity() throws InterruptedException {
    while (!ended.isDone()
        && (waitingChars.get() > MOST_WAITING_CHARS / 8 || waiting.size() > MOST_WAITING / 8)) {
      wait();
    }
  }

  /** Closes the stream after the queued lines are sent. */
  public CompletableFuture<Void> close() {
    var _ = waiting.offer(END);
    return ended;
  }

  private void write(OutputStream stream) {
    try (Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8))) {
      for (String line = waiting.take(); !line.equals(END); line = waiting.take()) {
        out.append(line).append('\n');
        waitingChars.addAndGet(-line.length());
        if (waiting.isEmpty()) {
          out.flush();
          signalDrained();
        }
      }
    } catch (IOException e) {
      LOG.debug("The other end has gone: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ended.complete(null);
      signalDrained();
    }
  }

  private synchronized void signalDrained() {
    notifyAll();
  }

  /**
   * Reads on the calling thread until the stream ends or a line is too long. An incomplete last
   * line is dropped.
   */
  public static void read(InputStream stream, Consumer<String> lines) {
    StringBuilder line = new StringBuilder();
    char[] buffer = new char[8_192];
    try (Reader in = new InputStreamReader(stream, StandardCharsets.UTF_8)) {
      for (int count = in.read(buffer);
          count >= 0 && line.length() <= MOST_CHARS;
          count = in.read(buffer)) {
        int from = 0;
        for (int i = 0; i < count; i++) {
          if (buffer[i] == '\n') {
            dispatchLine(line.append(buffer, from, i - from).toString(), lines);
            line.setLength(0);
            from = i + 1;
          }
        }
        line.append(buffer, from, count - from);
      }
    } catch (IOException e) {
      LOG.debug("The other end has gone: {}", e.toString());
    }
  }

  private static void dispatchLine(String line, Consumer<String> lines) {
    try {
      lines.accept(line);
    } catch (RuntimeException e) {
      LOG.warn("A line of another process is skipped", e);
    }
  }
}
