package io.lifeboat.cluster.process;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends lines on its own thread, so that the sender never blocks, even when the other process is
 * suspended.
 */
public final class LineQueue {
  private static final Logger LOG = LoggerFactory.getLogger(LineQueue.class);
  private static final int MAX_WAITING = 16_384;
  private static final long MAX_WAITING_CHARS = 16L * 1024 * 1024;

  /** No message is empty, so this can mark the end. */
  private static final String END = "";

  private final BlockingQueue<String> waiting = new LinkedBlockingQueue<>(MAX_WAITING + 1);
  private final AtomicLong waitingChars = new AtomicLong();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final String name;
  private boolean isOverflowing;

  public LineQueue(String name, OutputStream out) {
    this.name = name;
    Thread.ofPlatform().daemon().name(name + "-out").start(() -> write(out));
  }

  /** Reserves standard output for lines. Anything else that is printed goes to standard error. */
  public static LineQueue ofStandardOutput() {
    System.setOut(
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    return new LineQueue("standard", new FileOutputStream(FileDescriptor.out));
  }

  /**
   * Queues a line. Returns false if it is dropped because the queue is full or the stream has
   * ended.
   */
  public synchronized boolean send(String line) {
    if (line.isEmpty() || ended.isDone()) {
      return false;
    }
    boolean isFull = waiting.size() >= MAX_WAITING || waitingChars.get() > MAX_WAITING_CHARS;
    if (isFull && !isOverflowing) {
      LOG.warn("Lines to {} are dropped, because it does not read them", name);
    }
    isOverflowing = isFull;
    if (isFull) {
      return false;
    }
    waitingChars.addAndGet(line.length());
    return waiting.offer(line);
  }

  /** Closes the stream after the queued lines are sent. */
  public CompletableFuture<Void> close() {
    var _ = waiting.offer(END);
    return ended;
  }

  private void write(OutputStream stream) {
    try (OutputStream out = new BufferedOutputStream(stream)) {
      LineChannel channel = new LineChannel(InputStream.nullInputStream(), out);
      for (String line = waiting.take(); !line.equals(END); line = waiting.take()) {
        channel.send(line);
        waitingChars.addAndGet(-line.length());
        if (waiting.isEmpty()) {
          out.flush();
        }
      }
    } catch (IOException e) {
      LOG.debug("The other end has gone: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ended.complete(null);
    }
  }
}
