package io.lifeboat.cluster.workload;

import static io.lifeboat.cluster.text.English.count;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.checker.ReadAudit;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records acknowledged writes, key by key, and compares them with what is read at the end. Every
 * write raises the revision of its key by one, so the last revision is the number of writes that
 * took effect. If it is lower than the number of acknowledged writes, some were lost; if it is
 * higher than all acknowledged and unknown ones together, some were applied twice. An unknown write
 * could hide a lost one in this sum, so revisions and versions are compared too: two acknowledged
 * writes with the same revision prove a loss. Finally the value must be the one that was written,
 * because a replica that applies a wrong value still has the correct revision.
 *
 * <p>A delete starts the revisions again, so a key is audited only until one is sent.
 */
public final class WriteLedger {
  private static final int UNANSWERED_KEPT = 64;

  /** How many keys are followed besides the load's. */
  static final int MAX_CLIENT_KEYS = 2_000;

  /** Whether each of those keys is audited. */
  private final Map<String, Boolean> clientKeys = new HashMap<>();

  private Generation book = new Generation(Map.of(), 0, null);

  /** The book that applies if the restore in progress takes effect. */
  private @Nullable Generation ifRestored;

  private final AcknowledgedHistories histories = new AcknowledgedHistories();

  private final BackupLineage lineage = new BackupLineage();

  /** A write after this index is in the state and in no backup, so it needs no new count. */
  private long lineageIndex;

  private boolean lineageChanged;
  private long unaudited;
  private long lostInRecoveries;

  /** A restore may bring back writes that a recovery lost. */
  private boolean restoredSinceRecovery;

  private long beforeRestarts;
  private long lostInRestarts;
  private long restores;
  private long linearizable;
  private long wrongReads;
  private long staleReads;
  private long outdatedReads;

  /** The accounts since the start, or since a restore. */
  private static final class Generation {
    final Map<String, Account> accounts = new TreeMap<>();
    final Map<String, Long> firstRevisions;

    /** Writes up to this log index were replaced. */
    final long replacedUpTo;

    /** It goes on counting, because it applies again if a recovery undoes the restore. */
    final @Nullable Generation replaced;

    long restoredOver;
    boolean hasReplacedUnaudited;
    long acknowledged;
    long acknowledgedTwice;

    Generation(Map<String, Long> firstRevisions, long replacedUpTo, @Nullable Generation replaced) {
      this.replaced = replaced;
      this.firstRevisions = firstRevisions;
      this.replacedUpTo = replacedUpTo;
    }

    Account accountOf(String key) {
      return accounts.computeIfAbsent(key, k -> new Account(firstRevisions.getOrDefault(k, 0L)));
    }

    void note(String key, String value, OperationResult result) {
      Account account = accountOf(key);
      switch (result) {
        case OperationResult.Ok ok -> {
          Versioned entry = ok.entry();
          if (entry != null && replacedUpTo > 0 && entry.version() <= replacedUpTo) {
            restoredOver++; // its answer was slower than the restore
            return;
          }
          account.acknowledged++;
          acknowledged++;
          if (entry != null) {
            long before = account.acknowledgedTwice;
            account.recordAcknowledgement(ShortValue.of(value), entry);
            acknowledgedTwice += account.acknowledgedTwice - before;
          }
        }
        case OperationResult.NotKnown unknown -> {
          account.notKnown++;
          account.perhaps.add(ShortValue.of(value));
          if (account.perhaps.size() > UNANSWERED_KEPT) {
            account.perhaps.removeFirst();
          }
        }
        case OperationResult.Fail fail -> {}
        case OperationResult.Stale stale -> {}
      }
    }

    long acknowledgedRevision(String key) {
      Account account = accounts.get(key);
      return account == null ? 0 : account.highestRevision;
    }
  }

  private static final class Account {
    /** The revision of the key before the writes that are counted here. */
    final long firstRevision;

    long acknowledged;
    long notKnown;
    long highestRevision;
    long acknowledgedTwice;
    final BitSet revisions = new BitSet();

    /** The write with the highest revision. Reading a lower revision already proves a loss. */
    @Nullable AcknowledgedWrite highest;

    /** The values of the last writes without an answer, which may have taken effect. */
    final SequencedSet<String> perhaps = new LinkedHashSet<>();

    Account(long firstRevision) {
      this.firstRevision = firstRevision;
      this.highestRevision = firstRevision;
    }

    void recordAcknowledgement(String value, Versioned entry) {
      int revision = (int) entry.revision();
      if (revisions.get(revision)) {
        acknowledgedTwice++;
      }
      revisions.set(revision);
      if (entry.revision() >= highestRevision) {
        highest = new AcknowledgedWrite(entry.version(), value);
        highestRevision = entry.revision();
      }
    }

