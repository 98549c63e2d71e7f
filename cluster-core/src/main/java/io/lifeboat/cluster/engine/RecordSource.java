package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import java.util.List;

/** A node in this process that reports the records it writes, so that checksums can be stored. */
public interface RecordSource {
  /** The records that were written or replaced since the last call. Callable from any thread. */
  AcknowledgedState.PendingRange newRecords();

  /** Reports that the checksums of the last {@link #newRecords} are no longer outdated. */
  void confirmNewRecords();

  /** Sets the listener that runs on the node's thread whenever there may be {@link #newRecords}. */
  void onNewRecords(Runnable listener);

  /** The files of the log as the engine knows them. Their headers may be damaged by now. */
  List<SegmentFile.Name> segments();
}
