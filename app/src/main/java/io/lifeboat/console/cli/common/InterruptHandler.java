package io.lifeboat.console.cli.common;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Cancels running work gracefully on Ctrl+C, before the process exits. */
public final class InterruptHandler {
  private static final Logger log = LoggerFactory.getLogger(InterruptHandler.class);
  private static final long CLOSE_LIMIT_S = 40;

  private InterruptHandler() {}

  public interface Work {
    int run() throws InterruptedException, UserErrorException;
  }

  /** Runs the work on this thread, which is interrupted at shutdown. */
  public static int runInterruptibly(Work work) throws InterruptedException, UserErrorException {
    Thread running = Thread.currentThread();
    CountDownLatch ended = new CountDownLatch(1);
    Thread hook =
        new Thread(
            () -> {
              running.interrupt();
              try {
                ended.await(CLOSE_LIMIT_S, TimeUnit.SECONDS);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "run-interrupted");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return work.run();
    } finally {
      ended.countDown();
      removeHook(hook);
    }
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      log.debug("The process is ending already, the hook has done its work", e);
    }
  }
}