    /** A write that a recovery has lost must not count again as a replaced one. */
    void forgetAfter(long keptIndex) {
      if (highest != null && highest.version > keptIndex) {
        highest = null;
      }
    }

    private @Nullable AcknowledgedWrite writeOf(Versioned entry) {
      return entry.revision() == highestRevision ? highest : null;
    }

    /** Whether the current write replaced an acknowledged one with the same revision. */
    boolean wasReplaced(@Nullable Versioned entry) {
      AcknowledgedWrite write = entry == null ? null : writeOf(entry);
      return write != null && entry != null && write.version != entry.version();
    }

    /** The problem with the current value, or null when it may be the written one. */
    @Nullable String describeMismatch(@Nullable Versioned entry) {
      if (entry == null) {
        return null;
      }
      String found = ShortValue.of(entry.value());
      AcknowledgedWrite write = writeOf(entry);
      if (write != null) {
        return write.value.equals(found)
            ? null
            : "has \"" + found + "\", but \"" + write.value + "\" was acknowledged";
      }
      boolean allKnown = notKnown <= UNANSWERED_KEPT && entry.revision() > highestRevision;
      return allKnown && !perhaps.contains(found)
          ? "has \"" + found + "\", which was never written"
          : null;
    }
  }

  private record AcknowledgedWrite(long version, String value) {}

  /**
   * Records how a write ended.
   *
   * @param value the value that the client wrote, whatever the answer contains
   */
  public synchronized void recordWrite(String key, String value, OperationResult result) {
    generations().forEach(each -> each.note(key, value, result));
    addToHistory(key, value, result, true);
  }

  /**
   * Call this before a write or a delete on a key other than the load's is sent. If its key is not
   * audited, it counts only when a recovery or a restore undoes it.
   *
   * @param seesAllWrites whether the key has no writes but those that are recorded here
   * @return takes the result, once
   */
  public synchronized Consumer<OperationResult> recordCall(Operation write, boolean seesAllWrites) {
    if (clientKeys.size() < MAX_CLIENT_KEYS || clientKeys.containsKey(write.key())) {
      clientKeys.merge(write.key(), seesAllWrites && write.putValue() != null, Boolean::logicalAnd);
    }
    return result -> {
      if (!write.hasFailedComparison(result)) {
        recordResult(write.key(), write.putValue(), result);
      }
    };
  }

  private synchronized void recordResult(
      String key, @Nullable String value, OperationResult result) {
    if (value != null && clientKeys.getOrDefault(key, false)) {
      recordWrite(key, value, result);
    } else {
      // Deleting an absent key changes nothing.
      unaudited += result instanceof OperationResult.Ok ok && ok.entry() != null ? 1 : 0;
      addToHistory(key, value, result, clientKeys.containsKey(key));
    }
  }

  private boolean isAudited(String key) {
    return clientKeys.getOrDefault(key, true);
  }

  private void addToHistory(
      String key, @Nullable String value, OperationResult result, boolean isFollowed) {
    histories.add(key, value, result, isFollowed);
    lineageChanged |=
        result instanceof OperationResult.Ok(Versioned entry, _, _)
            && entry != null
            && entry.version() <= lineageIndex;
  }

  public synchronized void onBackupWritten(BackupInfo backup) {
    lineage.onBackupWritten(backup);
    onLineageChanged(backup.index());
  }

  /** Returns how many acknowledged writes the restore at this index undid; null if not known. */
  public synchronized @Nullable Long onBackupRestored(BackupInfo backup, long index) {
    restoredSinceRecovery = true;
    onLineageChanged(index);
    return lineage.onRestored(backup, index, histories.current());
  }

  private void onLineageChanged(long index) {
    lineageIndex = Math.max(lineageIndex, index);
    lineageChanged = true;
  }

  /** What restores would undo; empty while that follows from the last result. */
  public synchronized Optional<Fact.BackupsCounted> pollBackupCounts() {
    if (!lineageChanged) {
      return Optional.empty();
    }
    lineageChanged = false;
    return Optional.of(
        new Fact.BackupsCounted(
            writeCounts().acknowledged(), lineage.countMissing(histories.current())));
  }

  private List<Generation> generations() {
    List<Generation> all = new ArrayList<>();
    for (Generation each = ifRestored == null ? book : ifRestored;
        each != null;
        each = each.replaced) {
      all.add(each);
    }
    return all;
  }

