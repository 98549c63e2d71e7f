package io.lifeboat.cluster.storage.keyvalue;

import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Injects real damage into one replica's memory for faults. It does not report the damage;
 * comparisons must find it.
 */
public final class StateCorruptor {
  private volatile @Nullable KeyValueState state;
  private final AtomicReference<@Nullable WrongPut> nextPut = new AtomicReference<>();

  private record WrongPut(@Nullable String key, Consumer<Change> then) {
    boolean isFor(String written) {
      return key == null || key.equals(written);
    }
  }

  /**
   * A changed value.
   *
   * @param before the old or the correct value
   * @param after the value that was then read from memory
   * @param index the index of the write, or 0 when there was none
   */
  public record Change(String key, String before, String after, long index) {}

  void attach(KeyValueState next) {
    state = next;
  }

  /**
   * Changes a value in memory without updating checksum and digest. Call it on the replica's state
   * thread.
   *
   * @param key the key; if it is empty, {@code random} chooses one
   * @param value the wrong value; null, or the right one, flips a bit
   * @return the change as it was then read from memory, or null when there is no such key
   */
  public @Nullable Change changeSilently(String key, @Nullable String value, Random random) {
    KeyValueState now = state;
    if (now == null) {
      return null;
    }
    String chosen = key.isEmpty() ? now.randomKey(random) : key;
    Versioned before = chosen == null ? null : now.peek(chosen);
    if (chosen == null || before == null) {
      return null;
    }
    String wrong =
        value == null || value.equals(before.value()) ? flipOneBit(before.value()) : value;
    now.changeSilently(chosen, new Versioned(wrong, before.version(), before.revision()));
    Versioned after = now.peek(chosen);
    return after == null ? null : new Change(chosen, before.value(), after.value(), 0);
  }

  /**
   * Makes the replica apply the next write with a wrong value.
   *
   * @param key the key whose next write is meant; null for any key
   * @param then called on the state thread when it has happened
   * @return false when such a fault is already waiting
   */
  public boolean corruptNextPut(@Nullable String key, Consumer<Change> then) {
    return nextPut.compareAndSet(null, new WrongPut(key, then));
  }

  /**
   * Cancels {@link #corruptNextPut}; false when it has already taken effect or was never requested.
   */
  public boolean cancelPutCorruption() {
    return nextPut.getAndSet(null) != null;
  }

  /** Every write of the replica goes through here. */
  Versioned put(KeyValueState to, String key, String value, long index) {
    WrongPut pending = nextPut.get();
    if (pending == null || !pending.isFor(key) || !nextPut.compareAndSet(pending, null)) {
      return to.put(key, value, index);
    }
    Versioned wrong = to.put(key, corruptValue(value), index);
    Versioned held = to.peek(key);
    pending
        .then()
        .accept(new Change(key, value, held == null ? wrong.value() : held.value(), index));
    return wrong;
  }

  /** A realistic bug: the text is reversed. */
  private static String corruptValue(String value) {
    String reversed = new StringBuilder(value).reverse().toString();
    return reversed.equals(value) ? value + "?" : reversed;
  }

  public static String flipOneBit(String value) {
    if (value.isEmpty()) {
      return "\u0001";
    }
    // Near the start, where a table shows it. A number stays a number: 100 becomes 900.
    boolean isNumber = "0189".indexOf(value.charAt(0)) >= 0;
    int at = isNumber ? 0 : Math.min(value.length() / 2, Byte.SIZE);
    return value.substring(0, at)
        + (char) (value.charAt(at) ^ (isNumber ? 8 : 1))
        + value.substring(at + 1);
  }
}
