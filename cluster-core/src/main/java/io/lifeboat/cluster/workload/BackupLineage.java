package io.lifeboat.cluster.workload;

import io.lifeboat.cluster.model.BackupInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows which parts of the log the state and each backup of this run consist of. A restore undoes
 * the acknowledged writes in the parts that its backup lacks. Indices alone cannot show that: an
 * earlier restore leaves gaps, and a quorum recovery uses indices again.
 */
final class BackupLineage {
  private static final int MAX_BACKUPS = 50;

  /** What the state continues from, by the index of each restore; 0 is the start of the run. */
  private final NavigableMap<Long, Content> origins = new TreeMap<>(Map.of(0L, Content.foreign()));

  private final SequencedMap<BackupInfo, Content> backups = new LinkedHashMap<>();

  /**
   * The writes that a state results from.
   *
   * @param parts the last index of each part of the log, by the index of its origin
   * @param uncounted a token for each group of writes whose acknowledgements are not known
   */
  private record Content(Map<Long, Long> parts, Set<Object> uncounted) {
    static Content foreign() {
      return new Content(Map.of(), Set.of(new Object()));
    }

    Content withPart(long origin, long lastIndex) {
      Map<Long, Long> all = new HashMap<>(parts);
      all.put(origin, lastIndex);
      return new Content(all, uncounted);
    }

    boolean exceeds(long index) {
      return parts.values().stream().anyMatch(last -> last > index);
    }

    /** The later writes are still in the backup, but no longer in the log. */
    Content countedUpTo(long index) {
      Map<Long, Long> kept = new HashMap<>(parts);
      kept.keySet().removeIf(origin -> origin > index);
      kept.replaceAll((_, last) -> Math.min(last, index));
      Set<Object> tokens = new HashSet<>(uncounted);
      tokens.add(new Object());
      return new Content(kept, tokens);
    }

    @Nullable Long countMissingIn(Content backup, AcknowledgedIndices acknowledged) {
      if (!backup.uncounted.containsAll(uncounted)) {
        return null;
      }
      long missing = 0;
      for (Map.Entry<Long, Long> part : parts.entrySet()) {
        long saved = backup.parts.getOrDefault(part.getKey(), part.getKey());
        if (saved < part.getValue()) {
          missing += acknowledged.countUpTo(part.getValue()) - acknowledged.countUpTo(saved);
        }
      }
      return missing;
    }
  }

  private Content stateAt(long index) {
    Map.Entry<Long, Content> origin = Objects.requireNonNull(origins.floorEntry(index));
    return origin.getValue().withPart(origin.getKey(), index);
  }

  void onBackupWritten(BackupInfo backup) {
    backups.put(backup, stateAt(backup.index()));
    // One more, because a restore of the oldest backup first saves the state.
    if (backups.size() > MAX_BACKUPS + 1) {
      backups.pollFirstEntry();
    }
  }

  /** Returns how many acknowledged writes the restore at this index undid; null if not known. */
  @Nullable Long onRestored(BackupInfo backup, long index, AcknowledgedIndices acknowledged) {
    Content restored = backups.getOrDefault(backup, Content.foreign());
    Long undone = stateAt(index).countMissingIn(restored, acknowledged);
    origins.put(index, restored);
    // These were written while the outcome of the restore was not known.
    backups.replaceAll((each, content) -> content.exceeds(index) ? stateAt(each.index()) : content);
    return undone;
  }

  /**
   * The log continues differently after this index.
   *
   * @param hasMovedWrites whether acknowledged writes survive at other indices, so that it is not
   *     known which later backups have them
   */
  void onQuorumRecovered(long keptIndex, boolean hasMovedWrites) {
    origins.tailMap(keptIndex, false).clear();
    backups.values().removeIf(content -> hasMovedWrites && content.exceeds(keptIndex));
    backups.replaceAll(
        (_, content) -> content.exceeds(keptIndex) ? content.countedUpTo(keptIndex) : content);
  }

  /** How many acknowledged writes each backup lacks now, by name, where that is known. */
  Map<String, Long> countMissing(AcknowledgedIndices acknowledged) {
    Content state = stateAt(Long.MAX_VALUE);
    Map<String, Long> counts = new HashMap<>();
    backups.forEach((backup, content) -> {
      Long missing = state.countMissingIn(content, acknowledged);
      if (missing != null) {
        counts.put(backup.name(), missing);
      }
    });
    return counts;
  }
}
