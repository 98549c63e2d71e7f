package io.lifeboat.cluster.recovery.backup;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.RestoreAnswer;
import io.lifeboat.cluster.storage.keyvalue.RestoreAnswer.Status;
import io.lifeboat.cluster.storage.keyvalue.RestoreStep;
import io.lifeboat.cluster.storage.keyvalue.StoreQuota;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup through the log, whole or not at all (decision 27). Its entries are staged in
 * the replicated state, and one log entry replaces the state by them, unless that would remove a
 * write that is in no backup. The operator's settings stay. This class blocks, and is confined to
 * the backup thread.
 */
final class RestoreCoordinator {
  private static final long STEP_LIMIT_MS = 5_000;
  private static final int TRIES = 5;

  /** How often the state is saved again because a client has written since. */
  private static final int COMMITS = 3;

  private final Gateway.Sessions sessions;
  private final Clients clients;
  private final int maxWriteBytes;
  private final LongSupplier roomBytes;

  /** The restore whose commit got no answer. May be read on any thread. */
  private volatile @Nullable Attempt unsettled;

  /**
   * @param roomBytes how large a backup the replicas can hold next to their state
   */
  RestoreCoordinator(
      Gateway.Sessions sessions, Clients clients, int maxWriteBytes, LongSupplier roomBytes) {
    this.maxWriteBytes = maxWriteBytes;
    this.roomBytes = roomBytes;
    this.sessions = sessions;
    this.clients = clients;
  }

  /** The clients, and the records that their operations are checked against. */
  interface Clients {

    /**
     * Pauses the load and waits for operations in progress.
     *
     * @return how many are still in progress after a time limit
     */
    int pause() throws InterruptedException;

    /**
     * A commit is about to be sent. {@link #onCommitResolved} follows when its outcome is certain.
     *
     * @return takes the result of the commit as a write of all keys
     */
    Consumer<OperationResult> beforeCommit(List<KeyValueEntry> entries, long unchangedSince);

    void onCommitResolved(boolean restored);

    /** Returns how many acknowledged writes the restore at this index undid; null if not known. */
    @Nullable Long onRestored(BackupInfo backup, long index);

    /** Ends {@link #pause}. */
    void resume();
  }

  /** The backup of the state that a restore replaces. */
  interface SafetyBackup {
    /** Saves the current state and returns its log index; empty when that is not possible. */
    OptionalLong write() throws InterruptedException;

    /** The state was replaced, or may have been. */
    void keep();

    /** The state stays, so this backup must not become the newest one. */
    void discard();
  }

  private record Attempt(
      long id,
      BackupFolder backup,
      List<KeyValueEntry> entries,
      boolean replacesData,
      Consumer<Fact> restored) {}

  /** Thrown when the restore ends before its state could replace the current one. */
  private static final class RefusedException extends ExplainedIOException {
    private static final long serialVersionUID = 1L;
    private final FailReason reason;

    RefusedException(FailReason reason, Phrase explanation) {
      super(explanation);
      this.reason = reason;
    }
  }

  /**
   * Restores a backup.
   *
   * @param safety null if the cluster must be empty
   * @param restored takes the fact of the restore, which may follow an outcome that is not known
   * @throws IOException when the backup cannot be read; nothing was sent
   */
  Outcome restore(Path folder, @Nullable SafetyBackup safety, Consumer<Fact> restored)
      throws IOException, InterruptedException {
    BackupFolder backup = BackupFolder.open(folder);
    List<KeyValueEntry> entries = new ArrayList<>();
    long room = roomBytes.getAsLong();
    AtomicLong bytes = new AtomicLong();
    backup.read(each -> {
      if (bytes.addAndGet(StoreQuota.sizeOf(each.key(), each.entry().value())) <= room) {
        entries.add(each);
      }
    });
    if (bytes.get() > room) {
      return new Outcome.Fail(
          FailReason.UNSAFE,
          Explanation.BACKUP_TOO_LARGE.of(Math.ceilDiv(bytes.get(), 1 << 20), room >> 20));
    }
    // An empty cluster continues the one that was backed up, so it takes the settings that it
    // lacks.
    if (safety != null) {
      entries.removeIf(each -> each.key().startsWith(KeyValueEntry.SETTINGS_PREFIX));
    }
    try {
      Attempt earlier = unsettled;
      if (earlier != null) {
        resolveCommit(earlier, sendOrThrow(new RestoreStep.Abort(earlier.id)));
      }
      RestoreAnswer begun = sendOrThrow(new RestoreStep.Begin());
      if (safety == null && begun.keys() > 0) {
        throw new RefusedException(FailReason.WRONG_STATE, Explanation.NOT_EMPTY.of(begun.keys()));
      }
      Attempt attempt = new Attempt(begun.index(), backup, entries, safety != null, restored);
      stage(attempt);
      return safety == null
          ? commit(attempt, attempt.id, () -> {})
              .orElseThrow(RestoreCoordinator::stateChangedException)
          : replace(attempt, safety);
    } catch (RefusedException e) {
      return new Outcome.Fail(e.reason, Outcomes.reasonOf(e));
    }
  }

  private void stage(Attempt attempt) throws IOException {
    RestoreChunker chunks =
        new RestoreChunker(
            attempt.id,
            maxWriteBytes,
            step -> {
              if (sendOrThrow(step).status() != Status.STAGING) {
                throw droppedException();
              }
            });
    for (KeyValueEntry entry : attempt.entries) {
      chunks.add(entry);
    }
    chunks.flush();
  }

