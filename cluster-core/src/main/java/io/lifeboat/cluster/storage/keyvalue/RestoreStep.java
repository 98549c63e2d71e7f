package io.lifeboat.cluster.storage.keyvalue;

import java.util.List;

/**
 * One log entry of a restore. The entries of the backup are staged next to the state, and a single
 * entry replaces the state by them. Every step may be sent more than once.
 */
public sealed interface RestoreStep {
  /** Drops what is staged and starts a restore. The log index of this step is its id. */
  record Begin() implements RestoreStep {}

  /** Stages entries of the backup. Clients do not see them. */
  record Stage(long id, List<KeyValueEntry> entries) implements RestoreStep {
    public Stage {
      entries = List.copyOf(entries);
    }
  }

  /**
   * Continues a staged value that is too long for one log entry.
   *
   * @param offset how many characters the value has before this step
   */
  record Extend(long id, String key, int offset, String text) implements RestoreStep {}

  /**
   * Replaces the state by the staged entries.
   *
   * @param digest the digest that they must have, see {@link #digestOf}
   * @param unchangedSince refused if a client has written after this index
   * @param keepsSettings whether the operator's settings stay; false in logs of earlier versions
   */
  record Commit(long id, long digest, long unchangedSince, boolean keepsSettings)
      implements RestoreStep {}

  /** Drops the staged entries. The answer is final: the restore has happened, or never will. */
  record Abort(long id) implements RestoreStep {}

  /** The digest of a state that consists of these entries. */
  static long digestOf(List<KeyValueEntry> entries) {
    return entries.stream().mapToLong(each -> StateDigest.hash(each.key(), each.entry())).sum();
  }
}
