package io.lifeboat.cluster.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Values by log index or term, for a limited number of the highest keys. Immutable: a new book
 * shares all but one chunk with the previous one. When it is full, the lowest chunk is dropped, and
 * values below the lowest remaining key are ignored.
 */
final class BoundedIndexMap<V> {
  private static final int CHUNK = 64;

  /** Chunks in ascending order, none of them empty. */
  private final Chunk[] chunks;

  private final int capacity;
  private final int size;
  private final long forgottenUpTo;

  /** Sorted keys, each with its value. Never changed. */
  private static final class Chunk {
    final long[] keys;
    final Object[] values;

    Chunk(long[] keys, Object[] values) {
      this.keys = keys;
      this.values = values;
    }

    int length() {
      return keys.length;
    }

    long firstKey() {
      return keys[0];
    }

    Chunk withValue(int place, Object value) {
      Object[] next = Arrays.copyOf(values, values.length);
      next[place] = value;
      return new Chunk(keys, next);
    }

    Chunk withInsertion(int place, long key, Object value) {
      long[] nextKeys = Arrays.copyOf(keys, keys.length + 1);
      Object[] nextValues = Arrays.copyOf(values, values.length + 1);
      System.arraycopy(keys, place, nextKeys, place + 1, keys.length - place);
      System.arraycopy(values, place, nextValues, place + 1, values.length - place);
      nextKeys[place] = key;
      nextValues[place] = value;
      return new Chunk(nextKeys, nextValues);
    }

    Chunk slice(int from, int to) {
      return new Chunk(Arrays.copyOfRange(keys, from, to), Arrays.copyOfRange(values, from, to));
    }
  }

  private BoundedIndexMap(Chunk[] chunks, int capacity, int size, long forgottenUpTo) {
    this.chunks = chunks;
    this.capacity = capacity;
    this.size = size;
    this.forgottenUpTo = forgottenUpTo;
  }

  static <V> BoundedIndexMap<V> ofCapacity(int capacity) {
    return new BoundedIndexMap<>(new Chunk[0], capacity, 0, Long.MIN_VALUE);
  }

  int size() {
    return size;
  }

  @Nullable V get(long key) {
    int chunk = chunkOf(key);
    if (chunk < 0) {
      return null;
    }
    int place = Arrays.binarySearch(chunks[chunk].keys, key);
    return place < 0 ? null : castValue(chunks[chunk].values[place]);
  }

  /** The value of the highest key below this one, or null. */
  @Nullable V lowerValue(long key) {
    int chunk = chunkOf(key - 1);
    if (chunk < 0) {
      return null;
    }
    int place = Arrays.binarySearch(chunks[chunk].keys, key - 1);
    int floor = place >= 0 ? place : -place - 2;
    return floor < 0 ? null : castValue(chunks[chunk].values[floor]);
  }

  /** Sets the value of a key. */
  BoundedIndexMap<V> with(long key, V value) {
    if (key <= forgottenUpTo) {
      return this;
    }
    int chunk = Math.max(0, chunkOf(key));
    if (chunks.length == 0) {
      Chunk only = new Chunk(new long[] {key}, new Object[] {value});
      return new BoundedIndexMap<>(new Chunk[] {only}, capacity, 1, forgottenUpTo);
    }
    Chunk old = chunks[chunk];
    int place = Arrays.binarySearch(old.keys, key);
    if (place >= 0) {
      Chunk[] next = copyOfChunks();
      next[chunk] = old.withValue(place, value);
      return new BoundedIndexMap<>(next, capacity, size, forgottenUpTo);
    }
    return withChunk(chunk, old.withInsertion(-place - 1, key, value)).trimToCapacity();
  }

  /** The values that fit, the highest key first. */
  List<V> descendingValues(Predicate<V> fits) {
    List<V> found = new ArrayList<>();
    for (int chunk = chunks.length - 1; chunk >= 0; chunk--) {
      Object[] values = chunks[chunk].values;
      for (int i = values.length - 1; i >= 0; i--) {
        if (fits.test(castValue(values[i]))) {
          found.add(castValue(values[i]));
        }
      }
    }
    return found;
  }

  private BoundedIndexMap<V> withChunk(int chunk, Chunk grown) {
    if (grown.length() <= CHUNK) {
      Chunk[] next = copyOfChunks();
      next[chunk] = grown;
      return new BoundedIndexMap<>(next, capacity, size + 1, forgottenUpTo);
    }
    // At the end the full chunk stays full; elsewhere it is split in half.
    int cut = chunk == chunks.length - 1 ? CHUNK : CHUNK / 2;
    Chunk[] next = new Chunk[chunks.length + 1];
    System.arraycopy(chunks, 0, next, 0, chunk);
    next[chunk] = grown.slice(0, cut);
    next[chunk + 1] = grown.slice(cut, grown.length());
    System.arraycopy(chunks, chunk + 1, next, chunk + 2, chunks.length - chunk - 1);
    return new BoundedIndexMap<>(next, capacity, size + 1, forgottenUpTo);
  }

  /** The first compiler tier makes {@code clone} a call into the virtual machine. */
  private Chunk[] copyOfChunks() {
    Chunk[] copy = new Chunk[chunks.length];
    System.arraycopy(chunks, 0, copy, 0, copy.length);
    return copy;
  }

  private BoundedIndexMap<V> trimToCapacity() {
    if (size <= capacity || chunks.length < 2) {
      return this;
    }
    Chunk gone = chunks[0];
    return new BoundedIndexMap<>(
        Arrays.copyOfRange(chunks, 1, chunks.length),
        capacity,
        size - gone.length(),
        gone.keys[gone.length() - 1]);
  }

  /** The last chunk that starts at or below this key, or -1. */
  private int chunkOf(long key) {
    int low = 0;
    int high = chunks.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (chunks[middle].firstKey() <= key) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return high;
  }

  @SuppressWarnings("unchecked") // Only {@code with} adds values, and it takes a V.
  private V castValue(Object value) {
    return (V) value;
  }
}
