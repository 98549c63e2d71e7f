package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.journal.Damage;
import io.lifeboat.cluster.journal.FileCorruptor;
import io.lifeboat.cluster.journal.RecordPlaces;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Chooses the place of a damage in the files of an Atomix node, and inflicts it. */
final class JournalDamage {
  private JournalDamage() {}

  static Damage inflict(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    FileDamage kind = command.damage();
    int bits = Math.max(1, command.bits());
    return switch (kind) {
      case FLIP_BITS ->
          FileCorruptor.flip(directory, choice(directory, command, committed, seed), bits, seed);
      case TRUNCATE_TAIL -> FileCorruptor.tearTail(directory, seed);
      case ZERO_PAGE ->
          FileCorruptor.zeroPage(directory, choice(directory, command, committed, seed), seed);
      case MISDIRECT_RECORD -> {
        long over = chosen(directory, command, committed, seed);
        yield FileCorruptor.misdirect(directory, other(directory, over, committed, seed), over);
      }
      case CORRUPT_SNAPSHOT ->
          FileCorruptor.damageSnapshot(
              directory,
              new Random(seed).nextInt(4) == 0
                  ? FileCorruptor.SnapshotPlace.HEADER
                  : FileCorruptor.SnapshotPlace.CONTENT,
              seed);
      case CORRUPT_HEADER -> FileCorruptor.damageHeader(directory, seed);
      case CORRUPT_VOTE -> FileCorruptor.damageEngineVote(directory, seed);
    };
  }

  private static FileCorruptor.Choice choice(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    return FileCorruptor.Choice.record(chosen(directory, command, committed, seed));
  }

  private static long chosen(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed)
      throws IOException {
    if (command.index() > 0) {
      return command.index();
    }
    List<RecordPlaces.Place> places = committed(directory, committed);
    return places.get(new Random(seed).nextInt(places.size())).index();
  }

  /** Chooses another record, of the same length if possible, so that the result looks valid. */
  private static long other(Path directory, long over, long committed, long seed)
      throws IOException {
    List<RecordPlaces.Place> places =
        committed(directory, committed).stream().filter(place -> place.index() != over).toList();
    long bytes =
        RecordPlaces.of(directory).stream()
            .filter(place -> place.index() == over)
            .mapToLong(RecordPlaces.Place::bytes)
            .findFirst()
            .orElse(0);
    List<RecordPlaces.Place> alike =
        places.stream().filter(place -> place.bytes() == bytes).toList();
    List<RecordPlaces.Place> from = alike.isEmpty() ? places : alike;
    if (from.isEmpty()) {
      throw new ExplainedIOException(Explanation.ONLY_ONE_RECORD.of());
    }
    return from.get(new Random(seed).nextInt(from.size())).index();
  }

  private static List<RecordPlaces.Place> committed(Path directory, long committed)
      throws IOException {
    List<RecordPlaces.Place> places =
        RecordPlaces.of(directory).stream()
            .filter(place -> committed == 0 || place.index() <= committed)
            .toList();
    if (places.isEmpty()) {
      throw new ExplainedIOException(Explanation.NO_COMMITTED_RECORD.of());
    }
    return places;
  }
}
