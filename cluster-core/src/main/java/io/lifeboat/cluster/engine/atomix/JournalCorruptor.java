package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.storage.journal.FileCorruptor;
import io.lifeboat.cluster.storage.journal.RecordLocations;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Chooses the place of a damage in the files of an Atomix node, and inflicts it. */
final class JournalCorruptor {
  private JournalCorruptor() {}

  static Damage corrupt(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    FileDamage kind = command.damage();
    int bits = Math.max(1, command.bits());
    return switch (kind) {
      case FLIP_BITS ->
          FileCorruptor.flipBits(
              directory, chooseIndex(directory, command, committed, seed), bits, seed);
      case TRUNCATE_TAIL -> FileCorruptor.tearTail(directory, seed);
      case ZERO_PAGE ->
          FileCorruptor.zeroPage(directory, chooseIndex(directory, command, committed, seed));
      case MISDIRECT_RECORD -> {
        long over = chooseIndex(directory, command, committed, seed);
        yield FileCorruptor.misdirectWrite(
            directory, chooseOtherIndex(directory, over, committed, seed), over);
      }
      case CORRUPT_SNAPSHOT ->
          FileCorruptor.damageSnapshot(
              directory,
              new Random(seed).nextInt(4) == 0
                  ? FileCorruptor.SnapshotRegion.HEADER
                  : FileCorruptor.SnapshotRegion.CONTENT,
              seed);
      case CORRUPT_HEADER -> FileCorruptor.damageHeader(directory, seed);
      case CORRUPT_VOTE -> FileCorruptor.damageEngineVote(directory, seed);
    };
  }

  private static long chooseIndex(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    if (command.index() > 0) {
      return command.index();
    }
    if (command.index() == NemesisCommand.DamageFiles.NEWEST) {
      return committedRecords(directory, 0).getLast().index();
    }
    List<RecordLocations.Location> places = committedRecords(directory, committed);
    return places.get(new Random(seed).nextInt(places.size())).index();
  }

  /** Chooses another record, of the same length if possible, so that the result looks valid. */
  private static long chooseOtherIndex(Path directory, long over, long committed, long seed)
      throws IOException {
    List<RecordLocations.Location> places =
        committedRecords(directory, committed).stream()
            .filter(place -> place.index() != over)
            .toList();
    long bytes =
        RecordLocations.of(directory).stream()
            .filter(place -> place.index() == over)
            .mapToLong(RecordLocations.Location::bytes)
            .findFirst()
            .orElse(0);
    List<RecordLocations.Location> alike =
        places.stream().filter(place -> place.bytes() == bytes).toList();
    List<RecordLocations.Location> from = alike.isEmpty() ? places : alike;
    if (from.isEmpty()) {
      throw new ExplainedIOException(Explanation.ONLY_ONE_RECORD.of());
    }
    return from.get(new Random(seed).nextInt(from.size())).index();
  }

  private static List<RecordLocations.Location> committedRecords(Path directory, long committed)
      throws IOException {
    List<RecordLocations.Location> places =
        RecordLocations.of(directory).stream()
            .filter(place -> committed == 0 || place.index() <= committed)
            .toList();
    if (places.isEmpty()) {
      throw new ExplainedIOException(Explanation.NO_COMMITTED_RECORD.of());
    }
    return places;
  }
}
