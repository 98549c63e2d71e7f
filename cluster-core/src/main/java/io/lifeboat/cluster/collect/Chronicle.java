package io.lifeboat.cluster.collect;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Predicate;

/**
 * An immutable, bounded list that is optimised for frequent appends. A new list shares all but its
 * last chunk with the previous one, so adding an event does not copy two thousand others.
 */
public final class Chronicle<E> extends AbstractList<E> implements RandomAccess {
  private static final int CHUNK = 64;

  private final int capacity;

  /** Chunks of {@value #CHUNK}. The last one is only as long as necessary. */
  private final Object[][] chunks;

  /** How many elements at the start of the first chunk are no longer in the list. */
  private final int skipped;

  private final int size;
  private final long dropped;

  private Chronicle(int capacity, Object[][] chunks, int skipped, int size, long dropped) {
    this.capacity = capacity;
    this.chunks = chunks;
    this.skipped = skipped;
    this.size = size;
    this.dropped = dropped;
  }

  public static <E> Chronicle<E> ofCapacity(int capacity) {
    return new Chronicle<>(capacity, new Object[0][], 0, 0, 0);
  }

  /** How many elements were dropped. */
  public long droppedCount() {
    return dropped;
  }

  public Chronicle<E> plus(E element) {
    int last = chunks.length - 1;
    boolean full = chunks.length == 0 || chunks[last].length == CHUNK;
    Object[][] next = copy(full ? chunks.length + 1 : chunks.length);
    if (full) {
      next[chunks.length] = new Object[] {element};
    } else {
      Object[] tail = Arrays.copyOf(chunks[last], chunks[last].length + 1);
      tail[tail.length - 1] = element;
      next[last] = tail;
    }
    if (size < capacity) {
      return new Chronicle<>(capacity, next, skipped, size + 1, dropped);
    }
    boolean chunkGone = skipped + 1 == CHUNK;
    return new Chronicle<>(
        capacity,
        chunkGone ? Arrays.copyOfRange(next, 1, next.length) : next,
        chunkGone ? 0 : skipped + 1,
        size,
        dropped + 1);
  }

  /** The elements that were added since an earlier version of this list and are still in it. */
  public List<E> since(Chronicle<E> earlier) {
    long known = earlier.dropped + earlier.size - dropped;
    return subList(Math.clamp(known, 0, size), size);
  }

  /** Replaces the element at this position. */
  public Chronicle<E> with(int index, E element) {
    int at = skipped + Objects.checkIndex(index, size);
    Object[][] next = copy(chunks.length);
    next[at / CHUNK] = Arrays.copyOf(next[at / CHUNK], next[at / CHUNK].length);
    next[at / CHUNK][at % CHUNK] = element;
    return new Chronicle<>(capacity, next, skipped, size, dropped);
  }

  /**
   * Up to this many of the last elements that fit, the latest first.
   *
   * @param from the first position to search, counted with the dropped elements
   */
  @SuppressWarnings("unchecked") // As in get.
  public List<E> last(int most, long from, Predicate<? super E> fits) {
    List<E> found = new ArrayList<>();
    int first = skipped + Math.clamp(from - dropped, 0, size);
    for (int at = skipped + size - 1; at >= first && found.size() < most; at--) {
      E element = (E) chunks[at / CHUNK][at % CHUNK];
      if (fits.test(element)) {
        found.add(element);
      }
    }
    return found;
  }

  private Object[][] copy(int length) {
    Object[][] next = new Object[length][];
    System.arraycopy(chunks, 0, next, 0, chunks.length);
    return next;
  }

  @Override
  @SuppressWarnings(
      "unchecked") // Only {@code plus} and {@code with} add elements, and they take an E.
  public E get(int index) {
    int at = skipped + Objects.checkIndex(index, size);
    return (E) chunks[at / CHUNK][at % CHUNK];
  }

  @Override
  public int size() {
    return size;
  }
}
