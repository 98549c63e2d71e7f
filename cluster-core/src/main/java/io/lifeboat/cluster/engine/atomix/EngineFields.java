package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.cluster.impl.RaftClusterContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.impl.RaftServiceManager;
import io.atomix.protocols.raft.session.RaftSession;
import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.protocols.raft.storage.system.MetaStore;
import io.atomix.storage.journal.JournalReader;
import io.atomix.storage.journal.SegmentedJournal;
import io.atomix.storage.journal.SegmentedJournalReader;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * The private fields of Atomix 3.1.12 that Lifeboat needs. Without them, the cost of an election,
 * of a restart and of adding a node grows with the log (decision 24), and a configuration cannot be
 * rolled back (decision 25).
 */
final class EngineFields {
  private static final Field JOURNAL = field(RaftLog.class, "journal");
  private static final Field SEGMENT_READER = field(SegmentedJournalReader.class, "currentReader");
  private static final Field LAST_ENQUEUED = field(RaftServiceManager.class, "lastEnqueued");
  private static final Field LAST_APPLIED = field(RaftSession.class, "lastApplied");
  private static final Field CONFIGURATION = field(RaftClusterContext.class, "configuration");

  private static final Field META = field(RaftContext.class, "meta");

  private EngineFields() {}

  /** Makes the engine write its term and vote to this store (decision 5). */
  static void replaceMetaStore(RaftContext context, MetaStore store) {
    ((MetaStore) read(META, context)).close();
    write(META, context, store);
  }

  /**
   * The engine installs a snapshot only before the entry that follows it. Call this on the state
   * thread.
   */
  static void install(RaftServiceManager applier, Snapshot snapshot) {
    try {
      Method install = RaftServiceManager.class.getDeclaredMethod("install", Snapshot.class);
      install.setAccessible(true);
      install.invoke(applier, snapshot);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the engine did not install its snapshot", e);
    }
  }

  @SuppressWarnings("unchecked") // This is the declared type of the field.
  static SegmentedJournal<RaftLogEntry> journal(RaftLog log) {
    return (SegmentedJournal<RaftLogEntry>) read(JOURNAL, log);
  }

  /** The reader of the current segment. Only this one uses the segment's index to move forward. */
  static JournalReader<?> segmentReader(SegmentedJournalReader<?> reader) {
    return (JournalReader<?>) read(SEGMENT_READER, reader);
  }

  /**
   * Makes the engine apply nothing up to this index. It would queue a task for each of these
   * entries, although they are not in the log. Call this on the Raft thread.
   */
  static void skipApplyingUpTo(RaftServiceManager applier, long index) {
    raise(LAST_ENQUEUED, applier, index);
  }

  /** Moves a new session to this index. No query can be waiting for an earlier one yet. */
  static void skipCountingUpTo(RaftSession session, long index) {
    raise(LAST_APPLIED, session, index);
  }

  /** Makes the engine accept any configuration next. It ignores one with a lower index. */
  static void forgetConfigurationIndex(RaftClusterContext cluster) {
    Configuration used = cluster.getConfiguration();
    write(CONFIGURATION, cluster, new Configuration(-1, used.term(), used.time(), used.members()));
  }

  private static void raise(Field field, Object owner, long least) {
    write(field, owner, Math.max(least, (Long) read(field, owner)));
  }

  private static void write(Field field, Object owner, Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw new LinkageError(field + " is not accessible", e);
    }
  }

  private static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError(field + " is not accessible", e);
    }
  }

  private static Field field(Class<?> owner, String name) {
    try {
      Field field = owner.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new LinkageError("this is not the version of Atomix that Lifeboat was built for", e);
    }
  }
}