  private Outcome replace(Attempt attempt, SafetyBackup safety)
      throws RefusedException, InterruptedException {
    try {
      int underWay = clients.pause();
      if (underWay > 0) {
        throw new RefusedException(FailReason.WRONG_STATE, Explanation.LOAD_UNDER_WAY.of(underWay));
      }
      for (int i = 0; i < COMMITS; i++) {
        OptionalLong saved = safety.write();
        if (saved.isEmpty()) {
          throw new RefusedException(FailReason.WRONG_STATE, Explanation.STATE_NOT_BACKED_UP.of());
        }
        Optional<Outcome> outcome = commit(attempt, saved.getAsLong(), safety::keep);
        if (outcome.isPresent()) {
          return outcome.get();
        }
        safety.discard();
      }
      throw stateChangedException();
    } catch (RefusedException e) {
      safety.discard();
      throw e;
    } finally {
      clients.resume();
    }
  }

  /**
   * Replaces the state by the staged entries.
   *
   * @param unlessRefused runs when the state was replaced, or may have been
   * @return empty when a client has written after the given index
   */
  private Optional<Outcome> commit(Attempt attempt, long unchangedSince, Runnable unlessRefused)
      throws RefusedException {
    long digest = RestoreStep.digestOf(attempt.entries);
    Consumer<OperationResult> history = clients.beforeCommit(attempt.entries, unchangedSince);
    OperationResult result = send(new RestoreStep.Commit(attempt.id, digest, unchangedSince, true));
    if (result instanceof OperationResult.NotKnown unknown) {
      history.accept(unknown);
      unlessRefused.run();
      unsettled = attempt;
      return Optional.of(new Outcome.Info(Explanation.RESTORE_NOT_KNOWN.of(unknown.why())));
    }
    if (result instanceof OperationResult.Ok ok && answerOf(ok).status() == Status.RESTORED) {
      history.accept(new OperationResult.Ok(null, ok.leader(), ok.term()));
      unlessRefused.run();
      return Optional.of(new Outcome.Ok(completeRestore(attempt, answerOf(ok))));
    }
    // The history leaves out every write that was refused, whatever the reason.
    history.accept(new OperationResult.Fail(OperationResult.Reason.READ_ONLY));
    clients.onCommitResolved(false);
    if (answerOrThrow(result).status() != Status.STATE_CHANGED) {
      throw droppedException();
    }
    return Optional.empty();
  }

  private void resolveCommit(Attempt attempt, RestoreAnswer answer) {
    if (answer.status() == Status.RESTORED) {
      completeRestore(attempt, answer);
    } else {
      unsettled = null;
      clients.onCommitResolved(false);
    }
  }

  /** Reports a restore that has taken effect, and returns what it did. */
  private Phrase completeRestore(Attempt attempt, RestoreAnswer answer) {
    unsettled = null;
    clients.onCommitResolved(true);
    BackupInfo backup = attempt.backup.info();
    Long undone = clients.onRestored(backup, answer.index());
    int keys = attempt.entries.size();
    if (!attempt.replacesData) {
      attempt.restored.accept(new Fact.BackupRestored(backup, answer.index(), 0L));
      return Explanation.RESTORED.of(keys, answer.index(), attempt.backup.rootDigest());
    }
    attempt.restored.accept(new Fact.BackupRestored(backup, answer.index(), undone));
    return undone == null
        ? Explanation.RESTORED_UNCOUNTED.of(keys)
        : Explanation.RESTORED_UNDOING.of(keys, undone);
  }

  /** Whether the outcome of a commit is still to be found out. Callable from any thread. */
  boolean isCommitInDoubt() {
    return unsettled != null;
  }

  /**
   * Frees the entries of a restore that was given up, also by an earlier run, and finds out what
   * became of a commit without an answer. It tries once.
   *
   * @param staged the restore that the leader has staged, or 0
   */
  void cleanUp(long staged) {
    Attempt open = unsettled;
    Operation abort = new Operation.Restore(new RestoreStep.Abort(open == null ? staged : open.id));
    if (submit(abort) instanceof OperationResult.Ok ok && open != null) {
      resolveCommit(open, answerOf(ok));
    }
  }

  /** Sends a step that clients cannot observe, so that the restore fails without its answer. */
  private RestoreAnswer sendOrThrow(RestoreStep step) throws RefusedException {
    return answerOrThrow(send(step));
  }

  /** Sends a step until it is answered. It has failed only if no try can have arrived. */
  private OperationResult send(RestoreStep step) {
    OperationResult unanswered = null;
    for (int tries = 1; ; tries++) {
      OperationResult result = submit(new Operation.Restore(step));
      if (result instanceof OperationResult.Ok) {
        return result;
      }
      if (result instanceof OperationResult.NotKnown) {
        unanswered = result;
      }
      if (tries == TRIES) {
        return unanswered == null ? result : unanswered;
      }
    }
  }

  private OperationResult submit(Operation operation) {
    return Environment.current().join(sessions.submit(operation, STEP_LIMIT_MS));
  }

  private static RestoreAnswer answerOrThrow(OperationResult result) throws RefusedException {
    if (result instanceof OperationResult.Ok ok) {
      return answerOf(ok);
    }
    Outcome outcome = Outcomes.of(result);
    throw new RefusedException(
        outcome instanceof Outcome.Fail fail ? fail.reason() : FailReason.ENGINE,
        Explanation.AFTER_TRIES.of(outcome.explanation(), TRIES));
  }

  private static RestoreAnswer answerOf(OperationResult.Ok ok) {
    return RestoreAnswer.of(Objects.requireNonNull(ok.entry()));
  }

  private static RefusedException stateChangedException() {
    return new RefusedException(FailReason.WRONG_STATE, Explanation.WRITTEN_DURING_RESTORE.of());
  }

  private static RefusedException droppedException() {
    return new RefusedException(FailReason.ENGINE, Explanation.RESTORE_DROPPED.of());
  }
}
