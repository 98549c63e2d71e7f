package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.journal.Damage;
import io.lifeboat.cluster.journal.FileCorruptor;
import io.lifeboat.cluster.journal.ScanProgress;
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
public final class PaxosCorruptor {
  private final Path path;
  private final PaxosFile file;
  private final Random random;
  private final NavigableMap<Long, PaxosFile.Place> decrees = new TreeMap<>();

  private PaxosCorruptor(Path path, long seed) throws IOException {
    this.path = path;
    this.file = PaxosFile.read(path, ScanProgress.NONE);
    this.random = new Random(seed);
    for (PaxosFile.Place place : file.records()) {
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
  public static Damage inflict(
      Path directory, NemesisCommand.DamageFiles command, long decided, long seed)
      throws IOException {
    Path path = directory.resolve(PaxosDisk.FILE);
    if (!Files.exists(path) || Files.size(path) == 0) {
      throw new ExplainedIOException(Explanation.NO_FILES_TO_DAMAGE.of(command.node()));
    }
    return new PaxosCorruptor(path, seed).inflict(command, decided);
  }

  private Damage inflict(NemesisCommand.DamageFiles command, long decided) throws IOException {
    return switch (command.damage()) {
      case FLIP_BITS -> {
        long slot = choose(command.index(), decided);
        yield flip(Damage.Kind.FLIPPED_BITS, slot, recordOf(slot), Math.max(1, command.bits()));
      }
      case TRUNCATE_TAIL -> {
        PaxosFile.Place last = lastOf(DiskRecord.class, Explanation.NO_COMMITTED_RECORD);
        int content = last.offset() + last.bytes() - last.contentBytes();
        yield FileCorruptor.tear(path, null, content, last.contentBytes(), random);
      }
      case ZERO_PAGE -> zeroPage(recordOf(choose(command.index(), decided)));
      case MISDIRECT_RECORD -> misdirect(choose(command.index(), decided));
      case CORRUPT_SNAPSHOT ->
          flip(
              Damage.Kind.SNAPSHOT,
              null,
              lastOf(DiskRecord.Checkpoint.class, Explanation.PAXOS_NO_SNAPSHOT),
              1);
      case CORRUPT_HEADER ->
          FileCorruptor.flip(
              Damage.Kind.SEGMENT_HEADER, path, null, 0, file.headerBytes(), 1, random);
      case CORRUPT_VOTE ->
          flip(
              Damage.Kind.OWN_VOTE,
              null,
              lastOf(DiskRecord.Promised.class, Explanation.PAXOS_NO_PROMISE),
              1);
    };
  }

  private long choose(long asked, long decided) throws IOException {
    if (asked > 0) {
      return asked;
    }
    List<Long> slots =
        List.copyOf((decided == 0 ? decrees : decrees.headMap(decided, true)).keySet());
    if (slots.isEmpty()) {
      throw new ExplainedIOException(Explanation.NO_COMMITTED_RECORD.of());
    }
    return slots.get(random.nextInt(slots.size()));
  }

  private PaxosFile.Place recordOf(long slot) throws IOException {
    PaxosFile.Place place = decrees.get(slot);
    if (place == null) {
      throw new ExplainedIOException(Explanation.PAXOS_NO_RECORD.of(slot));
    }
    return place;
  }

  private PaxosFile.Place lastOf(Class<? extends DiskRecord> kind, Explanation missing)
      throws IOException {
    return file.records().reversed().stream()
        .filter(place -> kind.isInstance(place.content()))
        .findFirst()
        .orElseThrow(() -> new ExplainedIOException(missing.of()));
  }

  private Damage flip(Damage.Kind kind, @Nullable Long slot, PaxosFile.Place place, int bits)
      throws IOException {
    return FileCorruptor.flip(kind, path, slot, place.offset(), place.bytes(), bits, random);
  }

  private Damage zeroPage(PaxosFile.Place place) throws IOException {
    int page = place.offset() / FileCorruptor.PAGE * FileCorruptor.PAGE;
    int from = Math.max(file.headerBytes(), page);
    int to = Math.min(page + FileCorruptor.PAGE, file.size());
    return FileCorruptor.overwrite(Damage.Kind.ZEROED_PAGE, path, null, from, new byte[to - from]);
  }

  /** Takes another record, of the same length if possible, so that the result looks valid. */
  private Damage misdirect(long slot) throws IOException {
    PaxosFile.Place target = recordOf(slot);
    List<PaxosFile.Place> others =
        file.records().stream().filter(place -> place.offset() != target.offset()).toList();
    List<PaxosFile.Place> alike =
        others.stream().filter(place -> place.bytes() == target.bytes()).toList();
    List<PaxosFile.Place> sources = alike.isEmpty() ? others : alike;
    if (sources.isEmpty()) {
      throw new ExplainedIOException(Explanation.ONLY_ONE_RECORD.of());
    }
    PaxosFile.Place source = sources.get(random.nextInt(sources.size()));
    int length = Math.min(source.bytes(), file.size() - target.offset());
    return FileCorruptor.overwrite(
        Damage.Kind.MISDIRECTED_WRITE,
        path,
        slot,
        target.offset(),
        FileCorruptor.read(path, source.offset(), length));
  }
}
