package io.lifeboat.cluster.engine.atomix;

import com.esotericsoftware.kryo.KryoException;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.StorageException;
import io.atomix.storage.journal.Indexed;
import io.lifeboat.cluster.storage.journal.RecordChecksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * Stores the checksum of each entry before the engine writes it ({@link RecordChecksums}). It is
 * computed from the entry in memory, because one that was read back from the log would certify
 * whatever the disk had put there. Confined to the node's Raft thread.
 */
final class RecordChecksumWriter implements LogListener {
  private final RecordChecksums checksums;
  private final ByteBuffer encoded;

  RecordChecksumWriter(RecordChecksums checksums, int maxEntryBytes) {
    this.checksums = checksums;
    this.encoded = ByteBuffer.allocate(maxEntryBytes);
  }

  @Override
  public void beforeAppend(long index, RaftLogEntry entry) {
    try {
      JournalNamespace.NAMESPACE.serialize(entry, encoded.clear());
    } catch (KryoException overflow) {
      throw new StorageException.TooLarge("The entry exceeds " + encoded.capacity() + " bytes");
    }
    CRC32 crc = new CRC32();
    crc.update(encoded.flip());
    try {
      checksums.store(index, (int) crc.getValue());
    } catch (IOException e) {
      throw new StorageException(e);
    }
  }

  @Override
  public void onAppended(Indexed<RaftLogEntry> entry) {}

  @Override
  public void onTrimmedTo(long firstIndex, long lastIndex) {
    try {
      checksums.retain(firstIndex, lastIndex);
    } catch (IOException e) {
      throw new StorageException(e);
    }
  }
}
