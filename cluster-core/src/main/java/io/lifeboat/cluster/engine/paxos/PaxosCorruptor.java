package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.storage.journal.FileCorruptor;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Damages the file of a Paxos node, which may be running. An index is a slot, and stands for the
 * last record with a decree for it. The snapshot and the promise are records of the same file.
 */
final class PaxosCorruptor {
  private final Path path;
  private final PaxosFile file;
  private final Random random;
  private final NavigableMap<Long, PaxosFile.RecordLocation> decrees = new TreeMap<>();

  private PaxosCorruptor(Path path, long seed) throws IOException {
    this.path = path;
    this.file = PaxosFile.read(path, ScanProgressListener.NONE);
    this.random = new Random(seed);
    for (PaxosFile.RecordLocation place : file.records()) {
      if (place.content() instanceof DiskRecord.Voted voted) {
        decrees.put(voted.slot(), place);
      } else if (place.content() instanceof DiskRecord.Learned learned) {
        decrees.put(learned.slot(), place);
      }
    }
  }

  /**
   * Carries out the command.
   *
   * @param decided the last slot that is known to be decided; 0 if none is known
   * @throws IOException when the file has no such part; the message can be shown to the user
   */
  public static Damage corrupt(
      Path directory, NemesisCommand.DamageFiles command, long decided, long seed)
      throws IOException {
    Path path = directory.resolve(PaxosDisk.FILE);
    if (!Files.exists(path) || Files.size(path) == 0) {
      throw new ExplainedIOException(Explanation.NO_FILES_TO_DAMAGE.of(command.node()));
    }
    return new PaxosCorruptor(path, seed).corrupt(command, decided);
  }

  private Damage corrupt(NemesisCommand.DamageFiles command, long decided) throws IOException {
    return switch (command.damage()) {
      case FLIP_BITS -> {
        long slot = chooseSlot(command.index(), decided);
        yield flip(slot, recordOf(slot), Math.max(1, command.bits()));
      }
      case TRUNCATE_TAIL -> {
        PaxosFile.RecordLocation last = lastOf(DiskRecord.class, Explanation.NO_COMMITTED_RECORD);
        int content = last.offset() + last.bytes() - last.contentBytes();
        yield FileCorruptor.tear(path, null, content, last.contentBytes(), random);
      }
      case ZERO_PAGE -> zeroPage(recordOf(chooseSlot(command.index(), decided)));
      case MISDIRECT_RECORD -> misdirect(chooseSlot(command.index(), decided));
      case CORRUPT_SNAPSHOT ->
          flip(null, lastOf(DiskRecord.Checkpoint.class, Explanation.PAXOS_NO_SNAPSHOT), 1);
      case CORRUPT_HEADER -> FileCorruptor.flipBits(path, null, 0, file.headerBytes(), 1, random);
      case CORRUPT_VOTE ->
          flip(null, lastOf(DiskRecord.Promised.class, Explanation.PAXOS_NO_PROMISE), 1);
    };
  }

  private long chooseSlot(long asked, long decided) throws IOException {
    if (asked > 0) {
      return asked;
    }
    List<Long> slots =
        List.copyOf((decided == 0 ? decrees : decrees.headMap(decided, true)).keySet());
    if (slots.isEmpty()) {
      throw new ExplainedIOException(Explanation.NO_COMMITTED_RECORD.of());
    }
    return asked == NemesisCommand.DamageFiles.NEWEST
        ? decrees.lastKey()
        : slots.get(random.nextInt(slots.size()));
  }

  private PaxosFile.RecordLocation recordOf(long slot) throws IOException {
    PaxosFile.RecordLocation place = decrees.get(slot);
    if (place == null) {
      throw new ExplainedIOException(Explanation.PAXOS_NO_RECORD.of(slot));
    }
    return place;
  }

  private PaxosFile.RecordLocation lastOf(Class<? extends DiskRecord> kind, Explanation missing)
      throws IOException {
    return file.records().reversed().stream()
        .filter(place -> kind.isInstance(place.content()))
        .findFirst()
        .orElseThrow(() -> new ExplainedIOException(missing.of()));
  }

  private Damage flip(@Nullable Long slot, PaxosFile.RecordLocation place, int bits)
      throws IOException {
    return FileCorruptor.flipBits(path, slot, place.offset(), place.bytes(), bits, random);
  }

  private Damage zeroPage(PaxosFile.RecordLocation place) throws IOException {
    int page = place.offset() / FileCorruptor.PAGE * FileCorruptor.PAGE;
    int from = Math.max(file.headerBytes(), page);
    int to = Math.min(page + FileCorruptor.PAGE, file.size());
    return FileCorruptor.overwrite(path, null, from, new byte[to - from]);
  }

  /** Takes another record, of the same length if possible, so that the result looks valid. */
  private Damage misdirect(long slot) throws IOException {
    PaxosFile.RecordLocation target = recordOf(slot);
    List<PaxosFile.RecordLocation> others =
        file.records().stream().filter(place -> place.offset() != target.offset()).toList();
    List<PaxosFile.RecordLocation> alike =
        others.stream().filter(place -> place.bytes() == target.bytes()).toList();
    List<PaxosFile.RecordLocation> sources = alike.isEmpty() ? others : alike;
    if (sources.isEmpty()) {
      throw new ExplainedIOException(Explanation.ONLY_ONE_RECORD.of());
    }
    PaxosFile.RecordLocation source = sources.get(random.nextInt(sources.size()));
    int length = Math.min(source.bytes(), file.size() - target.offset());
    return FileCorruptor.overwrite(
        path, slot, target.offset(), FileCorruptor.read(path, source.offset(), length));
  }
}
