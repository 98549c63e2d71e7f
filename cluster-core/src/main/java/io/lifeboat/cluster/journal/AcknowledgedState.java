package io.lifeboat.cluster.journal;

import io.lifeboat.cluster.datadir.FileLease;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
 * when the process ends. It is not flushed to disk, so the Raft thread does not wait. Like a log
 * that is not flushed, it may not survive a power failure.
 *
 * <p>Two slots are written alternately, each with a checksum. If the process ends while it writes,
 * the other slot is valid and correct, because the response was not sent yet.
 *
 * <p>A slot also holds the first index whose {@link RecordChecksums} may be outdated. Those are
 * written later, so a process can end after it replaced an entry and before they follow. The index
 * has a separate checksum, because files of earlier versions lack it.
 */
public final class AcknowledgedState implements AutoCloseable {
  private static final int PLACES = 2;
  private static final int PLACE = 64;
  private static final int CONTENT = 36;
  private static final int EXTENSION = Long.BYTES + Integer.BYTES;

  /** No term was stored yet. */
  private static final long NO_TERM = -1;

  private final Arena arena = Arena.ofShared();
  private final ByteBuffer bytes;
  private final ByteBuffer place = ByteBuffer.allocate(PLACE);
  private final CRC32C crc = new CRC32C();
  private long sequence;
  private long acknowledged;
  private long term;
  private long vote;
  private boolean closed;
  private long changedFrom;
  private long outdatedFrom;
  private Runnable newsListener = () -> {};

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

