package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.protocols.raft.storage.system.MetaStore;
import io.atomix.utils.serializer.Serializer;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes term, vote and configuration in the engine's format, so that a kill leaves the old or the
 * new value (decision 5). The engine writes them field by field. Here each is one write within one
 * page, and the node's mark follows every term and vote.
 */
final class AtomicMetaStore extends MetaStore {
  /** When it reads a shorter file, the engine extends it and may clear its end. */
  private static final int LEAST_BYTES = 128;

  private final Serializer serializer;
  private final AcknowledgedState acknowledged;
  private final boolean flushesMark;
  private final RandomAccessFile termFile;
  private final RandomAccessFile configurationFile;
  private long term;
  private @Nullable MemberId vote;

  AtomicMetaStore(RaftStorage storage, AcknowledgedState acknowledged) throws IOException {
    Serializer shared = Serializer.using(storage.namespace());
    super(storage, shared);
    this.serializer = shared;
    this.acknowledged = acknowledged;
    this.flushesMark = storage.isFlushOnCommit();
    this.term = loadTerm();
    this.vote = loadVote();
    this.termFile = open(storage, ".meta");
    this.configurationFile = open(storage, ".conf");
    updateMark();
  }

  private static RandomAccessFile open(RaftStorage storage, String ending) throws IOException {
    return new RandomAccessFile(new File(storage.directory(), storage.prefix() + ending), "rw");
  }

  /** A new term starts without a vote. */
  @Override
  public synchronized void storeTerm(long next) {
    store(next, null);
  }

  @Override
  public synchronized void storeVote(@Nullable MemberId next) {
    if (!Objects.equals(vote, next)) {
      store(term, next);
    }
  }

  private void store(long nextTerm, @Nullable MemberId nextVote) {
    ByteBuffer bytes = ByteBuffer.allocate(LEAST_BYTES).putLong(nextTerm);
    if (nextVote != null) {
      byte[] name = nextVote.id().getBytes(StandardCharsets.UTF_8);
      bytes.put((byte) 1).putShort((short) name.length).put(name);
    }
    term = nextTerm;
    vote = nextVote;
    acknowledged.beginTermChange();
    if (flushesMark) {
      // After a power failure, a term further ahead of the mark would count as damage on all nodes.
      acknowledged.flush();
    }
    write(termFile, bytes);
    updateMark();
  }

  private void updateMark() {
    acknowledged.recordTermAndVote(term, vote == null ? null : new NodeId(vote.id()));
  }

  @Override
  public synchronized void storeConfiguration(Configuration configuration) {
    byte[] encoded = serializer.encode(configuration);
    int size = Math.max(LEAST_BYTES, 2 * Integer.highestOneBit(1 + Integer.BYTES + encoded.length));
    write(
        configurationFile,
        ByteBuffer.allocate(size).put((byte) 1).putInt(encoded.length).put(encoded));
  }

  @SuppressWarnings("ByteBufferBackingArray") // The callers allocate the buffers.
  private static void write(RandomAccessFile file, ByteBuffer content) {
    try {
      file.seek(0);
      file.write(content.array());
      Environment.current().resources().flush(file.getFD()::sync);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    try (termFile;
        configurationFile) {
      super.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