  /**
   * The history continues from a log that agrees with the old one only up to this index.
   *
   * @param undoneRestores how many restores came after it
   * @param uncommitted the writes that this log has after it, by index
   * @return how many acknowledged writes are lost
   */
  public synchronized long onQuorumRecovered(
      long keptIndex, int undoneRestores, Map<Long, Operation.Put> uncommitted) {
    for (int i = 0; i < undoneRestores; i++) {
      book = Objects.requireNonNullElse(book.replaced, book);
      restores++;
    }
    for (Generation each : generations()) {
      each.accounts.values().forEach(account -> account.forgetAfter(keptIndex));
    }
    AcknowledgedIndices indices = histories.current();
    long lost = indices.truncate(keptIndex, uncommitted);
    lineage.onQuorumRecovered(keptIndex, indices.count() > indices.countUpTo(keptIndex));
    lineageChanged |= lineageIndex > 0;
    lineageIndex = Math.min(lineageIndex, keptIndex);
    lostInRecoveries += lost;
    restoredSinceRecovery = false;
    return lost;
  }

  /** The keys that {@link #onHistoryRestarted} needs. */
  public synchronized Set<String> writtenKeys() {
    return histories.keys();
  }

  /**
   * The store continues from other files, such as a snapshot. Call this before it takes a write.
   *
   * @param found its entries, by key
   * @return how many of all acknowledged writes it lacks
   */
  public synchronized long onHistoryRestarted(Map<String, Versioned> found) {
    Map<String, Long> revisions = new HashMap<>();
    found.forEach((key, entry) -> revisions.put(key, entry.revision()));
    Generation next = new Generation(revisions, 0, null);
    book.accounts.keySet().forEach(next::accountOf);
    beforeRestarts += book.acknowledged;
    book = next;
    restores++;
    lostInRestarts = histories.restart(found);
    return lostInRestarts;
  }

  /**
   * Call this before a restore is committed. Until {@link #onRestoreFinished}, writes are counted
   * for both of its outcomes.
   *
   * @param revisions the revisions in the backup, by key; they continue from there
   * @param unchangedSince the restore takes effect only if no write lies between this log index and
   *     its own, so it replaces exactly the writes up to here
   */
  public synchronized void onRestoreStarted(Map<String, Long> revisions, long unchangedSince) {
    Generation after = new Generation(ImmutableMap.copyOf(revisions), unchangedSince, book);
    after.restoredOver = book.restoredOver;
    after.hasReplacedUnaudited = unaudited > 0;
    book.accounts.forEach((key, account) -> {
      Account next = after.accountOf(key);
      // A write without an answer may still take effect.
      next.notKnown = account.notKnown;
      next.perhaps.addAll(account.perhaps);
      after.restoredOver += account.acknowledged;
    });
    ifRestored = after;
    restores++;
  }

  /** The outcome of the restore is certain. */
  public synchronized void onRestoreFinished(boolean tookEffect) {
    if (tookEffect && ifRestored != null) {
      book = ifRestored;
    }
    ifRestored = null;
  }

  /**
   * The number of restores so far, or empty while the outcome of one is open. Reads are audited
   * only if it is the same before and after them.
   */
  public synchronized OptionalLong settledRestores() {
    return ifRestored == null ? OptionalLong.of(restores) : OptionalLong.empty();
  }

  /** The highest acknowledged revision of a key, which a read that starts now must see. */
  public synchronized long acknowledgedRevision(String key) {
    long revision = book.acknowledgedRevision(key);
    return ifRestored == null ? revision : Math.min(revision, ifRestored.acknowledgedRevision(key));
  }

  /**
   * Records how a read of one key ended.
   *
   * @param floor the {@link #acknowledgedRevision} when it started
   */
  public synchronized void recordRead(long floor, OperationResult result) {
    switch (result) {
      case OperationResult.Ok ok -> {
        linearizable++;
        wrongReads += isBehind(ok.entry(), floor) ? 1 : 0;
      }
      case OperationResult.Stale answer -> {
        staleReads++;
        outdatedReads += isBehind(answer.entry(), floor) ? 1 : 0;
      }
      case OperationResult.Fail _, OperationResult.NotKnown _ -> {
        // The key was not read.
      }
    }
  }

  private static boolean isBehind(@Nullable Versioned entry, long floor) {
    return (entry == null ? 0 : entry.revision()) < floor;
  }

