package io.lifeboat.cluster.node;

/** Notices when a measure of progress stands still. Any change counts, also one to an old value. */
final class StallDetector {
  private final long allowedRepeats;
  private long last;
  private long repeats = -1;

  StallDetector(long allowedRepeats) {
    this.allowedRepeats = allowedRepeats;
  }

  /** Takes the next sample, and returns whether its value has been repeated too often. */
  boolean isStalled(long progress) {
    repeats = progress == last ? repeats + 1 : 0;
    last = progress;
    return repeats > allowedRepeats;
  }
}
