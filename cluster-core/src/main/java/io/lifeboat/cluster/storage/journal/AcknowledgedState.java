package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file next to a node's log with the last state that the node acknowledged to others: the index
 * of its last entry, its term and its vote. Raft relies on both (§5.2, §5.3). If the log ends
 * earlier, or the engine is in another term, the node has lost data. The engine has no such record
 * and accepts a shorter log as complete. A Paxos node stores only the number of its last record.
 *
 * <p>The state is written before a response is sent, into memory that the operating system keeps
 * when the process ends. It is not flushed with each entry, so the Raft thread does not wait. After
 * a power failure it may name an earlier index.
 *
 * <p>Two slots are written alternately, each with a checksum. If the process ends while it writes,
 * the other slot is valid and correct, because the response was not sent yet.
 *
 * <p>A slot also holds the first index whose {@link RecordChecksums} may be outdated. Only versions
 * up to 1.3.0, which wrote those later, leave such an index. It has a separate checksum, because
 * files of still earlier versions lack it. For the same reason, a third checksum covers the last
 * {@link Commit}, and whether the engine's term or vote is being written.
 */
public final class AcknowledgedState implements AutoCloseable {
  private static final int PLACES = 2;
  private static final int PLACE = 64;
  private static final int CONTENT = 36;
  private static final int COMMIT_AT = 48;

  /** No term was stored yet. */
  private static final long NO_TERM = -1;

  private final Arena arena = Arena.ofShared();
  private final MemorySegment mapping;
  private final ByteBuffer bytes;
  private final ByteBuffer place = ByteBuffer.allocate(PLACE);
  private final CRC32C crc = new CRC32C();
  private long sequence;
  private long acknowledged;
  private long term;
  private long vote;
  private boolean closed;

  private long outdatedFrom;
  private Commit commit;
  private boolean changingTerm;

  /**
   * The stored state.
   *
   * @param acknowledged the last index that the node acknowledged; 0 for none
   * @param term null when none was stored yet
   * @param vote the engine's vote in that term; null for none
   */
  public record State(long acknowledged, @Nullable Long term, @Nullable NodeId vote) {
    /** Whether the engine has the same term and vote. */
    public boolean hasSameTermAndVote(State other) {
      return Objects.equals(term, other.term) && Objects.equals(vote, other.vote);
    }
  }

  /**
   * The last entry that the node knew to be committed.
   *
   * @param term only its lower 31 bits are kept
   */
  public record Commit(long index, long term) {
    static final Commit NONE = new Commit(0, 0);

    public Commit {
      term &= Integer.MAX_VALUE;
    }
  }

  private record Slot(
      long sequence,
      long acknowledged,
      long term,
      long vote,
      long outdatedFrom,
      Commit commit,
      boolean changingTerm) {
    static final Slot NONE = new Slot(0, 0, NO_TERM, 0, Long.MAX_VALUE, Commit.NONE, false);
  }

