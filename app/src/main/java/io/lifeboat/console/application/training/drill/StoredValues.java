package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.console.application.state.DetectionView.BackupView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Whether the values that all replicas agree on are the right ones.
 *
 * @param wrongKeys the keys that hold the result of a bad write
 * @param changedMicros when those keys last changed
 * @param wrongKeysByBackup the same for each backup that was written during the drill
 * @param isRolledBackNeedlessly whether the last restore lost writes that could have been kept
 */
record StoredValues(
    Set<String> wrongKeys,
    long changedMicros,
    Map<String, Set<String>> wrongKeysByBackup,
    boolean isRolledBackNeedlessly) {
  static final StoredValues RIGHT = new StoredValues(Set.of(), 0, Map.of(), false);

  StoredValues {
    wrongKeys = Set.copyOf(wrongKeys);
    wrongKeysByBackup = Map.copyOf(wrongKeysByBackup);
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
        isRolledBackNeedlessly);
  }

  StoredValues withRollback(boolean isNeedless) {
    return new StoredValues(wrongKeys, changedMicros, wrongKeysByBackup, isNeedless);
  }

  StoredValues withBackup(String name) {
    Map<String, Set<String>> next = new HashMap<>(wrongKeysByBackup);
    next.put(name, wrongKeys);
    return new StoredValues(wrongKeys, changedMicros, next, isRolledBackNeedlessly);
  }

  /**
   * @param isExpected whether the drill calls for a restore
   */
  StoredValues withRestore(
      BackupInfo restored, List<BackupView> backups, boolean isExpected, long atMicros) {
    boolean hadBetterOne =
        backups.reversed().stream()
            .takeWhile(each -> !each.backup().name().equals(restored.name()))
            .filter(each -> each.damage() == null && !each.beforeRestore())
            .map(BackupView::backup)
            .anyMatch(each -> wrongKeysIn(each).isEmpty());
    return new StoredValues(
        wrongKeysIn(restored), atMicros, wrongKeysByBackup, !isExpected || hadBetterOne);
  }

  private Set<String> wrongKeysIn(BackupInfo backup) {
    return wrongKeysByBackup.getOrDefault(backup.name(), Set.of());
  }
}
