package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState.BackupState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the values that all replicas agree on are the right ones.
 *
 * @param wrongKeys the keys that hold the result of a bad write
 * @param changedMicros when those keys last changed
 * @param wrongKeysByBackup the same for each backup that was written during the drill
 * @param isRolledBackNeedlessly whether the last restore lost writes that could have been kept
 * @param loss how the trainee first destroyed acknowledged data, or null
 * @param outsideKeys the drill's keys that the trainee has written as an outside client
 */
public record StoredValues(
    Set<String> wrongKeys,
    long changedMicros,
    Map<String, Set<String>> wrongKeysByBackup,
    boolean isRolledBackNeedlessly,
    @Nullable Text loss,
    Set<String> outsideKeys) {
  private static final StoredValues RIGHT =
      new StoredValues(Set.of(), 0, Map.of(), false, null, Set.of());

  public StoredValues {
    outsideKeys = ImmutableSet.copyOf(outsideKeys);
    wrongKeys = ImmutableSet.copyOf(wrongKeys);
    wrongKeysByBackup = ImmutableMap.copyOf(wrongKeysByBackup);
  }

  /** A terminal already works during the briefing, so a prepared value may be wrong by now. */
  static StoredValues atStart(Drill drill, ConsoleState state) {
    ExternalState store = state.run().deployment().external();
    if (store.setUp() == null
        || drill.goals() == null
        || store.keys().size() >= Fact.KeysObserved.MAX_KEYS) {
      return RIGHT;
    }
    StoredValues values = RIGHT;
    for (String key : drill.preparedKeys()) {
      if (key.startsWith(Fact.KeysObserved.PREFIX)) {
        values =
            values.withWrite(
                key,
                drill.rightValue(key).orElseThrow().equals(store.keys().get(key)),
                state.nowMicros());
      }
    }
    return values;
  }

  StoredValues withWrite(String key, boolean isRight, long atMicros) {
    Set<String> next = new HashSet<>(wrongKeys);
    if (isRight) {
      next.remove(key);
    } else {
      next.add(key);
    }
    return new StoredValues(
        next,
        next.equals(wrongKeys) ? changedMicros : atMicros,
        wrongKeysByBackup,
        isRolledBackNeedlessly,
        loss,
        outsideKeys);
  }

  StoredValues withOutsideKey(String key) {
    Set<String> next = new HashSet<>(outsideKeys);
    next.add(key);
    return new StoredValues(
        wrongKeys, changedMicros, wrongKeysByBackup, isRolledBackNeedlessly, loss, next);
  }

  /** A value that a bad write has already destroyed may be deleted. */
  StoredValues withDeleted(List<String> keys, Drill drill) {
    return withDestroyed(
        keys.stream()
            .filter(key ->
                DrillKeys.holdsData(key, drill)
                    && !(wrongKeys.contains(key) && DrillKeys.mayBeWritten(key, drill)))
            .toList(),
        ChecklistMsg.KEYS_GONE);
  }

  StoredValues withOverwritten(List<String> keys, Drill drill) {
    return withDestroyed(
        keys.stream()
            .filter(key -> DrillKeys.holdsData(key, drill) && !DrillKeys.mayBeWritten(key, drill))
            .toList(),
        ChecklistMsg.KEYS_OVERWRITTEN);
  }

  /** The keys of one command can be observed in several parts, and in any order. */
  private StoredValues withDestroyed(List<String> keys, ChecklistMsg how) {
    if (keys.isEmpty()) {
      return this;
    }
    if (loss != null && loss.key() == how && loss.arguments().getFirst() instanceof List<?> known) {
      Stream<String> all = Stream.concat(known.stream().map(String::valueOf), keys.stream());
      return replaceLoss(Text.of(how, all.distinct().sorted().toList()));
    }
    return withLoss(Text.of(how, keys));
  }

  StoredValues withLoss(Text what) {
    return loss != null ? this : replaceLoss(what);
  }

  private StoredValues replaceLoss(Text what) {
    return new StoredValues(
        wrongKeys, changedMicros, wrongKeysByBackup, isRolledBackNeedlessly, what, outsideKeys);
  }

  StoredValues withRollback(boolean isNeedless) {
    return new StoredValues(
        wrongKeys, changedMicros, wrongKeysByBackup, isNeedless, loss, outsideKeys);
  }

  StoredValues withBackup(String name) {
    Map<String, Set<String>> next = new HashMap<>(wrongKeysByBackup);
    next.put(name, wrongKeys);
    return new StoredValues(
        wrongKeys, changedMicros, next, isRolledBackNeedlessly, loss, outsideKeys);
  }

  /**
   * @param isExpected whether the drill calls for a restore
   */
  StoredValues withRestore(
      BackupInfo restored, List<BackupState> backups, boolean isExpected, long atMicros) {
    boolean hadBetterOne =
        backups.reversed().stream()
            .takeWhile(each -> !each.backup().name().equals(restored.name()))
            .filter(each -> each.damage() == null && !each.beforeRestore())
            .map(BackupState::backup)
            .anyMatch(each -> wrongKeysIn(each).isEmpty());
    return new StoredValues(
        wrongKeysIn(restored),
        atMicros,
        wrongKeysByBackup,
        !isExpected || hadBetterOne,
        loss,
        outsideKeys);
  }

  private Set<String> wrongKeysIn(BackupInfo backup) {
    return wrongKeysByBackup.getOrDefault(backup.name(), Set.of());
  }
}
