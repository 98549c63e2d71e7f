package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.fact.Fact;
import java.util.function.Consumer;

/**
 * Reports when open requests stay without any answer, and for how long clients then asked in vain.
 * All times are in microseconds. Not thread-safe.
 */
final class AvailabilityMonitor {
  private static final long NEVER = -1;

  private final Consumer<Fact> facts;
  private final long unavailableAfter;

  private boolean isUnavailable;
  private long unservedSince = NEVER;
  private long askingSince = NEVER;
  private long askedInVain;

  AvailabilityMonitor(Consumer<Fact> facts, long unavailableAfter) {
    this.facts = facts;
    this.unavailableAfter = unavailableAfter;
  }

  void onRequest(long now) {
    if (unservedSince == NEVER) {
      unservedSince = now;
    }
    if (isUnavailable && askingSince == NEVER) {
      askingSince = now;
    }
  }

  void onServed(long now, boolean hasOpenRequests) {
    if (isUnavailable) {
      stopAsking(now);
      facts.accept(new Fact.ServiceAvailable(askedInVain / 1_000));
      isUnavailable = false;
      askedInVain = 0;
    }
    unservedSince = hasOpenRequests ? now : NEVER;
  }

  /** The store's refusal is an answer. */
  void onRefusedByStore(long now) {
    unservedSince = now;
  }

  /** Time without requests does not count. */
  void onIdle(long now) {
    stopAsking(now);
    unservedSince = NEVER;
  }

  /** Time in which the machine slept does not count. */
  void onWoke(long asleepSince, long now) {
    if (unservedSince != NEVER) {
      unservedSince = now;
    }
    if (askingSince != NEVER) {
      stopAsking(asleepSince);
      askingSince = now;
    }
  }

  void check(long now) {
    if (!isUnavailable && unservedSince != NEVER && now - unservedSince > unavailableAfter) {
      isUnavailable = true;
      askingSince = unservedSince;
      facts.accept(new Fact.ServiceUnavailable(unservedSince));
    }
  }

  private void stopAsking(long now) {
    if (askingSince != NEVER) {
      askedInVain += Math.max(0, now - askingSince);
      askingSince = NEVER;
    }
  }
}
