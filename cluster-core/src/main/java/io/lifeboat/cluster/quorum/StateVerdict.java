package io.lifeboat.cluster.quorum;

import org.jspecify.annotations.Nullable;

/**
 * The known state of a replica.
 *
 * @param index the index of the comparison, 0 without one
 * @param changedKey the key of an entry that was changed in memory, or null; this is damage until
 *     the node is restarted, whatever comparisons say
 */
public record StateVerdict(Integrity integrity, long index, @Nullable String changedKey) {
  static final StateVerdict NONE = new StateVerdict(Integrity.NOT_KNOWN, 0, null);

  /** The result of a comparison. */
  public StateVerdict withComparison(Integrity verdict, long at) {
    return new StateVerdict(changedKey == null ? verdict : Integrity.DAMAGED, at, changedKey);
  }

  /** A read found a changed entry. */
  public StateVerdict withChangedEntry(String key) {
    return new StateVerdict(Integrity.DAMAGED, index, changedKey == null ? key : changedKey);
  }
}
