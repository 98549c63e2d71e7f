package io.lifeboat.console.application.training.join;

import io.lifeboat.console.application.files.SocketFile;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies between the standard streams that ssh provides and the socket of an exercise. */
public final class Relay {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);

  /** An instructor who starts a drill replaces the cluster, and the socket with it. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final Duration RETRY = Duration.ofMillis(200);

  private Relay() {}

  /** Returns when one side has ended; false when there is no exercise. */
  public static boolean run(Path file) {
    SocketChannel found = SocketFile.connect(file);
    for (long left = PATIENCE.dividedBy(RETRY); found == null && left > 0; left--) {
      LockSupport.parkNanos(RETRY.toNanos());
      found = SocketFile.connect(file);
    }
    if (found == null) {
      return false;
    }
    OutputStream up = Channels.newOutputStream(found);
    Thread.ofPlatform().daemon().name("relay").start(() -> copy(System.in, up));
    copy(Channels.newInputStream(found), new FileOutputStream(FileDescriptor.out));
    return true;
  }

  private static void copy(InputStream from, OutputStream to) {
    try (to) {
      from.transferTo(to);
    } catch (IOException e) {
      log.debug("One side has gone: {}", e.toString());
    }
  }
}