  private AcknowledgedState(FileChannel channel) throws IOException {
    this.bytes =
        channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) PLACES * PLACE, arena).asByteBuffer();
    long[] newest =
        Objects.requireNonNullElse(
            readNewestSlot(bytes), new long[] {0, 0, NO_TERM, 0, Long.MAX_VALUE});
    this.sequence = newest[0];
    this.acknowledged = newest[1];
    this.term = newest[2];
    this.vote = newest[3];
    this.outdatedFrom = newest[4];
    this.changedFrom = outdatedFrom;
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
      return new AcknowledgedState(channel);
    }
  }

  /**
   * The state that the previous process of a node stored; empty when there is none.
   *
   * @throws MarkDamagedException when both slots are damaged
   */
  public static Optional<State> read(NodeId node, Path directory) throws IOException {
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(FileLease.readAllBytes(file(node, directory)));
    } catch (NoSuchFileException never) {
      return Optional.empty();
    }
    long[] newest = bytes.capacity() < PLACES * PLACE ? null : readNewestSlot(bytes);
    if (newest == null) {
      if (isEmpty(bytes)) {
        return Optional.empty();
      }
      throw new MarkDamagedException(file(node, directory));
    }
    return Optional.of(state(newest[1], newest[2], newest[3]));
  }

  /**
   * The first index whose stored checksum may belong to a replaced record; {@link Long#MAX_VALUE}
   * when there is none, or the file is missing or damaged.
   */
  static long readOutdatedFrom(NodeId node, Path directory) throws IOException {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(FileLease.readAllBytes(file(node, directory)));
      long[] newest = bytes.capacity() < PLACES * PLACE ? null : readNewestSlot(bytes);
      return newest == null ? Long.MAX_VALUE : newest[4];
    } catch (NoSuchFileException never) {
      return Long.MAX_VALUE;
    }
  }

  private static boolean isEmpty(ByteBuffer bytes) {
    for (int at = 0; at < bytes.capacity(); at++) {
      if (bytes.get(at) != 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * Sequence, index, term, vote and first outdated checksum of the slot that was written last; null
   * when none is valid.
   */
  private static long @Nullable [] readNewestSlot(ByteBuffer bytes) {
    long[] newest = null;
    for (int at = 0; at < PLACES * PLACE; at += PLACE) {
      byte[] content = new byte[CONTENT - Integer.BYTES];
      bytes.duplicate().position(at).get(content);
      CRC32C crc = new CRC32C();
      crc.update(content);
      ByteBuffer read = ByteBuffer.wrap(content);
      long sequence = read.getLong();
      boolean sound =
          sequence > 0 && bytes.getInt(at + CONTENT - Integer.BYTES) == (int) crc.getValue();
      if (sound && (newest == null || sequence > newest[0])) {
        crc.update(bytes.slice(at + CONTENT, Long.BYTES));
        boolean extended = bytes.getInt(at + CONTENT + Long.BYTES) == (int) crc.getValue();
        long outdated = extended ? bytes.getLong(at + CONTENT) : Long.MAX_VALUE;
        newest = new long[] {sequence, read.getLong(), read.getLong(), read.getLong(), outdated};
      }
    }
    return newest;
  }

  /**
   * The node is about to acknowledge all entries up to this index.
   *
   * @param lastIndex the end of its log, which may have been truncated since the last call
   */
  public synchronized void recordAcknowledged(long index, long lastIndex) {
    persist(Math.min(Math.max(acknowledged, index), lastIndex), term, vote);
  }

  /** The node is about to send entries up to this index, or counts them as its own. */
  public synchronized void recordAppended(long lastIndex) {
    persist(Math.max(acknowledged, lastIndex), term, vote);
  }

  /** Entries from this index on may have been replaced. */
  public synchronized void invalidateFrom(long from) {
    changedFrom = Math.min(changedFrom, from);
    persistOutdatedFrom(Math.min(outdatedFrom, from));
    newsListener.run();
  }

  /**
   * Sets the listener that runs whenever there may be {@link #takePendingRange}. It must not wait.
   */
  public synchronized void onChecksumsPending(Runnable listener) {
    newsListener = listener;
  }

  /**
   * The records whose checksums must be stored.
   *
   * @param changedFrom the first record that may have been replaced since the last call
   * @param upTo the last complete record
   */
  public record PendingRange(long changedFrom, long upTo) {}

  /** The new and replaced records since the last call. */
  public synchronized PendingRange takePendingRange() {
    PendingRange news = new PendingRange(changedFrom, acknowledged);
    changedFrom = Long.MAX_VALUE;
    return news;
  }

  /** No checksum is outdated, except for records replaced since {@link #takePendingRange}. */
  public synchronized void confirmPendingRange() {
    persistOutdatedFrom(changedFrom);
  }

  /** Entries after this index are about to be removed, because a new leader requires it. */
  public synchronized void recordTruncation(long lastKept) {
    invalidateFrom(lastKept + 1);
    persist(Math.min(acknowledged, lastKept), term, vote);
  }

  /** The engine is in this term and has this vote. */
  public synchronized void recordTermAndVote(long engineTerm, @Nullable NodeId votedFor) {
    persist(acknowledged, engineTerm, votedFor == null ? 0 : votedFor.number());
  }

  /** The current state. */
  public synchronized State state() {
    return state(acknowledged, term, vote);
  }

  private static State state(long acknowledged, long term, long vote) {
    return new State(
        acknowledged, term == NO_TERM ? null : term, vote == 0 ? null : NodeId.of((int) vote));
  }

  private void persist(long index, long inTerm, long votedFor) {
    if (closed || (sequence > 0 && index == acknowledged && inTerm == term && votedFor == vote)) {
      return;
    }
    if (index != acknowledged) {
      newsListener.run();
    }
    acknowledged = index;
    term = inTerm;
    vote = votedFor;
    writeSlot();
  }

  private void persistOutdatedFrom(long index) {
    if (!closed && index != outdatedFrom) {
      outdatedFrom = index;
      writeSlot();
    }
  }

  private void writeSlot() {
    sequence++;
    place.clear().putLong(sequence).putLong(acknowledged).putLong(term).putLong(vote);
    crc.reset();
    crc.update(place.flip());
    place.clear().position(CONTENT - Integer.BYTES);
    place.putInt((int) crc.getValue()).putLong(outdatedFrom);
    crc.update(place.array(), CONTENT, Long.BYTES);
    place.putInt((int) crc.getValue());
    int at = (int) (sequence % PLACES) * PLACE;
    // The extension comes first, so that the newest valid slot never lacks it.
    bytes.put(at + CONTENT, place, CONTENT, EXTENSION);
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