  /** What is known without reading the keys back: a revision that is given twice proves a loss. */
  public synchronized Fact.WritesCounted writeCounts() {
    long lost = lostInRestarts + Math.max(book.acknowledgedTwice, lostInRecoveries);
    boolean isRolledBack =
        lostInRecoveries == 0
            ? book.restoredOver > 0 || book.hasReplacedUnaudited
            : restoredSinceRecovery;
    boolean doubtful = isRolledBack || (wrongReads > 0 && lost == 0);
    return new Fact.WritesCounted(
        beforeRestarts + book.restoredOver + book.acknowledged + unaudited,
        doubtful ? null : (Long) lost,
        histories.current().highest(),
        isRolledBack ? true : null);
  }

  public synchronized ReadAudit readAudit() {
    return new ReadAudit(linearizable, wrongReads, staleReads, outdatedReads);
  }

  /** The keys that were written, with or without an acknowledgement. */
  public synchronized List<String> keys() {
    return List.copyOf(book.accounts.keySet());
  }

  /** The result of reading a key: a value, absent (null), or not read. */
  public sealed interface ReadBack {
    record Found(@Nullable Versioned entry) implements ReadBack {}

    record Unreadable() implements ReadBack {}
  }

  /**
   * Compares the record with what was read.
   *
   * @param readBack the result for each of the {@link #keys}
   */
  public synchronized WriteAudit audit(Map<String, ReadBack> readBack) {
    long acknowledged =
        beforeRestarts
            + book.restoredOver
            + (lostInRecoveries + lostInRestarts > 0 ? unaudited : 0);
    long notKnown = 0;
    long lost = 0;
    long notKnownApplied = 0;
    long doubled = 0;
    long unreadable = 0;
    List<String> details = new ArrayList<>();
    for (Map.Entry<String, Account> each : book.accounts.entrySet()) {
      Account account = each.getValue();
      if (!isAudited(each.getKey())) {
        // Its writes count only next to a loss, which may have been proved before the delete.
        lost += account.acknowledgedTwice;
        acknowledged +=
            lostInRecoveries + lostInRestarts + account.acknowledgedTwice > 0
                ? account.acknowledged
                : 0;
        continue;
      }
      acknowledged += account.acknowledged;
      notKnown += account.notKnown;
      if (!(readBack.get(each.getKey()) instanceof ReadBack.Found(Versioned entry))) {
        unreadable += account.acknowledged > 0 ? 1 : 0;
        details.add("Key " + each.getKey() + " could not be read in time.");
        continue;
      }
      long tookEffect = (entry == null ? 0 : entry.revision()) - account.firstRevision;
      notKnownApplied += Math.clamp(tookEffect - account.acknowledged, 0L, account.notKnown);
      // A recovery may also have dropped writes without an answer, which raised the revision.
      long promised = lostInRecoveries > 0 ? 0 : account.highestRevision - account.firstRevision;
      long missing = Math.max(account.acknowledged, promised) - tookEffect;
      long extra = tookEffect - account.acknowledged - account.notKnown;
      long replaced = account.acknowledgedTwice + (account.wasReplaced(entry) ? 1 : 0);
      if (missing <= 0 && replaced > 0) {
        lost += replaced;
        details.add(
            "Another write took the place of %s to key %s."
                .formatted(count(replaced, "acknowledged write"), each.getKey()));
      }
      if (missing > 0) {
        lost += missing;
        details.add(describeEffect(each.getKey(), account, tookEffect));
      }
      String wrongValue =
          missing <= 0 && replaced == 0 && extra <= 0 ? account.describeMismatch(entry) : null;
      if (wrongValue != null) {
        lost++;
        details.add("Key " + each.getKey() + " " + wrongValue + ".");
      }
      if (extra > 0) {
        doubled += extra;
        details.add(describeEffect(each.getKey(), account, tookEffect));
      }
    }
    if (lostInRecoveries > 0) {
      details.addFirst(
          "Recovering the quorum lost " + count(lostInRecoveries, "acknowledged write") + ".");
    }
    if (lostInRestarts > 0) {
      details.addFirst(
          "Starting a new cluster lost " + count(lostInRestarts, "acknowledged write") + ".");
    }
    return new WriteAudit(
        acknowledged,
        notKnown,
        lostInRestarts + Math.max(lost, lostInRecoveries),
        doubled,
        unreadable,
        book.restoredOver,
        notKnownApplied,
        details);
  }

  private static String describeEffect(String key, Account account, long tookEffect) {
    return "Key %s had %s%s, but %s took effect."
        .formatted(
            key,
            count(account.acknowledged, "acknowledged write"),
            account.notKnown == 0 ? "" : " and " + account.notKnown + " without an answer",
            tookEffect <= 0 ? "none" : Long.toString(tookEffect));
  }
}
