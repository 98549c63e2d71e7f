package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.collect.BinarySearch;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** A list of numbers to which one thread appends and which any thread reads. */
final class LongColumn {
  private static final int BITS = 14;
  private static final int CHUNK = 1 << BITS;

  private volatile long[][] chunks = new long[0][];
  private final AtomicInteger size = new AtomicInteger();

  int size() {
    return size.get();
  }

  /** Only one thread may append. */
  void add(long value) {
    int at = size.get();
    long[][] known = chunks;
    if (at >> BITS == known.length) {
      known = Arrays.copyOf(known, known.length + 1);
      known[known.length - 1] = new long[CHUNK];
      chunks = known;
    }
    known[at >> BITS][at & (CHUNK - 1)] = value;
    size.setRelease(at + 1);
  }

  long get(int index) {
    Objects.checkIndex(index, size.get());
    return chunks[index >> BITS][index & (CHUNK - 1)];
  }

  /** How many of the first numbers are at most this value. The numbers must be sorted. */
  int countUpTo(long value, int among) {
    return BinarySearch.first(0, among, i -> get(i) > value);
  }
}
