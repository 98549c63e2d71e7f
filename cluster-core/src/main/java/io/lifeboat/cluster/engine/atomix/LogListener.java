package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;

/** Hears of each change of a node's log at once, on the Raft thread. */
interface LogListener {
  /** The engine is about to write this entry, and does not if this method fails. */
  default void beforeAppend(long index, RaftLogEntry entry) {}

  /** An entry was appended, or was found in the log at the start. */
  void onAppended(Indexed<RaftLogEntry> entry);

  /** Entries were removed. Those that remain are in this range, which may be empty. */
  void onTrimmedTo(long firstIndex, long lastIndex);
}
