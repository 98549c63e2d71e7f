package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.BehindLeaderException;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Hands leadership over only to a voter that has the whole log (dissertation §3.10). The engine
 * steps down once any majority has the log. If the chosen node lacks entries, it loses the
 * election, and service stops until another node wins.
 *
 * <p>Writes continue while the node catches up. When it is close, new writes are briefly refused so
 * that the log stops growing, and the client retries them. If the node does not catch up in time,
 * the leader keeps its role.
 */
final class LeadershipTransfer {
  private static final Duration CHECK = Duration.ofMillis(2);

  private final NodeId self;
  private final Log log;
  private final Duration limit;
  private volatile boolean writesWait;
  private boolean underWay;

  /** The leader's log and its information about the other members; on the Raft thread. */
  interface Log {
    boolean isLeader();

    long lastIndex();

    long commitIndex();

    boolean isVoter(NodeId member);

    /** The last entry that this member is known to have, 0 if there is none. */
    long matchIndex(NodeId member);

    long nanoTime();

    void runOnRaftThread(Runnable task);

    void schedule(Duration delay, Runnable task);
  }

  /**
   * @param limit how long the node may take to catch up, and how long new writes may then wait for
   *     it
   */
  LeadershipTransfer(NodeId self, Log log, Duration limit) {
    this.self = self;
    this.log = log;
    this.limit = limit;
  }

  /** Whether the client must repeat a new write a little later. */
  boolean areWritesPaused() {
    return writesWait;
  }

  /**
   * Steps down in favour of another node. Callable from any thread.
   *
   * @param stepDown makes the engine step down; called on the Raft thread when the node has all
   *     entries
   * @return fails with {@link RefusedByNodeException} when this node stays leader
   */
  <T> CompletableFuture<T> transferTo(NodeId heir, Supplier<CompletableFuture<T>> stepDown) {
    CompletableFuture<T> result = new CompletableFuture<>();
    log.runOnRaftThread(() -> {
      if (underWay) {
        refuse(result, Explanation.TRANSFER_IN_PROGRESS.of(self));
      } else if (!log.isLeader()) {
        refuse(result, Explanation.NOT_LEADER.of(self));
      } else if (!log.isVoter(heir)) {
        refuse(result, Explanation.CANNOT_VOTE.of(heir));
      } else {
        underWay = true;
        var _ =
            result.whenComplete((done, error) ->
                log.runOnRaftThread(() -> {
                  underWay = false;
                  writesWait = false;
                }));
        new Attempt<>(heir, stepDown, result, log.lastIndex()).check();
      }
    });
    return result;
  }

  private static void refuse(CompletableFuture<?> result, Phrase reason) {
    result.completeExceptionally(new RefusedByNodeException(reason));
  }

  private final class Attempt<T> {
    private final NodeId heir;
    private final Supplier<CompletableFuture<T>> stepDown;
    private final CompletableFuture<T> result;
    private final long lastAtStart;
    private long deadlineNanos = log.nanoTime() + limit.toNanos();

    Attempt(
        NodeId heir,
        Supplier<CompletableFuture<T>> stepDown,
        CompletableFuture<T> result,
        long lastAtStart) {
      this.heir = heir;
      this.stepDown = stepDown;
      this.result = result;
      this.lastAtStart = lastAtStart;
    }

    void check() {
      long last = log.lastIndex();
      long has = log.matchIndex(heir);
      if (!log.isLeader()) {
        refuse(result, Explanation.NO_LONGER_LEADER.of(self));
      } else if (has >= last && log.commitIndex() >= last) {
        handOver();
      } else if (log.nanoTime() - deadlineNanos >= 0) {
        giveUp(last - has);
      } else {
        if (!writesWait && has >= lastAtStart) {
          writesWait = true;
          // The last writes still need a round trip to the node, and another one to be committed.
          deadlineNanos = log.nanoTime() + limit.toNanos();
        }
        log.schedule(CHECK, this::check);
      }
    }

    private void giveUp(long missing) {
      if (missing > 0) {
        result.completeExceptionally(
            new BehindLeaderException(Explanation.LACKS_ENTRIES.of(heir, missing, self)));
      } else {
        refuse(result, Explanation.LOG_NOT_COMMITTED.of(self));
      }
    }

    private void handOver() {
      Futures.forward(stepDown.get(), result);
    }
  }
}
