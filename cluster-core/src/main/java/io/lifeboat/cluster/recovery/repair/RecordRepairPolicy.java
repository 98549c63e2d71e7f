package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.text.Phrase;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a damaged record may be rewritten from the peers' copies. This is allowed if the
 * node's original record is proven to equal the entry that the cluster committed at that index. The
 * log then becomes byte for byte what it was before the damage, and every promise that the node
 * based on it holds again.
 *
 * <p><b>Proof.</b> Let E be the entry at index i on peers that know i to be committed. By State
 * Machine Safety (Raft §5.4.3) there is only one such entry, and if a majority of members agree on
 * its bytes, their copies are not damaged. Let D be the node's original entry. D = E follows from
 * any of these:
 *
 * <ol>
 *   <li>The node holds an intact record at a later index j, with the same term as the committed
 *       entry at j. By Log Matching (§5.3) both logs are identical up to j.
 *   <li>The node itself knew i to be committed when its checksums were stored.
 *   <li>The content equals E's, so only the length or the checksum is damaged. The content includes
 *       index and term, and by Log Matching only one entry has them.
 * </ol>
 *
 * <p>In addition, the damaged region must have E's size, and its checksum or its content must match
 * E's. Otherwise it is not known what was written there or where it ends, and the replica must be
 * rebuilt. A checksum alone is not proof: it matches by chance in one of four billion cases.
 */
final class RecordRepairPolicy {
  /** The length field and the checksum before the content of a record. */
  public static final int HEAD = 8;

  private RecordRepairPolicy() {}

  /**
   * The damaged record.
   *
   * @param place all its bytes, including the {@value #HEAD} before the content
   * @param knownCommitted the highest index that the node knew to be committed
   * @param laterSameTerm a later index at which the node's intact record has the committed term;
   *     null when there is none
   */
  public record DamagedRecord(
      long index, ByteBuffer place, long knownCommitted, @Nullable Long laterSameTerm) {}

  /** The decision. */
  public sealed interface Decision {
    /** Write these bytes over the record. */
    record Write(ByteBuffer bytes, Phrase proof) implements Decision {}

    /** Do nothing, for a reason in English. */
    record Refused(Phrase why) implements Decision {}
  }

  /**
   * Decides about one record.
   *
   * @param copies the content of the committed entry at this index, from each peer that has it
   * @param members the members of the cluster, including the damaged one
   */
  public static Decision decide(DamagedRecord damaged, List<ByteBuffer> copies, int members) {
    ByteBuffer agreed = majorityCopy(copies, members);
    long index = damaged.index();
    if (agreed == null) {
      return new Decision.Refused(
          Explanation.NO_MAJORITY_HAS_RECORD.of(index, copies.size(), members));
    }
    ByteBuffer place = damaged.place().slice();
    if (place.remaining() != HEAD + agreed.remaining()) {
      return new Decision.Refused(
          Explanation.RECORD_HAS_OTHER_LENGTH.of(
              index, place.remaining(), HEAD + agreed.remaining()));
    }
    boolean sameContent = place.slice(HEAD, agreed.remaining()).equals(agreed);
    boolean sameChecksum = place.getInt(Integer.BYTES) == checksum(agreed);
    if (!sameContent && !sameChecksum) {
      return new Decision.Refused(Explanation.RECORD_IS_ANOTHER.of(index));
    }
    Phrase proof = proof(damaged, sameContent);
    if (proof == null) {
      return new Decision.Refused(Explanation.RECORD_NOT_PROVEN.of(index));
    }
    ByteBuffer bytes = ByteBuffer.allocate(HEAD + agreed.remaining());
    bytes.putInt(agreed.remaining()).putInt(checksum(agreed)).put(agreed.duplicate()).flip();
    return new Decision.Write(bytes.asReadOnlyBuffer(), proof);
  }

  private static @Nullable Phrase proof(DamagedRecord damaged, boolean sameContent) {
    Long later = damaged.laterSameTerm();
    if (later != null) {
      return Explanation.LATER_RECORD_MATCHES.of(later);
    }
    if (damaged.knownCommitted() >= damaged.index()) {
      return Explanation.KNEW_COMMITTED.of();
    }
    return sameContent ? Explanation.SAME_CONTENT.of() : null;
  }

  /** The bytes that a majority of the members agrees on; null when there is none. */
  public static @Nullable ByteBuffer majorityCopy(List<ByteBuffer> copies, int members) {
    Map<ByteBuffer, Integer> votes = new HashMap<>();
    for (ByteBuffer copy : copies) {
      if (votes.merge(copy, 1, Integer::sum) >= Quorum.of(members)) {
        return copy;
      }
    }
    return null;
  }

  private static int checksum(ByteBuffer content) {
    CRC32 crc = new CRC32();
    crc.update(content.duplicate());
    return (int) crc.getValue();
  }
}
