package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.lifeboat.cluster.concurrent.Futures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Passes a linearizable read to the engine only when this node may answer it (Raft §8, dissertation
 * §6.4). The engine itself does not wait until the first entry of its term is committed, so a new
 * leader would miss writes that an earlier one acknowledged.
 *
 * <p>A read passes when two conditions hold. First, this node has applied everything that was
 * committed when the read arrived, including the first entry of its own term. Second, a majority
 * has confirmed since then that this node leads. If the node does not lead, the read is refused and
 * the client repeats it.
 */
final class ReadGate {
  private static final int WAITING_LIMIT = 4_096;
  private static final Duration APPLY_CHECK = Duration.ofMillis(2);

  private final Replica replica;
  private final LeadershipConfirmation confirmation;
  private final int applyChecks;
  private long term;
  private long firstIndex;
  private int waiting;

  /** The state machine of this node. */
  interface Replica {
    long commitIndex();

    long appliedIndex();

    void runOnRaftThread(Runnable task);

    void schedule(Duration delay, Runnable task);
  }

  /**
   * @param limit how long a read may wait until this node has applied the necessary entries
   */
  ReadGate(Replica replica, LeadershipConfirmation confirmation, Duration limit) {
    this.replica = replica;
    this.confirmation = confirmation;
    this.applyChecks = (int) Math.max(1, limit.dividedBy(APPLY_CHECK));
  }

  /**
   * This node was elected. Runs on the Raft thread.
   *
   * @param first the index of its first entry in the term
   */
  void onElected(long newTerm, long first) {
    term = newTerm;
    firstIndex = first;
    confirmation.onElected(newTerm);
  }

  /** This node no longer leads. Runs on the Raft thread. */
  void onLeadershipLost() {
    term = 0;
    confirmation.onLeadershipLost();
  }

  /**
   * Answers a read. Callable from any thread.
   *
   * @param answer reads the current state
   */
  CompletableFuture<QueryResponse> submit(Supplier<CompletableFuture<QueryResponse>> answer) {
    CompletableFuture<QueryResponse> result = new CompletableFuture<>();
    replica.runOnRaftThread(() -> onRead(answer, result));
    return result;
  }

  private void onRead(
      Supplier<CompletableFuture<QueryResponse>> answer, CompletableFuture<QueryResponse> result) {
    if (term == 0 || waiting >= WAITING_LIMIT) {
      result.complete(refusal());
      return;
    }
    waiting++;
    Read read =
        new Read(term, Math.max(firstIndex, replica.commitIndex()), answer, result, applyChecks);
    var _ =
        confirmation
            .confirm()
            .whenComplete((confirmed, error) -> {
              if (error == null) {
                answerOnceApplied(read);
              } else {
                refuse(read);
              }
            });
  }

  private void answerOnceApplied(Read read) {
    if (read.term != term || read.checksLeft == 0) {
      refuse(read);
    } else if (replica.appliedIndex() >= read.index) {
      waiting--;
      read.answer();
    } else {
      replica.schedule(APPLY_CHECK, () -> answerOnceApplied(read.withOneCheckUsed()));
    }
  }

  private void refuse(Read read) {
    waiting--;
    read.result.complete(refusal());
  }

  private static QueryResponse refusal() {
    return QueryResponse.builder()
        .withStatus(RaftResponse.Status.ERROR)
        .withError(RaftError.Type.NO_LEADER)
        .build();
  }

  /**
   * A read in progress.
   *
   * @param term the term in which it arrived
   * @param index the entry that must be applied before it is answered
   */
  private record Read(
      long term,
      long index,
      Supplier<CompletableFuture<QueryResponse>> state,
      CompletableFuture<QueryResponse> result,
      int checksLeft) {

    Read withOneCheckUsed() {
      return new Read(term, index, state, result, checksLeft - 1);
    }

    void answer() {
      Futures.forward(state.get(), result);
    }
  }
}
