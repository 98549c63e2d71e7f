package io.lifeboat.cluster.checker.linearizability;

import java.util.Arrays;

/** An immutable bit set of small numbers. Equal sets have equal word arrays. */
final class Slots {
  static final Slots NONE = new Slots(new long[0]);

  private final long[] words;

  private Slots(long[] words) {
    this.words = words;
  }

  boolean has(int slot) {
    int word = slot >> 6;
    return word < words.length && (words[word] & 1L << slot) != 0;
  }

  Slots with(int slot) {
    if (has(slot)) {
      return this;
    }
    long[] more = Arrays.copyOf(words, Math.max(words.length, (slot >> 6) + 1));
    more[slot >> 6] |= 1L << slot;
    return new Slots(more);
  }

  Slots without(int slot) {
    if (!has(slot)) {
      return this;
    }
    long[] fewer = words.clone();
    fewer[slot >> 6] &= ~(1L << slot);
    int length = fewer.length;
    while (length > 0 && fewer[length - 1] == 0) {
      length--;
    }
    return length == 0 ? NONE : new Slots(Arrays.copyOf(fewer, length));
  }

  boolean isSubsetOf(Slots other) {
    for (int word = 0; word < words.length; word++) {
      long more = word < other.words.length ? ~other.words[word] : -1;
      if ((words[word] & more) != 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Slots slots && Arrays.equals(words, slots.words);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(words);
  }
}