  private AcknowledgedState(FileChannel channel, byte[] stored) throws IOException {
    // On a full disk this write fails with an exception. A hole in the mapping would raise SIGBUS.
    ByteBuffer slots = ByteBuffer.wrap(Arrays.copyOf(stored, PLACES * PLACE));
    while (slots.hasRemaining()) {
      channel.write(slots);
    }
    this.mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) PLACES * PLACE, arena);
    this.bytes = mapping.asByteBuffer();
    Slot newest = readNewestSlot(slots);
    this.sequence = newest.sequence;
    this.acknowledged = newest.acknowledged;
    this.term = newest.term;
    this.vote = newest.vote;
    this.commit = newest.commit;
    this.changingTerm = newest.changingTerm;
    this.outdatedFrom = newest.outdatedFrom;
  }

  private static Path file(NodeId node, Path directory) {
    return directory.resolve(node + ".mark");
  }

  /**
   * Opens a node's file for writing. A missing or damaged file starts empty. {@link #read} checks
   * beforehand whether this is allowed.
   */
  public static AcknowledgedState open(NodeId node, Path directory) throws IOException {
    Files.createDirectories(directory);
    try (FileChannel channel =
        FileChannel.open(
            file(node, directory),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      return new AcknowledgedState(channel, FileLease.readAllBytes(file(node, directory)));
    }
  }

  /**
   * The state that the previous process of a node stored; empty when there is none.
   *
   * @throws MarkDamagedException when both slots are damaged
   */
  public static Optional<State> read(NodeId node, Path directory) throws IOException {
    ByteBuffer bytes = readFile(node, directory);
    Slot newest = readNewestSlot(bytes);
    if (newest.sequence == 0) {
      if (isEmpty(bytes)) {
        return Optional.empty();
      }
      throw new MarkDamagedException(file(node, directory));
    }
    return Optional.of(state(newest.acknowledged, newest.term, newest.vote));
  }

  /**
   * The first index whose stored checksum may belong to a replaced record; {@link Long#MAX_VALUE}
   * when there is none, or the file is missing or damaged.
   */
  static long readOutdatedFrom(NodeId node, Path directory) throws IOException {
    return readNewestSlot(readFile(node, directory)).outdatedFrom;
  }

  /** Whether the process ended between {@link #beginTermChange} and {@link #recordTermAndVote}. */
  static boolean wasChangingTerm(NodeId node, Path directory) throws IOException {
    return readNewestSlot(readFile(node, directory)).changingTerm;
  }

  private static ByteBuffer readFile(NodeId node, Path directory) throws IOException {
    try {
      return ByteBuffer.wrap(FileLease.readAllBytes(file(node, directory)));
    } catch (NoSuchFileException never) {
      return ByteBuffer.allocate(0);
    }
  }

  /** The very first write begins with the end of the second slot, and may have got no further. */
  private static boolean isEmpty(ByteBuffer bytes) {
    for (int at = 0; at < Math.min(bytes.capacity(), PLACE + CONTENT); at++) {
      if (bytes.get(at) != 0) {
        return false;
      }
    }
    return true;
  }

  /** The valid slot that was written last, or {@link Slot#NONE}. */
  private static Slot readNewestSlot(ByteBuffer bytes) {
    if (bytes.capacity() < PLACES * PLACE) {
      return Slot.NONE;
    }
    Slot first = readSlot(bytes.slice(0, PLACE));
    Slot second = readSlot(bytes.slice(PLACE, PLACE));
    return second.sequence > first.sequence ? second : first;
  }

  private static Slot readSlot(ByteBuffer slot) {
    CRC32C crc = new CRC32C();
    if (!isIntact(slot, 0, CONTENT, crc) || slot.getLong(0) <= 0) {
      return Slot.NONE;
    }
    long outdated =
        isIntact(slot, CONTENT, COMMIT_AT, crc) ? slot.getLong(CONTENT) : Long.MAX_VALUE;
    boolean hasCommit = isIntact(slot, COMMIT_AT, PLACE, crc);
    int termAndFlag = slot.getInt(COMMIT_AT + Long.BYTES);
    return new Slot(
        slot.getLong(),
        slot.getLong(),
        slot.getLong(),
        slot.getLong(),
        outdated,
        hasCommit ? new Commit(slot.getLong(COMMIT_AT), termAndFlag) : Commit.NONE,
        hasCommit && termAndFlag < 0);
  }

  /** Each part of a slot ends with a checksum that continues the one of the part before it. */
  private static boolean isIntact(ByteBuffer slot, int from, int to, CRC32C crc) {
    crc.update(slot.slice(from, to - from - Integer.BYTES));
    return slot.getInt(to - Integer.BYTES) == (int) crc.getValue();
  }

  /**
   * The node is about to acknowledge all entries up to this index.
   *
   * @param lastIndex the end of its log, which may have been truncated since the last call
   */
  public synchronized void recordAcknowledged(long index, long lastIndex) {
    persist(Math.min(Math.max(acknowledged, index), lastIndex));
  }

  /** The node is about to send entries up to this index, or counts them as its own. */
  public synchronized void recordAppended(long lastIndex) {
    persist(Math.max(acknowledged, lastIndex));
  }

  /** Removes the checksums outside the log, and those that are outdated. Call this at the start. */
  public synchronized void trim(RecordChecksums checksums, long firstIndex, long lastIndex)
      throws IOException {
    checksums.retain(firstIndex, Math.min(lastIndex, outdatedFrom - 1));
    if (outdatedFrom != Long.MAX_VALUE) {
      outdatedFrom = Long.MAX_VALUE;
      writeSlot();
    }
  }

  /** Entries after this index are about to be removed, because a new leader requires it. */
  public synchronized void recordTruncation(long lastKept) {

    persist(Math.min(acknowledged, lastKept));
  }

  /** The engine's file is about to get a later term or another vote. */
  public synchronized void beginTermChange() {
    changingTerm = true;
    writeSlot();
  }

  /** Returns when the state would survive a power failure. */
  public synchronized void flush() {
    if (!closed) {
      Environment.current().resources().flush(mapping::force);
    }
  }

  /** The engine's file has this term and this vote. */
  public synchronized void recordTermAndVote(long engineTerm, @Nullable NodeId votedFor) {
    term = engineTerm;
    vote = votedFor == null ? 0 : votedFor.number();
    changingTerm = false;
    writeSlot();
  }

  /** The node is about to apply the entries up to this one. */
  public synchronized void recordCommit(Commit last) {
    commit = last;
    writeSlot();
  }

  /** Its index is 0 when none was stored. */
  public synchronized Commit lastCommit() {
    return commit;
  }

  /** The current state. */
  public synchronized State state() {
    return state(acknowledged, term, vote);
  }

  private static State state(long acknowledged, long term, long vote) {
    return new State(
        acknowledged, term == NO_TERM ? null : term, vote == 0 ? null : NodeId.of((int) vote));
  }

  private void persist(long index) {
    if (closed || (sequence > 0 && index == acknowledged)) {
      return;
    }

    acknowledged = index;

    writeSlot();
  }

  private void writeSlot() {
    if (closed) {
      return;
    }
    sequence++;
    place.clear().putLong(sequence).putLong(acknowledged).putLong(term).putLong(vote);
    crc.reset();
    crc.update(place.flip());
    place.clear().position(CONTENT - Integer.BYTES);
    place.putInt((int) crc.getValue()).putLong(outdatedFrom);
    crc.update(place.array(), CONTENT, Long.BYTES);
    place.putInt((int) crc.getValue());
    place.putLong(commit.index).putInt((int) commit.term | (changingTerm ? Integer.MIN_VALUE : 0));
    crc.update(place.array(), COMMIT_AT, Long.BYTES + Integer.BYTES);
    place.putInt((int) crc.getValue());
    int at = (int) (sequence % PLACES) * PLACE;
    // The later parts come first, so that the newest valid slot never lacks them.
    bytes.put(at + CONTENT, place, CONTENT, PLACE - CONTENT);
    VarHandle.storeStoreFence();
    bytes.put(at, place, 0, CONTENT);
  }

  /** Stops writing and unmaps the file, because a new process may use or delete it. */
  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      arena.close();
    }
  }

  /** Thrown when the file of a node was damaged. */
  public static final class MarkDamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    MarkDamagedException(Path file) {
      super(Objects.requireNonNull(file.getFileName()) + " is damaged");
    }
  }
}
