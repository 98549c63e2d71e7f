package io.lifeboat.cluster.engine.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares each append request for the engine. Confined to the node's Raft thread.
 *
 * <p>Entries that the request replaces (Raft §5.3) are removed without leaving stale bytes: see
 * {@link CleanTruncation}.
 *
 * <p>If the entry before the request was compacted on either side, its term cannot be compared. The
 * engine then assumes that the logs match. It would commit entries that the leader never had, or
 * delete entries that it has acknowledged. Such a request is tied to an entry that does match.
 */
final class AppendGuard {
  private static final Logger LOG = LoggerFactory.getLogger(AppendGuard.class);

  private final GuardedContext context;
  private final IndexedLog log;
  private final LogMonitor logMonitor;
  private final CleanTruncation truncation;
  private final AcknowledgedState acknowledged;
  private final Runnable beforeRemoval;

  AppendGuard(
      GuardedContext context,
      LogMonitor logMonitor,
      CleanTruncation truncation,
      AcknowledgedState acknowledged,
      Runnable beforeRemoval) {
    this.context = context;
    this.log = context.getLog();
    this.logMonitor = logMonitor;
    this.truncation = truncation;
    this.acknowledged = acknowledged;
    this.beforeRemoval = beforeRemoval;
  }

  /**
   * A request that names no position in the log, and therefore commits nothing. The engine cannot
   * send {@code List.of()}.
   */
  static AppendRequest heartbeat(long term, MemberId leader, long commitIndex) {
    return new AppendRequest(term, leader.id(), 0, 0, Collections.emptyList(), commitIndex);
  }

  CompletableFuture<AppendResponse> append(AppendRequest request) {
    CompletableFuture<AppendResponse> answer = handle(request);
    // The leader counts this node's copy as soon as it has the answer.
    log.flushUpTo(log.writer().getLastIndex());
    context.configurations().syncEngineAndRole();
    return answer;
  }

  private CompletableFuture<AppendResponse> handle(AppendRequest request) {
    if (request.term() < context.getTerm() || context.getRole() == RaftServer.Role.INACTIVE) {
      return context.getRaftRole().onAppend(request);
    }
    long first = log.firstIndex();
    if (request.prevLogTerm() != 0 && request.prevLogIndex() >= first) {
      return forwardToEngine(request);
    }
    // The snapshot covers the entries before this node's log.
    long previous = Math.max(request.prevLogIndex(), first - 1);
    if (previous >= request.prevLogIndex() + request.entries().size()) {
      return forwardToEngine(heartbeat(request.term(), request.leader(), request.commitIndex()));
    }
    long nextTerm = suffixAfter(request, previous, 0).entries().getFirst().term();
    if (log.termAt(previous + 1) == nextTerm) {
      return forwardToEngine(
          suffixAfter(request, previous + 1, nextTerm)); // Log Matching, Raft §5.3
    }
    long previousTerm = log.termAt(previous);
    if (previous <= context.getCommitIndex() && previousTerm != 0) {
      return forwardToEngine(
          suffixAfter(request, previous, previousTerm)); // every leader has this entry
    }
    if (previous > context.getSnapshotStore().index() || previous < context.getCommitIndex()) {
      return refuse(request);
    }
    beforeRemoval.run();
    restartAfter(previous);
    return context.getRaftRole().onAppend(suffixAfter(request, previous, 0));
  }

  /** The part of a request that follows the entry with this index and term. */
  private static AppendRequest suffixAfter(AppendRequest request, long index, long term) {
    List<RaftLogEntry> entries = request.entries();
    return new AppendRequest(
        request.term(),
        request.leader().id(),
        index,
        term,
        entries.subList(Math.toIntExact(index - request.prevLogIndex()), entries.size()),
        request.commitIndex());
  }

  /** Refuses entries that do not fit the log, but accepts the leader. */
  private CompletableFuture<AppendResponse> refuse(AppendRequest request) {
    return forwardToEngine(heartbeat(request.term(), request.leader(), request.commitIndex()))
        .thenApply(heard ->
            AppendResponse.builder()
                .withStatus(RaftResponse.Status.ERROR)
                .withError(RaftError.Type.ILLEGAL_MEMBER_STATE)
                .build());
  }

  /**
   * A received snapshot replaces the log only with the leader's next request. The only member gets
   * no such request, and would append entries at indices that its snapshot covers.
   */
  void startIfAlone() {
    Configuration stored = context.getCluster().getConfiguration();
    long snapshot = context.getSnapshotStore().index();
    if (stored == null || stored.members().size() != 1 || stored.index() != snapshot) {
      return;
    }
    long last = log.writer().getLastIndex();
    long term = context.getSnapshotStore().term();
    boolean conflicts = term != 0 && log.termAt(snapshot) != 0 && log.termAt(snapshot) != term;
    boolean hasLedAlone = log.termAt(last) > stored.term();
    if (last < snapshot || (conflicts && !hasLedAlone)) {
      restartAfter(snapshot);
    }
  }

  /** Replaces the log by the snapshot, which covers at least this index (Raft §7). */
  private void restartAfter(long index) {
    truncateAfter(index);
    if (index >= log.firstIndex()) {
      log.restartAt(index + 1);
      EngineFields.skipApplyingUpTo(context.getServiceManager(), index);
    }
  }

  private CompletableFuture<AppendResponse> forwardToEngine(AppendRequest request) {
    long last = log.writer().getLastIndex();
    if (request.prevLogIndex() < last && !request.entries().isEmpty()) {
      long kept = lastRetainedIndex(request, last);
      if (kept < last && kept < context.getCommitIndex()) {
        return refuse(request); // two majorities have committed different entries
      }
      truncateAfter(kept);
    }
    return context
        .getRaftRole()
        .onAppend(request)
        .thenApply(it -> skipConflicts(request, it, last));
  }

  /**
   * After a conflict, the engine goes back one entry for each round trip. This goes back as many
   * entries as are known to conflict, so the step doubles, but not past a committed entry.
   */
  private AppendResponse skipConflicts(AppendRequest request, AppendResponse response, long last) {
    long previous = request.prevLogIndex();
    long committed = Math.max(context.getCommitIndex(), context.getSnapshotStore().index());
    long index = Math.max(committed, previous - (last - previous + 1));
    boolean isConflict = !response.succeeded() && response.lastLogIndex() == previous - 1;
    return isConflict && index < response.lastLogIndex()
        ? new AppendResponse(response.status(), response.error(), response.term(), false, index)
        : response;
  }

  private void truncateAfter(long kept) {
    long last = log.writer().getLastIndex();
    if (kept < last && kept >= context.getCommitIndex()) {
      acknowledged.recordTruncation(kept);
      try {
        truncation.truncate(kept);
      } catch (IOException e) {
        LOG.warn("The bytes after entry {} of {} are not wiped: {}", kept, last, e.toString());
        // Left to the engine, a truncation that drops too much would misplace the next entries.
        log.writer().truncate(kept);
      }
    }
  }

  /**
   * The last entry that the engine will keep according to its own rules; {@code last} where that is
   * not known.
   */
  private long lastRetainedIndex(AppendRequest request, long last) {
    if (logMonitor.termAt(request.prevLogIndex()) != request.prevLogTerm()) {
      return last; // the engine will refuse the request
    }
    long index = request.prevLogIndex();
    for (RaftLogEntry entry : request.entries()) {
      index++;
      long term = logMonitor.termAt(index);
      if (term == 0) {
        return last;
      }
      if (term != entry.term()) {
        return index - 1;
      }
    }
    return last;
  }
}
