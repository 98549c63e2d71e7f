package io.lifeboat.cluster.concurrent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a cluster that may hang. */
public final class Closing {
  private static final Logger LOG = LoggerFactory.getLogger(Closing.class);

  private Closing() {}

  /** Closes on another thread, which goes on after the limit or an interruption. */
  public static void within(long limitMs, Runnable close) throws InterruptedException {
    Thread closer = Thread.ofPlatform().name("scenario-close").daemon().start(close);
    closer.join(limitMs);
    if (closer.isAlive()) {
      LOG.warn("the cluster was not closed within {} ms", limitMs);
    }
  }
}
