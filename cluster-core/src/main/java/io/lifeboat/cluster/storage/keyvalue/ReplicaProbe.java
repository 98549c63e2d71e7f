package io.lifeboat.cluster.storage.keyvalue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows the state of one replica from outside: its digest right after each of the last commands.
 * The apply thread writes, any thread reads. Only the last {@value #CAPACITY} digests are kept, so
 * a replica that is far behind cannot be compared.
 */
public final class ReplicaProbe implements ReplicaView {
  static final int CAPACITY = 8192;

  /** How many changed entries are buffered until a listener is set. */
  private static final int CHANGES_KEPT = 64;

  private final long[] indices = new long[CAPACITY];
  private final long[] digests = new long[CAPACITY];
  private long lastIndex;
  private int nextSlot;
  private int count;
  final UndoLog undo = new UndoLog();
  private final StateCorruptor corruptor = new StateCorruptor();
  private final Map<Long, CompletableFuture<MarkedState>> expected = new ConcurrentHashMap<>();
  private final AtomicLong correction = new AtomicLong();
  private volatile @Nullable KeyValueState state;
  private volatile long lastWriteIndex;
  private volatile long stagedRestore;
  private final List<ChangedEntry> changes = new ArrayList<>();
  private @Nullable Consumer<ChangedEntry> whenChanged;
  private volatile boolean wasChanged;
  private volatile long clearedIndex;

  /** Called by the replica after it applied the command at {@code index}. */
  public synchronized void onApplied(long index, long digest) {
    if (index <= lastIndex) {
      discardFrom(index);
    }
    indices[nextSlot] = index;
    digests[nextSlot] = digest;
    nextSlot = (nextSlot + 1) % CAPACITY;
    count = Math.min(count + 1, CAPACITY);
    lastIndex = index;
  }

  /** Called when a snapshot replaced the replica's state. */
  synchronized void onRestored(long index, long digest) {
    count = 0;
    nextSlot = 0;
    lastIndex = 0;
    lastWriteIndex = index;
    correction.set(0);
    undo.restart(index);
    if (index > 0) {
      onApplied(index, digest);
    }
  }

  /** Called by a replica's new state machine, which this probe shows from now on. */
  void attach(KeyValueState next) {
    state = next;
    corruptor.attach(next);
  }

  /** Called when a backup has replaced all entries but the settings. */
  void onBackupRestored(long index, KeyValueState restored) {
    synchronized (changes) {
      attach(restored);
      if (!restored.hasChangedEntries()) {
        clearCorruption(index);
      }
    }
  }

  /** Notes that the restore at this index left no changed entry. A repeated call does nothing. */
  public void clearCorruption(long index) {
    synchronized (changes) {
      if (index != clearedIndex) {
        clearedIndex = index;
        wasChanged = false;
      }
    }
  }

  /** The argument of the last {@link #clearCorruption}, or 0. */
  public long clearedIndex() {
    return clearedIndex;
  }

  /**
   * Reports an entry that was changed in memory, found by the replica or by a check of a copy. A
   * check can outlast the state that it reads, and its findings then no longer count.
   */
  @Override
  public void reportCorruption(ChangedEntry change) {
    Consumer<ChangedEntry> listener;
    synchronized (changes) {
      KeyValueState now = state;
      if (now != null && !now.isChanged(change.key())) {
        return;
      }
      wasChanged = true;
      listener = whenChanged;
      if (listener == null && changes.size() < CHANGES_KEPT) {
        changes.add(change);
      }
    }
    if (listener != null) {
      listener.accept(change);
    }
  }

  /**
   * Sets a listener for changed entries, which also receives earlier ones. Callable from any
   * thread.
   */
  @Override
  public void onCorruption(Consumer<ChangedEntry> listener) {
    List<ChangedEntry> before;
    synchronized (changes) {
      whenChanged = listener;
      before = List.copyOf(changes);
      changes.clear();
    }
    before.forEach(listener);
  }

  /**
   * Whether a changed entry was found since the start or the last restore. The replica then no
   * longer answers reads.
   */
  @Override
  public boolean isCorrupted() {
    return wasChanged;
  }

  /** Called by the replica after a command that may have changed the state. */
  void onWrite(long index) {
    lastWriteIndex = index;
  }

  /**
   * Called by the replica when it applies a mark. It does nothing when no request waits for the
   * mark.
   */
  void onMark(long mark, Supplier<MarkedState> copy) {
    CompletableFuture<MarkedState> waiting = expected.remove(mark);
    if (waiting != null) {
      waiting.complete(copy.get());
    }
  }

  /** Called by the replica before each command. */
  long takeCorrection() {
    return correction.getAndSet(0);
  }

  /**
   * The replica's current value of a key. It may be behind.
   *
   * @throws ChangedInMemoryException when a changed entry was found in its memory
   */
  @Override
  public @Nullable Versioned get(String key) {
    KeyValueState now = state;
    if (wasChanged) {
      throw new ChangedInMemoryException(key);
    }
    return now == null ? null : now.get(key);
  }

  /**
   * The replica's current entries with a prefix: see {@link KeyValueOperations#SCAN}.
   *
   * @throws ChangedInMemoryException when a changed entry was found in its memory
   */
  public @Nullable Versioned scan(String prefix) {
    KeyValueState now = state;
    if (wasChanged) {
      throw new ChangedInMemoryException(prefix);
    }
    return now == null ? null : now.scan(prefix);
  }

  @Override
  public CompletableFuture<Excerpt> excerpt(Excerpt.Query query) {
    return CompletableFuture.completedFuture(
        undo.excerpt(Objects.requireNonNullElseGet(state, KeyValueState::new), query));
  }

  @Override
  public void scrub() {
    KeyValueState now = state;
    if (now != null) {
      now.scrub();
    }
  }

  /**
   * Requests a copy of the state at a mark. Call this before the mark is submitted. The future
   * completes on the replica's state thread, or never; then call {@link #forgetMark}.
   */
  @Override
  public CompletableFuture<MarkedState> expectMark(long mark) {
    return expected.computeIfAbsent(mark, m -> new CompletableFuture<>());
  }

  @Override
  public void forgetMark(long mark) {
    expected.remove(mark);
  }

  /**
   * Corrects the incremental digest, so that it agrees with the state in memory even after damage.
   *
   * @param error see {@link StateSummary#digestError}
   */
  @Override
  public void correctDigest(long error) {
    correction.addAndGet(error);
  }

  /** The index of the last command applied that may have changed the state. */
  @Override
  public long lastWrite() {
    return lastWriteIndex;
  }

  @Override
  public long storedBytes() {
    KeyValueState now = state;
    return now == null ? 0 : now.bytes();
  }

  void setStagedRestore(long restore) {
    stagedRestore = restore;
  }

  /** The id of the restore whose entries are staged, or 0. */
  @Override
  public long stagedRestore() {
    return stagedRestore;
  }

  /** Injects damage into this replica's memory. */
  public StateCorruptor tamper() {
    return corruptor;
  }

  /** The index of the last command applied, 0 before the first. */
  @Override
  public synchronized long lastIndex() {
    return lastIndex;
  }

  /** The digest right after the command at {@code index}, if it is still kept. */
  @Override
  public synchronized OptionalLong digestAt(long index) {
    int low = 0;
    int high = count - 1;
    int oldest = Math.floorMod(nextSlot - count, CAPACITY);
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int slot = (oldest + middle) % CAPACITY;
      if (indices[slot] == index) {
        return OptionalLong.of(digests[slot]);
      } else if (indices[slot] < index) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return OptionalLong.empty();
  }

  /** The digests that are kept for later indices, by index. */
  public synchronized Map<Long, Long> digestsAfter(long index) {
    Map<Long, Long> later = new TreeMap<>();
    for (int back = 1; back <= count; back++) {
      int slot = Math.floorMod(nextSlot - back, CAPACITY);
      if (indices[slot] <= index) {
        break;
      }
      later.put(indices[slot], digests[slot]);
    }
    return later;
  }

  private void discardFrom(long index) {
    while (count > 0) {
      int last = Math.floorMod(nextSlot - 1, CAPACITY);
      if (indices[last] < index) {
        break;
      }
      nextSlot = last;
      count--;
    }
  }
}
